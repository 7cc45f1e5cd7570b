#include "core/state/fleet_state.h"

#include <algorithm>
#include <utility>

namespace esaas::state {
namespace {

template <typename Map>
auto find_in(Map& map, std::string_view key) -> decltype(&map.begin()->second) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : &found->second;
}

template <typename Items, typename Matches>
auto find_item(Items& items, Matches matches) -> decltype(&*items.begin()) {
  const auto found = std::ranges::find_if(items, matches);
  return found == items.end() ? nullptr : &*found;
}

bool has_role(const model::NodeGroup& group, model::NodeRole wanted) {
  return std::ranges::find(group.roles(), static_cast<int>(wanted)) != group.roles().end();
}

}  // namespace

const Cluster* FleetState::find_cluster(std::string_view name) const { return find_in(clusters, name); }

const Operation* FleetState::find_operation(std::string_view id) const { return find_in(operations, id); }

const Tenant* FleetState::find_tenant(std::string_view name) const {
  const auto found = std::ranges::lower_bound(head.tenants(), name, {}, &Tenant::name);  // evolve keeps them sorted
  return found != head.tenants().end() && found->name() == name ? &*found : nullptr;
}

const Token* FleetState::find_token(std::string_view token_id) const {
  return find_item(head.tokens(), [&](const Token& token) { return token.token_id() == token_id; });
}

const FormerTenant* FleetState::find_former_tenant(std::string_view name) const {
  return find_item(head.former_tenants(), [&](const FormerTenant& tenant) { return tenant.name() == name; });
}

std::vector<const Cluster*> FleetState::clusters_of_tenant(std::string_view tenant) const {
  std::vector<const Cluster*> found;
  if (const auto* names = find_in(cluster_names_by_tenant, tenant)) {
    for (const std::string& name : *names) found.push_back(&clusters.at(name));
  }
  return found;
}

std::vector<const Operation*> side_operations_of(const FleetState& state, const Cluster& cluster) {
  std::vector<const Operation*> operations;
  for (const std::string& id : cluster.side_operations()) {
    if (const Operation* operation = state.find_operation(id)) operations.push_back(operation);
  }
  return operations;
}

const Node* find_node(const Cluster& cluster, std::string_view name) {
  const auto has_name = [&](const Node& node) { return node.name() == name; };
  if (const Node* node = find_item(cluster.nodes(), has_name)) return node;
  const Rehearsal* rehearsal =
      find_item(cluster.rehearsals(), [&](const Rehearsal& one) { return one.has_node() && has_name(one.node()); });
  return rehearsal == nullptr ? nullptr : &rehearsal->node();
}

Node* find_node(Cluster& cluster, std::string_view name) {
  return const_cast<Node*>(find_node(std::as_const(cluster), name));
}

const Node* find_node_by_task(const Cluster& cluster, std::string_view task_id) {
  return find_item(cluster.nodes(), [&](const Node& node) { return node.task().task_id() == task_id; });
}

const model::NodeGroup* find_group(const model::ClusterSpec& spec, std::string_view name) {
  return find_item(spec.node_groups(), [&](const model::NodeGroup& group) { return group.name() == name; });
}

bool is_master_eligible(const model::NodeGroup& group) { return has_role(group, model::NODE_ROLE_MASTER); }

bool holds_data(const model::NodeGroup& group) {
  return has_role(group, model::NODE_ROLE_DATA) || !tier_of(group).empty();
}

std::string_view tier_of(const model::NodeGroup& group) {
  if (has_role(group, model::NODE_ROLE_HOT)) return "hot";
  if (has_role(group, model::NODE_ROLE_WARM)) return "warm";
  return has_role(group, model::NODE_ROLE_COLD) ? "cold" : "";
}

bool is_companion(const model::NodeGroup& group) {
  return is_proxy(group) || is_kibana(group) || has_role(group, model::NODE_ROLE_COMPANION);
}

bool is_proxy(const model::NodeGroup& group) { return has_role(group, model::NODE_ROLE_PROXY); }

bool is_kibana(const model::NodeGroup& group) { return has_role(group, model::NODE_ROLE_KIBANA); }

const Evacuation* find_downtime(const Fleet& head, const model::Place& place) {
  const Evacuation* found = find_downtime(head, place.agent_id());
  if (found == nullptr || found->downtime().places().empty()) return found;
  return std::ranges::count(found->downtime().places(), place.volume_id()) > 0 ? found : nullptr;
}

const Evacuation* find_downtime(const Fleet& head, std::string_view agent_id) {
  const auto found = std::ranges::find_if(
      head.evacuations(), [&](const Evacuation& one) { return one.agent_id() == agent_id && one.has_downtime(); });
  return found == head.evacuations().end() ? nullptr : &*found;
}

}  // namespace esaas::state
