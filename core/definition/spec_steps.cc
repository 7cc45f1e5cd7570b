// The steps for a definition's spec and labels.

#include <fmt/format.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/commands/begin.h"
#include "core/commands/checks.h"
#include "core/commands/validate_settings.h"
#include "core/definition/comparison.h"
#include "core/model/engine.h"

namespace esaas::definition {
namespace {

using google::protobuf::util::MessageDifferencer;

/// What takes a list of labels or settings to another. An empty value removes its key.
struct KeyChanges {
  std::vector<std::pair<std::string, std::string>> values = {};
  std::vector<int> origins = {};
  std::string text = {};
};

KeyChanges key_changes(const auto& now, const auto& wanted) {
  std::map<std::string, std::string> before;
  for (const auto& one : now) before[one.key()] = one.value();
  KeyChanges changes;
  const auto add = [&](const std::string& key, const std::string& value, const std::string& old, int origin) {
    if (value == old) return;
    changes.values.emplace_back(key, value);
    changes.origins.push_back(origin);
    changes.text += " " + key + "=" + value + (old.empty() ? "" : " (now " + old + ")");
  };
  for (int at = 0; at < wanted.size(); ++at) {
    const auto old = before.extract(wanted[at].key());
    add(wanted[at].key(), wanted[at].value(), old.empty() ? "" : old.mapped(), at);
  }
  for (const auto& [key, value] : before) add(key, "", value, -1);
  return changes;
}

void compare_labels(Comparison& comparison) {
  const KeyChanges changes = key_changes(comparison.now.labels(), comparison.wanted.labels());
  if (changes.values.empty()) return;
  auto& labels = *comparison.add("labels:" + changes.text, "labels", "labels", changes.origins).mutable_label();
  for (const auto& [key, value] : changes.values) {
    model::Label& label = *labels.add_labels();
    label.set_key(key);
    label.set_value(value);
  }
}

Result<void> compare_settings(Comparison& comparison, const model::NodeGroup& now, model::NodeGroup wanted,
                              const std::string& path) {
  for (int at = 0; at < wanted.settings_size(); ++at) {
    model::Setting& setting = *wanted.mutable_settings(at);
    if (setting.value().empty() && !setting.unset())
      return command::refuse(item_path(path + ".settings", at) + ".value", "is missing", "required");
    setting.set_value(command::plain_boolean(setting.value()));
  }
  const KeyChanges changes = key_changes(now.settings(), wanted.settings());
  if (changes.values.empty()) return {};
  model::ConfigureNodeGroup& configure =
      *comparison.add(now.name() + ":" + changes.text, path + ".settings", "settings", changes.origins)
           .mutable_configure();
  configure.set_group(now.name());
  for (const auto& [key, value] : changes.values) {
    model::Setting& setting = *configure.add_settings();
    setting.set_key(key);
    setting.set_value(value);
    setting.set_unset(value.empty());
  }
  return {};
}

void compare_size(Comparison& comparison, const model::NodeGroup& now, const model::NodeGroup& wanted,
                  const std::string& path) {
  const bool is_scaled = wanted.count() != 0 && wanted.count() != now.count();
  std::string what = is_scaled ? fmt::format("{} nodes, now {}", wanted.count(), now.count()) : "";
  const model::Resources after = command::with(now.resources(), wanted.resources());
  const std::string sizes = differences(now.resources(), after);
  if (!sizes.empty()) {
    what += (what.empty() ? "" : "; ") + sizes;
    model::ResizeNodeGroup& resize = *comparison.add(now.name() + ": " + what, path).mutable_resize();
    resize.set_group(now.name());
    *resize.mutable_resources() = wanted.resources();
    if (is_scaled) resize.set_count(wanted.count());
  } else if (is_scaled) {
    model::ScaleNodeGroup& scale = *comparison.add(now.name() + ": " + what, path).mutable_scale();
    scale.set_group(now.name());
    scale.set_count(wanted.count());
  }
}

/// The members that a group keeps for life.
model::NodeGroup fixed_part(const model::NodeGroup& group, const model::NodeGroup& otherwise) {
  model::NodeGroup fixed;
  *fixed.mutable_roles() = (group.roles().empty() ? otherwise : group).roles();
  std::ranges::sort(*fixed.mutable_roles());
  *fixed.mutable_constraints() = group.constraints();
  fixed.set_disk_type(group.disk_type());
  fixed.set_preemptible(group.preemptible());
  return fixed;
}

Result<void> compare_groups(Comparison& comparison) {
  const auto& groups = comparison.wanted.spec().node_groups();
  std::set<std::string_view> named;
  for (int at = 0; at < groups.size(); ++at) {
    const std::string path = item_path("spec.node_groups", at);
    const model::NodeGroup* now = state::find_group(comparison.cluster.spec(), groups[at].name());
    if (now == nullptr)
      return unchangeable(path, "a group cannot be added to an existing cluster: " + groups[at].name());
    if (!named.insert(now->name()).second)
      return command::refuse(path + ".name", "\"" + now->name() + "\" is given twice", "unique");
    if (!MessageDifferencer::Equals(fixed_part(groups[at], *now), fixed_part(*now, *now))) {
      return unchangeable(path, "roles, constraints, disk_type and preemptible of group " + now->name() +
                                    " cannot be changed after creation");
    }
    compare_size(comparison, *now, groups[at], path);
    ESAAS_CHECK(compare_settings(comparison, *now, groups[at], path));
  }
  for (const model::NodeGroup& group : comparison.now.spec().node_groups()) {
    if (named.contains(group.name())) continue;
    return unchangeable("spec.node_groups", "the definition lacks group " + group.name() +
                                                ", which cannot be removed from an existing cluster");
  }
  return {};
}

void compare_plugins(Comparison& comparison) {
  const auto& before = comparison.now.spec().plugins();
  const auto& after = comparison.wanted.spec().plugins();
  for (int at = 0; at < after.size(); ++at) {
    const auto known = std::ranges::find(before, after[at].name(), &model::Plugin::name);
    const std::string what = known == before.end() ? "installed" : differences(*known, after[at]);
    if (what.empty()) continue;
    *comparison
         .add("plugin " + after[at].name() + (known == before.end() ? " is " : " is changed: ") + what,
              item_path("spec.plugins", at), "plugin")
         .mutable_install_plugin()
         ->mutable_plugin() = after[at];
  }
  for (const model::Plugin& plugin : before) {
    if (std::ranges::count(after, plugin.name(), &model::Plugin::name) > 0) continue;
    comparison.add("plugin " + plugin.name() + " is removed", "spec.plugins", "name")
        .mutable_remove_plugin()
        ->set_name(plugin.name());
  }
}

void compare_policies(Comparison& comparison) {
  const model::ClusterSpec& now = comparison.now.spec();
  const model::ClusterSpec& wanted = comparison.wanted.spec();
  const std::string changed = differences(now.policies(), wanted.policies());
  if (changed.empty() && now.has_policies() == wanted.has_policies()) return;
  const std::string what = !wanted.has_policies() ? "policies are removed, and those of its tenant apply"
                           : !now.has_policies()  ? "policies are set in place of those of its tenant"
                                                  : "policies are changed";
  model::SetPolicies& request =
      *comparison.add(changed.empty() ? what : what + ": " + changed, "spec.policies", "policies").mutable_policies();
  if (wanted.has_policies()) *request.mutable_policies() = wanted.policies();
}

}  // namespace

Result<void> compare_spec(Comparison& comparison) {
  const model::ClusterSpec& now = comparison.now.spec();
  const model::ClusterSpec& wanted = comparison.wanted.spec();
  if (const std::string version = model::engine_name(wanted.version()); !version.empty() && version != now.version()) {
    comparison.add("version " + version + ", now " + now.version(), "spec.version", "version")
        .mutable_upgrade()
        ->set_version(version);
  }
  if (const std::string platform(model::platform_of(now));
      !wanted.platform().empty() && wanted.platform() != platform) {
    comparison.add("platform " + wanted.platform() + ", now " + platform, "spec.platform", "platform")
        .mutable_move()
        ->set_platform(wanted.platform());
  }
  ESAAS_CHECK(compare_groups(comparison));
  compare_plugins(comparison);
  compare_policies(comparison);
  compare_labels(comparison);
  return {};
}

}  // namespace esaas::definition
