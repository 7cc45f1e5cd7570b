#include "core/state/outside.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"

namespace esaas::state {
namespace {

void erase_named(auto& items, std::string_view name) {
  const auto found = std::ranges::find_if(items, [&](const auto& one) { return one.name() == name; });
  if (found != items.end()) items.erase(found);
}

}  // namespace

bool has_outside_nodes(const Cluster& cluster) {
  return cluster.has_outside() && std::ranges::any_of(cluster.nodes(), is_outside);
}

bool has_own_engine(const Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    return group != nullptr && !is_companion(*group) && !is_outside(node);
  });
}

const std::string& engine_name(const Cluster& cluster) {
  return cluster.has_outside() ? cluster.outside().origin().cluster_name() : cluster.name();
}

bool has_way_back(const Cluster& cluster) {
  return cluster.has_outside() && cluster.outside().version() == cluster.spec().version() &&
         cluster.authority_steps() <= model::AUTHORITY_STEP_ADD &&
         cluster.spec().security() == cluster.outside().origin().url().starts_with("https");
}

const FormerNode* find_former_node(const Cluster& cluster, std::string_view name) {
  const auto& all = cluster.outside().former_nodes();
  const auto found =
      std::ranges::lower_bound(all, name, {}, [](const FormerNode& one) -> std::string_view { return one.name(); });
  return found != all.end() && found->name() == name ? &*found : nullptr;
}

std::vector<std::string> shut_out_nodes(const Cluster& cluster) {
  std::vector<std::string> names;
  if (cluster.spec().outside()) return names;
  for (const FormerNode& node : cluster.outside().former_nodes()) names.push_back(node.name());
  return names;
}

bool excludes_for_a_while(const Cluster& cluster) {
  const std::vector<std::string> lasting = shut_out_nodes(cluster);
  return !std::ranges::equal(cluster.exclusions_intended(), lasting) ||
         !std::ranges::equal(cluster.exclusions_applied(), lasting);
}

void apply(Cluster& cluster, const event::OutsideNodeFound& payload, const event::Event& event) {
  erase_named(*cluster.mutable_nodes(), payload.node());
  erase_named(*cluster.mutable_outside()->mutable_former_nodes(), payload.node());
  Node& node = *cluster.add_nodes();
  node.set_name(payload.node());
  node.set_group(payload.group());
  node.set_added_seq(event.seq());
  *node.mutable_place() = payload.place();
  node.set_place_status(PLACE_STATUS_RESERVED);
  node.set_attempt(1);
  node.set_ever_joined(true);
  // No platform reports its end, so it counts as running until it is no node any more.
  Task& task = *node.mutable_task();
  task.set_task_id(payload.place().volume_id());
  task.set_agent_id(payload.place().agent_id());
  task.set_state(model::TASK_STATE_RUNNING);
  task.set_launch_seq(event.seq());
  task.set_launched_at_us(event.time_at_us());
  task.set_state_since_at_us(event.time_at_us());
  task.set_joined(true);
  task.mutable_inputs()->set_version(payload.version());
  if (cluster.spec().security()) task.mutable_inputs()->set_secure(true);
}

void apply(Cluster& cluster, const event::OutsideNodeChanged& payload, const event::Event&) {
  auto& former_nodes = *cluster.mutable_outside()->mutable_former_nodes();
  const Node* node = find_node(cluster, payload.node());
  if (node != nullptr && is_outside(*node)) {
    const model::NodeGroup* group = find_group(cluster.spec(), node->group());
    FormerNode& former = *former_nodes.Add();
    former.set_name(node->name());
    former.set_group(node->group());
    former.set_address(node->place().address());
    former.set_http_port(node->place().http_port());
    former.set_is_master(group != nullptr && is_master_eligible(*group));
    std::ranges::sort(former_nodes, {}, &FormerNode::name);
    erase_named(*cluster.mutable_nodes(), payload.node());
    // Unlike the names of ESaaS, this one may return.
    for (Node& other : *cluster.mutable_nodes()) {
      if (other.replaces() == payload.node()) other.clear_replaces();
    }
  }
  const auto former = std::ranges::find(former_nodes, payload.node(), &FormerNode::name);
  if (former != former_nodes.end()) former->set_status(payload.status());
  if (payload.status() == model::OLD_NODE_STATUS_FORGOTTEN) erase_named(former_nodes, payload.node());
}

}  // namespace esaas::state
