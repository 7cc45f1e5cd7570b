#include "api/marathon/mapping.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/commands/validate_group.h"
#include "core/state/fleet_state.h"

namespace esaas::marathon {
namespace {

/// Why a field of Marathon has no counterpart; the first match counts.
constexpr auto kFieldReasons = std::to_array<std::pair<const char*, const char*>>({
    {"port|network|ipAddress", "ESaaS assigns addresses and ports; `esaas cluster show --endpoints` lists them"},
    {"Checks$|^check$|backoff|LaunchDelay|Strategy$|residency|kill|dependencies",
     "ESaaS checks, restarts and replaces tasks by its own rules"},
    {"roles?$", "tasks run in the tenant's Mesos role"},
    {"^user$", "tasks run as task_user of the configuration"},
    {"^secrets$", "secrets are not imported"},
    {R"(volumes\.persistent)", "disks are chosen by type or profile, and size"},
    {"volumes", "only the data volume and the snapshot folder are mounted"},
    {"", "ESaaS has no equivalent"},
});

void note(const Mapping& mapping, Finding finding) {
  auto& findings = mapping.proposal.findings;
  const auto same = std::ranges::find_if(
      findings, [&](const Finding& one) { return one.app == finding.app && one.detail == finding.detail; });
  if (same == findings.end()) {
    findings.push_back(std::move(finding));
  } else {
    same->what += ", " + finding.what;
  }
}

std::string free_name(const Proposal& proposal, const std::string& wanted) {
  std::string name = wanted;
  for (int n = 2; state::find_group(proposal.create.spec(), name) != nullptr ||
                  std::ranges::count(proposal.companions, name, &CompanionRequest::group) != 0;
       ++n)
    name = wanted + std::to_string(n);
  return name;
}

void map_constraint(const Mapping& mapping, const std::vector<std::string>& parts, model::NodeGroup& group) {
  const std::string what = fmt::format("constraint {}", fmt::join(parts, ":"));
  model::ConstraintOperator known{};
  if (!model::ConstraintOperator_Parse("CONSTRAINT_OPERATOR_" + (parts[1] == "IS" ? "CLUSTER" : parts[1]), &known))
    return mapping.drops(what, "the operator is unknown");
  model::Constraint& constraint = *group.add_constraints();
  constraint.set_attribute(parts[0]);
  constraint.set_operator_(known);
  if (parts.size() > 2) constraint.set_value(parts[2]);
  const auto valid = command::validate_constraints(group.constraints(), "constraints");
  if (valid) return mapping.maps(what, "placement of the group");
  group.mutable_constraints()->RemoveLast();
  mapping.drops(what, reason_of(valid.error()));
}

void map_label(const Mapping& mapping, const std::string& key, const std::string& value) {
  const std::string what = "label " + key;
  if (mentions(key, "^(HAPROXY_|DCOS_|MARATHON_|BAMBOO_|traefik)"))
    return mapping.drops(what, "configures another tool");
  if (!mapping.program.is_plain(key, value)) return mapping.drops(what, "is empty or may hold a secret");
  auto& labels = *mapping.proposal.create.mutable_labels();
  if (const auto known = std::ranges::find(labels, key, &model::Label::key); known == labels.end()) {
    model::LabelCluster with;
    *with.mutable_labels() = labels;
    model::Label& label = *with.add_labels();
    label.set_key(key);
    label.set_value(value);
    if (const auto valid = command::validate(with); !valid) return mapping.drops(what, reason_of(valid.error()));
    labels = with.labels();
  } else if (known->value() != value) {
    return mapping.drops(what, "the cluster has this label from another app");
  }
  mapping.maps(what, "labels of the cluster");
}

}  // namespace

void Mapping::maps(const std::string& what, const std::string& to) const {
  note(*this, {program.app.id, true, what, to});
}

void Mapping::drops(const std::string& what, const std::string& why) const {
  note(*this, {program.app.id, false, what, why});
}

model::NodeGroup Mapping::group(const std::string& name, std::uint32_t count_max) const {
  const App& app = program.app;
  const auto within = [&](const char* what, double value, std::uint32_t least, std::uint32_t most) {
    const double allowed = std::clamp<double>(std::round(value), least, most);
    if (allowed != std::round(value) && value > 0)
      drops(fmt::format("{:.0f} {}", value, what), fmt::format("the nearest that ESaaS allows is {:.0f}", allowed));
    return static_cast<std::uint32_t>(allowed);
  };
  double disk_mib = app.volumes.empty() ? app.disk_mib : 0;
  for (const Volume& volume : app.volumes) disk_mib += volume.size_mib;
  if (!app.volumes.empty() && app.disk_mib > 0) drops("disk", "no sandbox disk is reserved beside the volume");
  model::NodeGroup made;
  made.set_name(free_name(proposal, name));
  made.set_count(within("instances", app.instances, 1, count_max));
  model::Resources& resources = *made.mutable_resources();
  resources.set_cpus_milli(within("milli-CPUs", app.cpus * 1000, command::kCpusMilliMin, command::kCpusMilliMax));
  resources.set_mem_mib(within("MiB of memory", app.mem_mib, command::kMemMibMin, command::kMemMibMax));
  if (disk_mib > 0) resources.set_disk_mib(within("MiB of disk", disk_mib, command::kDiskMibMin, command::kDiskMibMax));
  for (const auto& parts : app.constraints) map_constraint(*this, parts, made);
  return made;
}

void Mapping::finish() const {
  const App& app = program.app;
  for (const auto& [key, value] : app.labels) map_label(*this, key, value);
  const std::string own =
      "the catalogue's program runs instead; plugins, files and options not listed here are not taken";
  if (!app.image.empty()) drops("image " + leaf_of(app.image), own);
  for (const std::string& file : app.files) drops("file " + file, own);
  if (!app.command.empty()) drops("command", own);
  for (const auto& [name, value] : app.env) {
    if (program.settings.contains(name)) continue;  // reported as a setting
    if (program.variables_read.contains(name)) {
      maps("env " + name, "read as configuration");
    } else {
      drops("env " + name, mentions(name, "HEAP|JAVA_OPTS") ? "ESaaS sets the JVM's options, and the heap by the memory"
                                                            : "variables are not passed on");
    }
  }
  for (const std::string& field : app.other_fields)
    drops(field,
          std::ranges::find_if(kFieldReasons, [&](const auto& one) { return mentions(field, one.first); })->second);
}

std::string size_text(const model::NodeGroup& group) {
  const model::Resources& resources = group.resources();
  return fmt::format("{} x ({} CPU, {} MiB{})", group.count(), resources.cpus_milli() / 1000.0, resources.mem_mib(),
                     resources.disk_mib() == 0 ? "" : fmt::format(", {} MiB disk", resources.disk_mib()));
}

std::string reason_of(const Error& error) {
  return error.detail.starts_with(error.field + ": ") ? error.detail.substr(error.field.size() + 2) : error.detail;
}

}  // namespace esaas::marathon
