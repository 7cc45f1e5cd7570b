#include "reconcilers/nodes/leaving.h"

#include <algorithm>

#include "core/base/contains.h"
#include "reconcilers/facts/answer_age.h"
#include "reconcilers/facts/master_count.h"
#include "reconcilers/facts/returning.h"
#include "reconcilers/facts/shard_limits.h"
#include "reconcilers/facts/votes.h"
#include "reconcilers/plan/held.h"
#include "reconcilers/plan/kill_intent.h"
#include "reconcilers/proxies/shielding.h"
#include "reconcilers/rules/operation_rules.h"
#include "reconcilers/rules/rollout_rules.h"
#include "reconcilers/rules/stop_rules.h"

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
  if (!contains(view.cluster().exclusions_intended(), node.name())) return false;
  if (!contains(view.cluster().exclusions_applied(), node.name())) return false;
  const auto& seen = view.fresh()->excluded_nodes;
  return !seen || contains(*seen, node.name());
}

/// The hold that marks since when the drain is waited for; null before it is in the log.
const state::Hold* drain_hold(const state::Cluster& cluster, const Node& node) {
  const auto found = std::ranges::find_if(cluster.holds(), [&](const state::Hold& hold) {
    return hold.rule() == kDrainWaits && hold.node() == node.name();
  });
  return found == cluster.holds().end() ? nullptr : &*found;
}

void begin_drain(const View& view, Draft& draft, const Node& node) {
  if (!is_excluded(view, node)) return draft.check_soon();  // exclusions.h puts it in force, or holds
  event::Event event;
  event.mutable_drain_began()->set_node(node.name());
  event.mutable_drain_began()->set_shards(view.copies_on(node));
  draft.act("begin_drain", std::move(event));
}

void continue_drain(const View& view, Draft& draft, const Node& node) {
  if (auto refusal = first_refusal(kDrainRules, view, node)) {
    return draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  }
  const state::Hold* waits = drain_hold(view.cluster(), node);
  const bool asked_after = waits != nullptr && to_us(view.fresh()->observed_at) > waits->since_at_us();
  if (asked_after && copies_to_move(view, node) == 0 && is_excluded(view, node)) {
    return draft.act("finish_drain", drain_finished(node));
  }
  draft.hold(kDrainWaits, node.name(), refuse_while_moving(view, node));
}

void stop(const View& view, Draft& draft, const Node& node) {
  if (node.task().kill_intended()) return;
  if (auto refusal = first_refusal(kStopRules, view, node)) {
    // Two masters can split from the moment when their quorum is lowered, so nothing may be left to wait for then.
    if (refusal->rule == kKeepsQuorum && count_masters(view).joined == 2 && !shield(view, draft, node)) return;
    return draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  }
  if (draft.has_action("stop_node") || (view.holds_data(node) && !is_recent_after_settings(view, node)))
    return draft.check_soon();
  if (!shield(view, draft, node)) return;
  if (view.holds_data(node) && !is_recent_after_proxies(view, node)) return draft.check_soon();
  if (view.holds_data(node) && !is_recent_for_replicas(view, node, held_for(view, kHealthKnown, node))) {
    draft.check_soon();
    return draft.hold(kHealthKnown, node.name(),
                      {"Elasticsearch answers late, so the replicas on this node may be the last copies by now.", {}});
  }
  draft.act("stop_node", kill_intent(node, "It leaves the cluster (" + node.removal_reason() + ") and is empty."));
}

void wait_for_it_to_join(Draft& draft, const Node& node) {
  draft.hold("leaving_node_must_join_to_be_drained", node.name(),
             {"The node is running but is not a cluster member, so its shards cannot be moved.", {}});
}

void leave(const View& view, Draft& draft, const Node& node) {
  if (auto refusal = refuse_unknown_health(view)) return draft.hold(kHealthKnown, node.name(), std::move(*refusal));
  if (!view.holds_data(node) || node.drain() == state::DRAIN_STATUS_FINISHED) return stop(view, draft, node);
  if (!node.task().joined()) return wait_for_it_to_join(draft, node);
  if (node.drain() == state::DRAIN_STATUS_NONE) return begin_drain(view, draft, node);
  continue_drain(view, draft, node);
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
  if (node.task().kill_intended()) return;
  const bool has_time = view.now() < from_us(node.task().launched_at_us()) + view.settings().unanswered_max;
  if (may_have_joined_unseen(view, node) && has_time) return wait_for_it_to_join(draft, node);
  const bool may_vote = view.is_master_eligible(node) && keeps_voting_configuration(view);
  if (view.holds_data(node) || may_vote) {
    if (auto refusal = refuse_unseen(view)) return draft.hold(kHealthKnown, node.name(), std::move(*refusal));
  }
  if (auto refusal = first_refusal(kUnjoinedStopRules, view, node)) {
    draft.check_soon();
    return draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  }
  if (view.holds_data(node) && view.fresh() != nullptr && !is_seen_to_stay_out(view, node)) return draft.check_soon();
  if (view.holds_data(node) || (may_vote && may_have_met_a_master(view, node))) {
    const Time formed_by = from_us(node.task().launched_at_us()) + kFormsUnseen;
    if (view.fresh() == nullptr && view.now() < formed_by) {
      return draft.hold(kHealthKnown, node.name(), *refuse_unknown_health(view), formed_by);
    }
    // A cluster that is only too slow may have formed.
    const Observation* last = view.input().observation;
    if (last != nullptr && last->timed_out && !is_overridden(view, kHealthKnown, node.name()))
      return draft.hold(kHealthKnown, node.name(), *refuse_unknown_health(view));
  }
  draft.act("stop_node", kill_intent(node, "It leaves the cluster (" + node.removal_reason() + ") and never joined."));
}

/// There is nothing to drain, no vote to miss, and nothing to ask the cluster about; its address may be asked for.
void leave_with_nothing(const View& view, Draft& draft, const Node& node) {
  if (node.task().kill_intended()) return;
  if (view.is_companion(node) && is_joined(node)) {
    if (auto refusal = first_refusal(kCompanionStopRules, view, node)) {
      draft.check_soon();
      return draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
    }
  }
  if (!view.is_companion(node) && is_joined(node) && !shield(view, draft, node)) return;
  draft.act("stop_node",
            kill_intent(node, "It leaves the cluster (" + node.removal_reason() + ") and stores no data."));
}

/// It stopped by itself, not drained.
void leave_after_a_crash(const View& view, Draft& draft, const Node& node) {
  if (!view.holds_data(node) || node.drain() == state::DRAIN_STATUS_FINISHED) return;
  if (must_start_again(view, node)) return;
  // What was seen before it stopped says nothing about the cluster without it.
  if (!view.answers_without(node)) return draft.check_soon();
  draft.act("finish_drain", drain_finished(node));
}

}  // namespace

void reconcile_leaving(const View& view, Draft& draft) {
  if (draft.has_action("keep_nodes")) return;  // the view still shows them as leaving
  for (const Node& node : view.cluster().nodes()) {
    if (!node.removing() || !has_place(node)) continue;
    if (view.is_paused()) return hold_paused(view, draft);
    if (is_stopped(node)) {
      if (node.ever_joined() && is_reserved(node)) leave_after_a_crash(view, draft, node);
    } else if (!may_run(node) || is_out_of_sight(node)) {
      draft.check_soon();  // recovery.h holds it
    } else if (view.keeps_nothing(node)) {
      leave_with_nothing(view, draft, node);
    } else if (node.ever_joined()) {
      leave(view, draft, node);
    } else {
      leave_without_having_joined(view, draft, node);
    }
  }
}

}  // namespace esaas::reconcile
