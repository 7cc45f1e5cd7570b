#include "reconcilers/nodes/stopping/stop.h"

#include "core/state/outside.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/plan/kill_intent.h"

namespace esaas::reconcile {
namespace {

/// The rules have judged an answer, and not this plan. An idle cluster is asked seldom, so its last answer may also
/// lack an index that was created just before the request.
bool is_judged_on_old_facts(const View& view, const Draft& draft, Before step) {
  const bool is_single = step != Before::kStopOfAll;
  if (is_single && (draft.stops() || draft.has_action(action::kRemoveNodes))) return true;
  if (view.fresh() == nullptr || !view.has_formed()) return false;
  const state::Operation* operation = view.input().operation;
  if (operation != nullptr && to_us(view.fresh()->observed_at) < operation->started_at_us()) return true;
  return is_single && !view.knows_of_last_change();
}

bool is_ready(const View& view, Draft& draft, const state::Node& node, Before step) {
  if (!is_allowed(step, view, draft, node)) return false;
  if (step == Before::kHarmlessStop) return true;
  if (step == Before::kCompanionStop) return node.removing() || !draft.stops();
  if (is_judged_on_old_facts(view, draft, step)) return false;
  const state::Node* single = step == Before::kStopOfAll ? nullptr : &node;
  const bool is_repeat = node.task().kill_intended();
  // The kill may have been meant for a stop of all nodes, which needs no guard.
  const bool was_guarded = is_repeat && (step != Before::kRestart || node.has_restart() || node.has_growth());
  return (was_guarded || wait_for_guard(view, draft, single)) && wait_for_writes_to_end(view, draft, single, is_repeat);
}

}  // namespace

void stop_nodes(const View& view, Draft& draft, const std::vector<const state::Node*>& nodes, const Stop& stop) {
  if (nodes.empty()) return;
  if (!is_ready(view, draft, *nodes.front(), stop.step)) return draft.check_soon();
  std::vector<event::Event> kills;
  for (const state::Node* node : nodes) {
    if (draft.stops(node->name())) continue;  // for another reason
    // No platform gets the intent of a node outside. It tells the owner that the node has left in good order.
    if (state::is_outside(*node) && (stop.step != Before::kLeave || node->task().kill_intended())) continue;
    event::Event kill = kill_intent(*node, node->task().task_id(), stop.why);
    if (stop.hangs) kill.mutable_task_kill_intended()->set_hangs(true);
    node->task().kill_intended() ? draft.repeat(std::move(kill)) : kills.push_back(std::move(kill));
  }
  if (!kills.empty()) draft.act(stop.action, std::move(kills));
}

}  // namespace esaas::reconcile
