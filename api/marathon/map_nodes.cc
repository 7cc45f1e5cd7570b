// An Elasticsearch app as a node group.

#include <fmt/format.h>

#include "api/marathon/mapping.h"
#include "core/commands/validate.h"
#include "core/commands/validate_settings.h"
#include "core/model/engine.h"

namespace esaas::marathon {
namespace {

constexpr std::uint32_t kDiskWithoutDataMib = 1024;
/// Settings of plugins are not among these: they may hold credentials under any name.
constexpr const char* kCoreSettings =
    R"(^(processors$|(action|bootstrap|cluster|http|index|indices|logger|monitor|node|script|search|thread_?pool|transport)\.))";

struct Roles {
  bool master = true;
  bool data = true;
};

/// Where no setting says, the name does: the settings may be in a file that the export lacks.
Roles roles_of(const Program& program, bool has_masters) {
  if (const auto listed = program.settings.find("node.roles"); listed != program.settings.end())
    return {mentions(listed->second, "master|cluster_manager"), mentions(listed->second, "data")};
  const bool is_master = is_named(program.app, "master(node)?s?");
  Roles roles{is_master || !has_masters, !is_master || is_named(program.app, "data")};
  if (is_named(program.app, "client(node)?s?|coordinat[a-z]+") || program.setting("node.client") == "true")
    roles = {false, false};
  for (const auto& [key, role] : {std::pair{"node.master", &roles.master}, {"node.data", &roles.data}}) {
    if (const std::string value = program.setting(key); !value.empty()) *role = !mentions(value, "^(false|no|off|0)$");
  }
  return roles;
}

/// Empty when the group can have the setting.
std::string objection(const Mapping& mapping, const std::string& key, const std::string& value) {
  const bool is_plain = mapping.program.is_plain(key, value);
  command::Settings one;
  one.Add()->set_key(key);
  one[0].set_value(is_plain ? value : "hidden");
  if (const auto valid = command::validate_node_settings(one, "settings", false); !valid) {
    const std::string reason = reason_of(valid.error());
    return reason.starts_with(key + " ") ? reason.substr(key.size() + 1) : reason;
  }
  if (!is_plain) return "its value is only known when the task starts, or may be a secret";
  if (!mentions(key, kCoreSettings)) return "may belong to a plugin; set it with `esaas cluster configure`";
  const std::string& old = mapping.proposal.old_version;
  if (!old.empty() && !model::is_same_major(old, mapping.proposal.create.spec().version()))
    return "was written for another major version; try it with `esaas cluster configure`";
  return "";
}

void map_settings(const Mapping& mapping, model::NodeGroup& group) {
  for (const auto& [key, value] : mapping.program.settings) {
    if (mentions(key, R"(^(cluster\.name|node\.(master|data|client|roles))$)") &&
        mapping.program.is_plain(key, value)) {
      mapping.maps(key + "=" + value, "name and roles");
    } else if (const std::string why = objection(mapping, key, value); !why.empty()) {
      mapping.drops("setting " + key, why);
    } else {
      model::Setting& setting = *group.add_settings();
      setting.set_key(key);
      setting.set_value(command::plain_boolean(value));
      mapping.maps(key + "=" + value, "settings of the group");
    }
  }
  if (mentions(mapping.program.setting("node.roles"), "data_|ingest|ml|transform|remote|voting"))
    mapping.drops("tiers and special roles", "only the roles master and data are imported");
}

void map_disk(const Mapping& mapping, Roles roles, std::uint32_t chosen_mib, model::NodeGroup& group) {
  const App& app = mapping.program.app;
  if (!app.volumes.empty() && (roles.master || roles.data)) {
    group.set_disk_type(app.volumes.front().type);
    mapping.maps(
        app.volumes.size() == 1 ? "persistent volume" : "persistent volumes",
        fmt::format("one new, empty volume on a {} disk", group.disk_type().empty() ? "root" : group.disk_type()));
  }
  if (group.resources().disk_mib() != 0) return;
  group.mutable_resources()->set_disk_mib(roles.data && chosen_mib != 0 ? chosen_mib : kDiskWithoutDataMib);
  if (!roles.data || chosen_mib != 0) return;
  mapping.proposal.blockers.push_back(
      app.id + " has neither a persistent volume nor a disk size: give --disk-mib, or set its \"disk\" in the file.");
}

}  // namespace

void map_nodes(const Mapping& mapping, bool has_masters, const Choices& choices) {
  const Roles roles = roles_of(mapping.program, has_masters);
  const char* name = roles.data ? "data" : roles.master ? "master" : "coordinating";
  model::NodeGroup group = mapping.group(name, command::kNodesPerClusterMax);
  if (roles.master) group.add_roles(model::NODE_ROLE_MASTER);
  if (roles.data) group.add_roles(model::NODE_ROLE_DATA);
  if (group.roles().empty()) group.add_roles(model::NODE_ROLE_COORDINATING);
  map_disk(mapping, roles, choices.disk_mib, group);
  mapping.maps("app", fmt::format("group {}{}, {}", group.name(),
                                  roles.master && roles.data ? " (master-eligible)" : "", size_text(group)));
  map_settings(mapping, group);
  *mapping.proposal.create.mutable_spec()->add_node_groups() = std::move(group);
  mapping.finish();
}

}  // namespace esaas::marathon
