#include "reconcilers/nodes/outside/way_back.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/proxies/old_address.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/requests/owners_settings.h"

namespace esaas::reconcile {
namespace {

using state::Node;

struct Side {
  const Node* next_to_leave = nullptr;
  std::int64_t own = 0;
  std::int64_t joined_outside = 0;
  std::int64_t wanted_outside = 0;  ///< as many as there were, unless the group has shrunk since
};

Side side_of(const View& view, const model::NodeGroup& group) {
  Side side;
  side.wanted_outside =
      std::ranges::count(view.cluster().outside().former_nodes(), group.name(), &state::FormerNode::group);
  for (const Node& node : view.cluster().nodes()) {
    if (node.group() != group.name()) continue;
    if (state::is_outside(node)) {
      ++side.wanted_outside;
      if (is_joined(node) && !node.removing()) ++side.joined_outside;
    } else if (!node.removing()) {
      ++side.own;
      if (side.next_to_leave == nullptr || is_joined(*side.next_to_leave)) side.next_to_leave = &node;
    }
  }
  side.wanted_outside = std::min<std::int64_t>(side.wanted_outside, group.count());
  return side;
}

void ask_for_node(const View& view, Draft& draft, const model::NodeGroup& group, const Side& side) {
  std::vector<std::string> seeds;
  for (const Node& node : view.cluster().nodes()) {
    if (view.is_master_eligible(node) && is_joined(node) && !node.removing())
      seeds.push_back(fmt::format("{}:{}", model::address_of(node.place()), node.place().transport_port()));
  }
  draft.hold(rule::kWaitsForOldNode, side.next_to_leave->name(),
             {fmt::format("Start one more old node of group {}, with these seed hosts: {}", group.name(),
                          fmt::join(seeds, ", ")),
              {figure("missing", static_cast<std::uint64_t>(side.wanted_outside - side.joined_outside))}});
}

}  // namespace

void reconcile_way_back(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (!cluster.spec().outside() || draft.has_action(action::kRemoveNodes)) return;
  // A master counts towards the quorum until it is removed.
  const bool one_leaves = std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    return node.removing() && !view.is_companion(node) && !state::is_outside(node) &&
           (may_run(node) || view.is_master_eligible(node));
  });
  const bool one_returns = std::ranges::any_of(
      cluster.nodes(), [&](const Node& node) { return node.has_kept_volume() && !view.is_companion(node); });
  if (one_leaves || one_returns) return;
  for (const bool has_votes : {false, true}) {
    for (const model::NodeGroup& group : cluster.spec().node_groups()) {
      if (state::is_companion(group) || state::is_master_eligible(group) != has_votes) continue;
      const Side side = side_of(view, group);
      if (side.next_to_leave == nullptr) continue;
      if (view.is_paused()) return hold_paused(view, draft);
      const Node& node = *side.next_to_leave;
      if (node.attempt() > 0 && side.joined_outside + side.own <= side.wanted_outside)
        return ask_for_node(view, draft, group, side);
      if (node.attempt() == 0 || is_allowed(Before::kReplacement, view, draft, node))
        draft.act(action::kRemoveNodes, removal_of(view, node, "The cluster moves back outside."));
      return;
    }
  }
}

bool owes_quorum(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (keeps_voting_configuration(view) || cluster.minimum_master_nodes_intended() == 0) return false;
  const MasterCount masters = count_masters(view);
  return masters.possible > 0 && (cluster.minimum_master_nodes_applied() != cluster.minimum_master_nodes_intended() ||
                                  cluster.minimum_master_nodes_applied() != quorum(masters.possible));
}

bool is_left_alone(const View& view) {
  const state::Cluster& cluster = view.cluster();
  const auto leaves = [](const Node& node) { return state::is_outside(node) && node.removing(); };
  return state::is_watched(cluster) && std::ranges::none_of(cluster.nodes(), leaves) && !borrows_exclusions(cluster) &&
         cluster.voting_exclusions_intended().empty() && cluster.voting_exclusions_applied().empty() &&
         cluster.allocation_intended().empty() && cluster.allocation_applied().empty() && !owes_quorum(view);
}

}  // namespace esaas::reconcile
