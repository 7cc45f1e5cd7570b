#pragma once
// What a node's agent being made safe to stop means for the node (decision 0056). Pure.

#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// Of the node's agent; without a stage when there is none.
inline const model::AgentDowntime& downtime_of(const View& view, const state::Node& node) {
  const state::FleetState* fleet = view.input().fleet;
  const bool may_have_one = fleet != nullptr && has_place(node) && !fleet->head.evacuations().empty();
  const state::Evacuation* found = may_have_one ? state::find_downtime(fleet->head, node.place()) : nullptr;
  return found == nullptr ? model::AgentDowntime::default_instance() : found->downtime();
}

/// It is stopped as for a restart, and launched again when its machine is back.
inline bool stops_for_reboot(const View& view, const state::Node& node) {
  return downtime_of(view, node).stage() == model::AGENT_STAGE_STOPPING;
}

/// Somebody else has stopped it, as a drain does. Engines before 7 are guarded against that, and return at once.
inline bool was_evicted(const View& view, const state::Node& node) {
  const model::TaskState state = node.task().state();
  const bool was_ended =
      state == model::TASK_STATE_KILLING || state == model::TASK_STATE_KILLED || state == model::TASK_STATE_GONE;
  return was_ended && !node.task().kill_intended() && node.ever_joined() && !node.removing() &&
         !view.is_companion(node) && keeps_voting_configuration(view);
}

/// From when on a restart counts as taking long.
inline std::int64_t expected_back_at_us(const state::Restart& restart) {
  return restart.since_at_us() + Duration{std::chrono::seconds{restart.away_s()}}.count();
}

}  // namespace esaas::reconcile
