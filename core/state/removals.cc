#include "core/state/removals.h"

#include <algorithm>

#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"

namespace esaas::state {

bool can_stay(const Cluster& cluster, const model::NodeGroup& group, const Node& node) {
  if (!node.removing() || node.group() != group.name() || !holds_data(group)) return false;
  if (node.drain() == DRAIN_STATUS_FINISHED || node.task().kill_intended() || node.shielded_at_us() != 0) return false;
  if (std::ranges::count(cluster.voting_exclusions_intended(), node.name()) != 0) return false;
  if (node.declared_lost() || lost_its_agent(node) || is_given_up(node) || was_ended_by_drain(node)) return false;
  // A replacement does not count in its group while the node that it replaces is there.
  return node.ever_joined() && is_reserved(node) && !node.has_growth() &&
         find_node(cluster, node.replaces()) == nullptr;
}

std::vector<const Node*> reusable_nodes(const Cluster& cluster, const model::NodeGroup& group) {
  std::vector<const Node*> nodes;
  for (const Node& node : cluster.nodes()) {
    const auto replaces_it = [&](const Node& other) { return !other.removing() && other.replaces() == node.name(); };
    if (can_stay(cluster, group, node) && std::ranges::none_of(cluster.nodes(), replaces_it)) nodes.push_back(&node);
  }
  return nodes;
}

bool is_in_use(const Cluster& cluster, const model::NodeGroup& group) {
  return !group.removed() || std::ranges::count(cluster.nodes(), group.name(), &Node::group) > 0;
}

}  // namespace esaas::state
