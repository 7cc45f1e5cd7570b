#include "reconcilers/nodes/leaving.h"

#include <algorithm>

#include "core/state/outside.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/nodes/outsiders.h"
#include "reconcilers/nodes/proxies/old_address.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A cluster that has never answered may have formed all the same. After this its node stops, and the volume is kept.
constexpr Duration kFormsUnseen = std::chrono::minutes{10};

event::Event drain_finished(const Node& node) {
  event::Event event;
  event.mutable_drain_finished()->set_node(node.name());
  return event;
}

/// Applied as far as we know: Elasticsearch confirmed it, and does not show otherwise.
bool is_excluded(const View& view, const Node& node) {
  if (!std::ranges::contains(view.cluster().exclusions_intended(), node.name())) return false;
  if (!std::ranges::contains(view.cluster().exclusions_applied(), node.name())) return false;
  const auto& seen = view.fresh()->excluded_nodes;
  return !seen || std::ranges::contains(*seen, node.name());
}

void begin_drain(const View& view, Draft& draft, const Node& node) {
  if (!is_excluded(view, node)) return draft.check_soon();  // exclusions.h puts it in force, or holds
  event::Event event;
  event.mutable_drain_began()->set_node(node.name());
  event.mutable_drain_began()->set_shards(view.copies_on(node));
  draft.act(action::kBeginDrain, std::move(event));
}

/// An answer from before the drain began may show an empty node to which a shard is just being allocated.
void continue_drain(const View& view, Draft& draft, const Node& node) {
  if (!is_allowed(Before::kDrain, view, draft, node)) return;
  const Time since = view.now() - draft.wait(Timer::DRAIN, node.name());
  if (view.fresh()->observed_at > since && copies_to_move(view, node) == 0 && is_excluded(view, node))
    return draft.act(action::kFinishDrain, drain_finished(node));
  draft.hold(rule::kDrainWaitsForShards, node.name(), refuse_while_moving(view, node));
}

void stop(const View& view, Draft& draft, const Node& node) {
  const Before step = step_to_leave(view, node);
  const auto refusal = first_refusal(step, view, node);
  // Two masters can split from the moment when their quorum is lowered, so nothing may be left to wait for then.
  const bool is_next = !refusal || (refusal->rule == rule::kKeepsQuorumOfMasters && count_masters(view).joined == 2);
  if (is_next && is_joined(node) && !view.is_companion(node)) {
    if (draft.stops()) return draft.check_soon();
    if (!shield(view, draft, node)) return;
  }
  stop_nodes(view, draft, {&node}, {step, "It leaves the cluster: " + node.removal_reason()});
}

void wait_for_it_to_join(const View& view, Draft& draft, const Node& node) {
  if (state::is_outside(node)) return;  // outside/old_nodes.h says what its owner can do
  std::string why = "The node is running but is not a cluster member, so its shards cannot be moved.";
  if (node.task().has_left_at_us()) why += " " + how_to_restart(view, node.name());
  draft.hold(rule::kLeavingNodeMustJoinToBeDrained, node.name(), {std::move(why), {}});
}

/// The cluster was asked after it was told to allocate nothing to the node, and does not list it. An answer from before
/// has nothing of the settings any more (forget_settings), and the exclusion may have ended with a master since.
bool is_seen_to_stay_out(const View& view, const Node& node) {
  if (!view.knows_of_last_change()) return false;
  return view.fresh()->excluded_nodes.has_value() && is_excluded(view, node) && !view.is_listed(node);
}

/// The node runs, and so does or did another master: the two may have elected one.
bool may_have_met_a_master(const View& view, const Node& node) {
  return node.task().state() == model::TASK_STATE_RUNNING &&
         std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
           return &other != &node && view.is_master_eligible(other) && other.attempt() > 0;
         });
}

/// Nothing of the cluster is on it, unless it is joining right now, or has joined since the cluster answered last. So
/// the cluster is told first to allocate nothing to it, and asked. A master may have been given a vote unseen.
void leave_without_having_joined(const View& view, Draft& draft, const Node& node) {
  const bool has_time = view.now() < from_us(node.task().launched_at_us()) + view.settings().unanswered_max;
  if (may_have_joined_unseen(view, node) && has_time) return wait_for_it_to_join(view, draft, node);
  const bool may_vote = view.is_master_eligible(node) && keeps_voting_configuration(view);
  if (view.holds_data(node) || may_vote) {
    if (auto refusal = refuse_unseen(view)) return draft.hold(rule::kHealthUnknown, node.name(), std::move(*refusal));
  }
  if (!is_allowed(Before::kUnjoinedLeave, view, draft, node)) return;
  if (view.holds_data(node) && view.fresh() != nullptr && !is_seen_to_stay_out(view, node)) return draft.check_soon();
  if (view.holds_data(node) || (may_vote && may_have_met_a_master(view, node))) {
    const Time formed_by = from_us(node.task().launched_at_us()) + kFormsUnseen;
    if (view.fresh() == nullptr && view.now() < formed_by) {
      return draft.hold(rule::kHealthUnknown, node.name(), *refuse_unknown_health(view), formed_by);
    }
    // A cluster that is only too slow may have formed.
    const Observation* last = view.input().observation;
    if (last != nullptr && last->timed_out && !is_overridden(view, rule::kHealthUnknown, node.name()))
      return draft.hold(rule::kHealthUnknown, node.name(), *refuse_unknown_health(view));
  }
  stop(view, draft, node);
}

void leave(const View& view, Draft& draft, const Node& node) {
  if (view.keeps_nothing(node)) return stop(view, draft, node);
  if (!node.ever_joined()) return leave_without_having_joined(view, draft, node);
  if (auto refusal = refuse_unknown_health(view))
    return draft.hold(rule::kHealthUnknown, node.name(), std::move(*refusal));
  if (!view.holds_data(node) || node.drain() == state::DRAIN_STATUS_FINISHED) return stop(view, draft, node);
  if (!node.task().joined()) return wait_for_it_to_join(view, draft, node);
  if (node.drain() == state::DRAIN_STATUS_NONE) return begin_drain(view, draft, node);
  continue_drain(view, draft, node);
}

/// It stopped by itself, not drained.
void leave_after_a_crash(const View& view, Draft& draft, const Node& node) {
  if (!view.holds_data(node) || node.drain() == state::DRAIN_STATUS_FINISHED) return;
  if (!node.ever_joined() || !is_reserved(node) || must_start_again(view, node)) return;
  // What was seen before it stopped says nothing about the cluster without it.
  if (!view.answers_without(node)) return draft.check_soon();
  // All have stopped since that answer, and a cold start of 2.x counts on this node.
  const auto is_member = [&](const Node& other) { return !view.is_companion(other) && is_joined(other); };
  if (std::ranges::none_of(view.cluster().nodes(), is_member)) return draft.check_soon();
  draft.act(action::kFinishDrain, drain_finished(node));
}

}  // namespace

void reconcile_leaving(const View& view, Draft& draft) {
  // The view does not show what these have done.
  if (draft.has_action(action::kKeepNodes) || draft.has_action(action::kGiveUpLostPlace)) return;
  for (const Node& node : view.cluster().nodes()) {
    if (!node.removing() || !has_place(node) || stays_for_its_clients(view, draft, node)) continue;
    if (view.is_paused()) {
      hold_paused(view, draft);
      continue;
    }
    switch (phase_of(node)) {
      case NodePhase::kLeaving:
      case NodePhase::kDrained: leave(view, draft, node); break;
      // Its kill was for something else, and was lost.
      case NodePhase::kStopping:
        if (is_joined(node) && view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED)
          leave(view, draft, node);
        break;
      case NodePhase::kRetired: leave_after_a_crash(view, draft, node); break;
      default: break;  // recovery.h and volumes/release.h go on
    }
  }
}

bool must_rejoin_to_leave(const View& view, const Node& node) {
  return view.holds_data(node) && node.task().has_left_at_us() && node.drain() != state::DRAIN_STATUS_FINISHED;
}

Before step_to_leave(const View& view, const Node& node) {
  if (view.is_companion(node) && is_joined(node)) return Before::kCompanionStop;
  if (view.keeps_nothing(node)) return Before::kHarmlessStop;
  if (must_rejoin_to_leave(view, node)) return Before::kOutsiderRestart;
  return node.ever_joined() ? Before::kLeave : Before::kUnjoinedLeave;
}

bool waits_only_for_votes(const View& view, const Node& node) {
  if (!node.removing() || !is_joined(node) || !view.is_master_eligible(node)) return false;
  if (view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED) return false;
  const auto refusal = first_refusal(Before::kLeave, view, node);
  return !refusal || refusal->rule == rule::kVoteIsHandedOver || refusal->rule == rule::kKeepsQuorumOfMasters;
}

bool waits_for_lower_quorum(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (!waits_only_for_votes(view, node)) return false;
    return node.task().kill_intended() || count_masters(view).joined != 2 ||
           (is_drained_by_proxies(view, node) && is_guarded(view, node));
  });
}

}  // namespace esaas::reconcile
