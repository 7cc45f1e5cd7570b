#include "core/definition/definition.h"

#include <algorithm>
#include <string>

#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/commands/companions.h"
#include "core/model/content.h"
#include "core/state/fleet_state.h"

namespace esaas::definition {
namespace {

namespace json = boost::json;

void add_group(const model::NodeGroup& group, model::Definition& definition) {
  if (group.removed()) return;
  if (!state::is_companion(group)) {
    *definition.mutable_spec()->add_node_groups() = group;
  } else if (group.count() == 0) {
    return;  // it was removed
  } else if (state::is_proxy(group)) {
    model::SetProxies& proxies = *definition.mutable_proxies();
    proxies.set_count(group.count());
    *proxies.mutable_resources() = group.resources();
    *proxies.mutable_constraints() = group.constraints();
  } else if (state::is_kibana(group)) {
    model::InstallKibana& kibana = *definition.mutable_kibana();
    kibana.set_version(group.version());
    *kibana.mutable_resources() = group.resources();
    kibana.set_preemptible(group.preemptible());
  } else {
    *definition.add_companions() = command::companion_request(group);
  }
}

/// Removes references to secrets, and the members of an object that say nothing.
void prune(json::value& value) {
  if (auto* items = value.if_array()) std::ranges::for_each(*items, prune);
  auto* object = value.if_object();
  if (object == nullptr) return;
  json::object rest;
  for (auto& [name, member] : *object) {
    // An editor's user needs the headings of settings and parameters to add one.
    const bool is_empty = member == json::value("") || member == json::value(false) ||
                          (member == json::value(json::array()) && name != "settings" && name != "parameters");
    if (name == "secret_id" || name == "secret_version" || (is_empty && name != "value")) continue;
    prune(member);
    rest[name] = std::move(member);
  }
  *object = std::move(rest);
}

}  // namespace

model::Definition definition_of(const state::Cluster& cluster) {
  const model::ClusterSpec& spec = cluster.spec();
  model::Definition definition;
  definition.set_name(cluster.name());
  definition.set_tenant(cluster.tenant());
  *definition.mutable_labels() = cluster.labels();
  definition.set_is_protected(cluster.is_protected());
  definition.set_is_suspended(cluster.phase() == state::CLUSTER_PHASE_SUSPENDED && !cluster.has_deleted());
  model::ClusterSpec& own = *definition.mutable_spec();
  own.set_version(spec.version());
  *own.mutable_plugins() = spec.plugins();
  if (spec.has_policies()) *own.mutable_policies() = spec.policies();
  if (spec.has_security()) own.set_security(spec.security());
  if (spec.has_platform()) own.set_platform(spec.platform());
  for (const model::NodeGroup& group : spec.node_groups()) add_group(group, definition);
  std::ranges::sort(*definition.mutable_companions(), {}, &model::SetCompanion::name);
  // It outlives the proxies, and applies again to the next ones.
  if (spec.access().ByteSizeLong() > 0) *definition.mutable_proxies()->mutable_access() = spec.access();
  *definition.mutable_content() = spec.content().items();
  *definition.mutable_lifecycle() = spec.lifecycle().rules();
  *definition.mutable_users() = cluster.users().items();
  if (cluster.calendar().has_windows()) *definition.mutable_windows() = cluster.calendar().windows();
  for (const state::Scaler& scaler : cluster.monitoring().scalers()) {
    model::AutoscaledGroup& one = *definition.add_autoscaling();
    one.set_group(scaler.group());
    *one.mutable_policy() = scaler.policy();
  }
  std::ranges::sort(*definition.mutable_autoscaling(), {}, &model::AutoscaledGroup::group);
  return definition;
}

std::uint64_t tag_of(const state::Cluster& cluster) {
  const Hash hash =
      blake2b_256(std::to_string(cluster.created_seq()) + " " + definition_of(cluster).SerializeAsString());
  std::uint64_t tag = 0;
  for (std::size_t at = 0; at < sizeof tag; ++at) tag = tag << 8U | hash[at];
  return tag;
}

Result<void> check_tag(const state::Cluster* cluster, std::optional<std::uint64_t> wanted) {
  if (!wanted || (cluster != nullptr && tag_of(*cluster) == *wanted)) return {};
  return fail(ErrorCode::kConflict, "the definition has changed since it was read, and this would take that back",
              "If-Match", "revision_matches");
}

json::object shown(const model::Definition& definition) {
  json::value whole = to_json(definition);
  for (const char* part :
       {"/spec/node_groups", "/spec/plugins", "/proxies", "/kibana", "/companions", "/users", "/windows"}) {
    json::error_code absent;
    if (json::value* found = whole.find_pointer(part, absent)) prune(*found);
  }
  model::bodies_to_objects(whole.at("content"));
  return std::move(whole.get_object());
}

}  // namespace esaas::definition
