#include "reconcilers/nodes/restarts/full_restart.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/nodes/restarts/allocation.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/rules/calendar_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A node that stopped by itself meanwhile can not be launched before all have stopped (a full restart has begun, or is
/// needed): the way on is the way back, also for a cluster that is silent or red without it. A cluster without a master
/// may also lack the vote of a node that is new, or that leaves, and a red one the shards of a node that leaves
/// or is restored.
bool is_stopped_in_part(const View& view) {
  const bool is_red = view.fresh() != nullptr && !view.is_known_and_not_red();
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (view.is_companion(node) || view.keeps_nothing(node) || !is_reserved(node) || !is_stopped(node)) return false;
    if (is_red && (node.removing() ? must_start_again(view, node) : node.has_kept_volume())) return true;
    return (!node.removing() && node.attempt() > 0) || (view.has_no_master() && view.is_master_eligible(node));
  });
}

/// Its silence has a known cause, which only the restart ends.
bool is_locked_out(const View& view) {
  return view.fresh() == nullptr && (has_expired_certificate(view) || (has_lost_keys(view) && may_replace_keys(view)));
}

/// Of the cluster as a whole: rules about one node are asked for each, and the first refusal is told.
std::optional<NamedRefusal> refusal_of(const View& view) {
  if (!view.has_formed() || is_stopped_in_part(view) || is_locked_out(view) || has_expired_certificate(view))
    return std::nullopt;
  for (const Node& node : view.cluster().nodes()) {
    if (view.is_companion(node) || !may_run(node)) continue;
    if (auto refusal = first_refusal(Before::kFullRestart, view, node)) return refusal;
  }
  return std::nullopt;
}

bool is_tried(const View& view) {
  const auto& groups = view.cluster().spec().node_groups();
  return std::ranges::all_of(groups, [&](const model::NodeGroup& group) { return is_rehearsed(view, group.name()); });
}

void prepare(const View& view, Draft& draft) {
  if (view.is_paused()) return hold_paused(view, draft);
  if (!is_stopped_in_part(view) && step_waits_for_calendar(view, draft)) return;
  if (!is_tried(view)) return draft.check_soon();  // rehearsal.h holds it
  if (auto refusal = refusal_of(view)) return draft.hold(refusal->rule, "", std::move(refusal->refusal));
  // Another version may not know what was set for restarts of single nodes.
  const bool needs_guard = view.fresh() != nullptr && view.fresh()->health.status() != model::HEALTH_STATUS_GREEN;
  const bool is_ready = is_of_2x(view) ? needs_guard || is_guard_gone(view) : holds_allocation(view);
  if (!is_locked_out(view)) {
    if (!is_ready && !is_preparation_overdue(view, view.cluster().full_restart().since_at_us()))
      return draft.check_soon();
    if (!is_flushed(view, draft, "", view.cluster().full_restart().seq())) return;
  }
  event::Event event;
  event.mutable_full_restart_prepared();
  draft.act(action::kPrepareFullRestart, std::move(event));
}

/// Once one was told to stop, the others follow whatever the cluster's health is.
void stop_all(const View& view, Draft& draft) {
  const bool has_begun = std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return !view.is_companion(node) && node.task().kill_intended();
  });
  if (auto refusal = has_begun ? std::nullopt : refusal_of(view))
    return draft.hold(refusal->rule, "", std::move(refusal->refusal));
  stop_nodes(
      view, draft, nodes_to_stop(view, [&](const Node& node) { return !view.is_companion(node); }),
      {Before::kStopOfAll, "All nodes are restarted: " + view.cluster().full_restart().why(), action::kStopAllNodes});
}

void note_stopped(Draft& draft) {
  event::Event event;
  event.mutable_full_restart_stopped();
  draft.act(action::kNoteAllStopped, std::move(event));
}

bool is_needed(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (view.is_companion(node) || !may_run(node)) return false;
    return state::needs_full_restart(view.cluster(), node);
  });
}

void end_restart(Draft& draft, std::string why) {
  event::Event event;
  event.mutable_full_restart_ended()->set_why(std::move(why));
  draft.act(action::kEndFullRestart, std::move(event));
}

void wait_for_all(const View& view, Draft& draft) {
  // Those that have not started yet wait for the next one, so this one would never end.
  if (is_needed(view)) return end_restart(draft, "A later change needs another restart of all nodes.");
  std::uint32_t joined = 0;
  std::uint32_t all = 0;
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || view.is_companion(node) || node.attempt() == 0) continue;
    ++all;
    if (is_joined(node) && view.is_listed(node)) ++joined;
  }
  // A node that can not come back must not keep replicas unassigned for ever.
  const bool is_long = !is_recent(view, to_us(view.now() - draft.wait(Timer::ALL_NODES))) && view.fresh() != nullptr;
  if (joined < all && !is_long) {
    return draft.hold(rule::kWaitsForAllNodes, "",
                      {"All nodes were stopped and start again; the restart ends when all have joined.",
                       {figure("joined", joined), figure("nodes", all)}});
  }
  end_restart(draft, joined == all ? "Every node has joined again." : "A node did not rejoin in time.");
}

/// Not with the event that asked for it: what it waited for then is over.
void begin_if_needed(const View& view, Draft& draft) {
  if (!is_needed(view)) return;
  if (view.is_paused()) return hold_paused(view, draft);
  if (!is_stopped_in_part(view) && step_waits_for_calendar(view, draft)) return;
  if (!is_tried(view) || draft.has_action(action::kTakeBack)) return draft.check_soon();
  if (auto refusal = refusal_of(view)) return draft.hold(refusal->rule, "", std::move(refusal->refusal));
  draft.act(action::kBeginFullRestart, full_restart_began(view, "Running nodes and new ones do not work together."));
}

}  // namespace

event::Event full_restart_began(const View& view, std::string why) {
  event::Event event;
  event.mutable_full_restart_began()->set_why(std::move(why));
  for (model::Figure& one : health_basis(view)) *event.mutable_full_restart_began()->add_basis() = std::move(one);
  return event;
}

void reconcile_full_restart(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const bool is_running = cluster.phase() == state::CLUSTER_PHASE_RUNNING;
  if (!cluster.has_full_restart()) {
    if (is_running) begin_if_needed(view, draft);
    return;
  }
  const bool may_one_run =
      std::ranges::any_of(cluster.nodes(), [&](const Node& node) { return !view.is_companion(node) && may_run(node); });
  if (!cluster.full_restart().stopped()) {
    if (!may_one_run) return note_stopped(draft);
    if (!is_running) return;
    return cluster.full_restart().prepared() ? stop_all(view, draft) : prepare(view, draft);
  }
  if (is_running) wait_for_all(view, draft);
}

}  // namespace esaas::reconcile
