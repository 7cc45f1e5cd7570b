#include "reconcilers/nodes/outside/old_nodes.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {
namespace {

using state::Node;

event::Event changed(const std::string& node, model::OldNodeStatus status, std::string why = {}) {
  event::Event event;
  event::OutsideNodeChanged& payload = *event.mutable_outside_node_changed();
  payload.set_node(node);
  payload.set_status(status);
  payload.set_why(std::move(why));
  return event;
}

constexpr char kIsNotListed[] = "The cluster does not list it.";

std::string how_to_confirm(const View& view, const Node& node) {
  return fmt::format("When it is disabled for good: esaas cluster old-node disabled {} {}", view.cluster().name(),
                     node.name());
}

bool has_left(const View& view, const Node& node) {
  return view.fresh() != nullptr && !node.task().joined() && !view.is_listed(node);
}

/// 2.x deletes a copy that has moved only once its shard is green, and may promote a stale one on an excluded node.
bool may_keep_stale_copies(const View& view, const Node& node) {
  if (!can::kPromoteStaleCopies.contains(view.cluster().spec().version()) || !view.holds_data(node)) return false;
  return view.fresh() == nullptr || view.fresh()->health.status() != model::HEALTH_STATUS_GREEN ||
         !view.is_listed(node) || view.copies_on(node) > 0;
}

bool may_run_on(const View& view, const Node& node) {
  return !view.is_master_eligible(node) && !may_keep_stale_copies(view, node);
}

std::string why_to_disable(const View& view, const Node& node) {
  if (view.is_master_eligible(node))
    return "The node has stopped. Old masters that start again could elect one of their own. ";
  return "The node has stopped. If it starts again, Elasticsearch 2 could promote the stale copies on its disk. ";
}

/// The rules are asked again: another master may have failed since.
void tell_owner_to_stop(const View& view, Draft& draft, const Node& node) {
  // The other masters may wait for its vote, and then nobody reports that it has left.
  if (view.has_no_master() && view.is_master_eligible(node) && !keeps_voting_configuration(view)) {
    return draft.hold(rule::kWaitsForOldNode, node.name(),
                      {"The cluster has no master, and may need this node's vote: start the node again. Otherwise, "
                       "declare it disabled, and restart the new master by its name. " +
                           how_to_confirm(view, node),
                       {}});
  }
  if (is_allowed(Before::kLeave, view, draft, node))
    draft.hold(rule::kOldNodeMayStop, node.name(), {"The node is safe to stop. Stop it, and disable its service.", {}});
}

void wait_for_stopped_node(const View& view, Draft& draft, const Node& node) {
  const bool is_undrained = view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED;
  if (node.removing() && !is_undrained) return;  // it leaves all the same
  const bool is_missed = view.fresh()->health.status() != model::HEALTH_STATUS_GREEN ||
                         !view.fresh()->closed_indices.empty() || !view.is_known_and_not_red();
  if (node.removing() && !is_missed && to_us(view.fresh()->observed_at) > node.task().left_at_us()) {
    event::Event event;
    event.mutable_drain_finished()->set_node(node.name());
    return draft.act(action::kFinishDrain, std::move(event));
  }
  draft.hold(rule::kWaitsForOldNode, node.name(),
             {"The node has left the cluster, and only its owner can start it. " + how_to_confirm(view, node), {}});
}

/// With more replicas than nodes, a drained node keeps copies that the others have too. It needs none of those.
bool is_needed(const View& view, const std::string& former) {
  const std::vector<ShardCopy>& shards = view.fresh()->shards;
  std::set<std::pair<std::string_view, std::uint32_t>> only_here;
  for (const ShardCopy& copy : shards) {
    if (copy.relocating_to == former) return true;
    if (copy.node == former) only_here.emplace(copy.index, copy.shard);
  }
  for (const ShardCopy& copy : shards) {
    if (is_in_sync(copy) && only_here.contains({copy.index, copy.shard}) &&
        state::find_former_node(view.cluster(), copy.node) == nullptr)
      only_here.erase({copy.index, copy.shard});
  }
  return !only_here.empty();
}

model::OldNodeStatus status_of(const View& view, const state::FormerNode& former) {
  const Observation& seen = *view.fresh();
  if (std::ranges::contains(seen.nodes, former.name())) {
    return former.is_master() || is_needed(view, former.name()) ? model::OLD_NODE_STATUS_RETURNED
                                                                : model::OLD_NODE_STATUS_SAFE_TO_STOP;
  }
  if (std::ranges::contains(seen.answering_masters, former.name())) return model::OLD_NODE_STATUS_RETURNED;
  const bool was_asked = std::ranges::count(seen.asked.former_masters, former.name(), &NodeAddress::name) > 0;
  return former.is_master() && !was_asked ? former.status() : model::OLD_NODE_STATUS_GONE;
}

}  // namespace

bool retire_outside_nodes(const View& view, Draft& draft) {
  for (const Node& node : view.cluster().nodes()) {
    if (!state::is_outside(node)) continue;
    const bool is_gone = has_left(view, node);
    if (!node.task().kill_intended()) {
      if (is_gone) wait_for_stopped_node(view, draft, node);
    } else if (may_run_on(view, node) || (is_gone && keeps_voting_configuration(view))) {
      draft.act(action::kNoteOutsideNodes, is_gone ? changed(node.name(), model::OLD_NODE_STATUS_GONE, kIsNotListed)
                                                   : changed(node.name(), model::OLD_NODE_STATUS_SAFE_TO_STOP));
      return true;
    } else if (is_gone) {
      draft.hold(rule::kWaitsForOldNode, node.name(), {why_to_disable(view, node) + how_to_confirm(view, node), {}});
    } else {
      tell_owner_to_stop(view, draft, node);
    }
  }
  return draft.has_action(action::kFinishDrain);
}

void watch_former_nodes(const View& view, Draft& draft) {
  if (view.cluster().spec().outside()) return;
  for (const state::FormerNode& former : view.cluster().outside().former_nodes()) {
    const model::OldNodeStatus status = view.fresh() == nullptr ? former.status() : status_of(view, former);
    if (status != former.status()) {
      draft.act(action::kNoteOutsideNodes,
                changed(former.name(), status, status == model::OLD_NODE_STATUS_GONE ? kIsNotListed : ""));
    } else if (status == model::OLD_NODE_STATUS_RETURNED && former.is_master()) {
      draft.hold(rule::kOldNodeHasReturned, former.name(),
                 {fmt::format("Old master {} answers again at {}, and could help to elect a second master.",
                              former.name(), former.address()),
                  {}});
    } else if (status == model::OLD_NODE_STATUS_RETURNED) {
      draft.hold(rule::kDrainWaitsForShards, former.name(),
                 {"The old node has the only copy of a shard. Keep it running until that has moved.", {}});
    }
  }
}

bool forget_outside_nodes(const View& view, Draft& draft) {
  std::vector<event::Event> events;
  for (const Node& node : view.cluster().nodes()) {
    if (state::is_outside(node)) events.push_back(changed(node.name(), model::OLD_NODE_STATUS_FORGOTTEN));
  }
  if (events.empty()) return false;
  draft.act(action::kNoteOutsideNodes, std::move(events));
  return true;
}

}  // namespace esaas::reconcile
