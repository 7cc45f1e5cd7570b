#include "reconcilers/nodes/outside/old_nodes.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/base/contains.h"
#include "core/events/event.pb.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/rules/node_rules.h"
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

/// The rules are asked again: another master may have failed since.
void tell_owner_to_stop(const View& view, Draft& draft, const Node& node) {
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

model::OldNodeStatus status_of(const Observation& seen, const state::FormerNode& former) {
  if (contains(seen.nodes, former.name())) {
    const bool has_shards = std::ranges::any_of(seen.shards, [&](const ShardCopy& copy) {
      return copy.node == former.name() || copy.relocating_to == former.name();
    });
    return former.is_master() || has_shards ? model::OLD_NODE_STATUS_RETURNED : model::OLD_NODE_STATUS_SAFE_TO_STOP;
  }
  if (contains(seen.answering_masters, former.name())) return model::OLD_NODE_STATUS_RETURNED;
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
    } else if (!view.is_master_eligible(node) || (is_gone && keeps_voting_configuration(view))) {
      draft.act(action::kNoteOutsideNodes, is_gone ? changed(node.name(), model::OLD_NODE_STATUS_GONE, kIsNotListed)
                                                   : changed(node.name(), model::OLD_NODE_STATUS_SAFE_TO_STOP));
      return true;
    } else if (is_gone) {
      draft.hold(rule::kWaitsForOldNode, node.name(),
                 {"The node has stopped. Old masters that start again could elect one of their own. " +
                      how_to_confirm(view, node),
                  {}});
    } else {
      tell_owner_to_stop(view, draft, node);
    }
  }
  return draft.has_action(action::kFinishDrain);
}

void watch_former_nodes(const View& view, Draft& draft) {
  if (view.cluster().spec().outside()) return;
  for (const state::FormerNode& former : view.cluster().outside().former_nodes()) {
    const model::OldNodeStatus status = view.fresh() == nullptr ? former.status() : status_of(*view.fresh(), former);
    if (status != former.status()) {
      draft.act(action::kNoteOutsideNodes,
                changed(former.name(), status, status == model::OLD_NODE_STATUS_GONE ? kIsNotListed : ""));
    } else if (status == model::OLD_NODE_STATUS_RETURNED && former.is_master()) {
      draft.hold(rule::kOldNodeHasReturned, former.name(),
                 {fmt::format("Old master {} answers again at {}, and could help to elect a second master.",
                              former.name(), former.address()),
                  {}});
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
