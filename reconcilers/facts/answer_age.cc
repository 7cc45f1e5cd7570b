#include "reconcilers/facts/answer_age.h"

#include <algorithm>
#include <chrono>

namespace esaas::reconcile {
namespace {

Duration age(const View& view) { return view.now() - view.fresh()->observed_at; }

/// What a bound on the age has grown by: a tenth of the time since `due`.
Duration slack(const View& view, Time due) {
  constexpr int kOverduePerAge = 10;
  return std::max(view.now() - due, Duration{}) / kOverduePerAge;
}

/// Replicas that could not be moved off a leaving node are the last copies as soon as another node dies.
bool leaves_with_replicas(const View& view, const state::Node& node) {
  return node.removing() && view.copies_on(node) > 0;
}

/// No answer of a slow cluster is younger than its answer time.
Duration age_beyond_usual(const View& view, const state::Node& node) {
  return age(view) - (leaves_with_replicas(view, node) ? Duration{} : view.answer_time());
}

constexpr Duration kStrictFor = std::chrono::minutes{1};

/// This plan is the one that the answer caused, not one between two answers.
bool follows_its_answer(const View& view, Time due) {
  constexpr Duration kNextPlan = std::chrono::milliseconds{100};
  constexpr int kAgePerDelay = 10;
  const Duration delay = std::min(age(view), view.now() - view.fresh()->arrived_at);
  return delay <= kNextPlan + slack(view, due + kStrictFor) / kAgePerDelay;
}

bool follows_a_quick_answer(const View& view, Time due) {
  constexpr Duration kQuick = std::chrono::milliseconds{200};
  return age(view) <= kQuick + slack(view, due + kStrictFor) && follows_its_answer(view, due);
}

}  // namespace

bool is_from_before_request(const View& view) {
  const state::Operation* operation = view.input().operation;
  return operation != nullptr && view.fresh() != nullptr &&
         to_us(view.fresh()->observed_at) < operation->started_at_us();
}

bool is_recent_after_settings(const View& view, const state::Node& node) {
  const bool was_asked_after_them = view.fresh()->excluded_nodes.has_value();  // see forget_settings
  return was_asked_after_them || (!leaves_with_replicas(view, node) && age(view) <= view.settings().poll_interval);
}

bool is_recent_after_proxies(const View& view, const state::Node& node) {
  constexpr Duration kDueAfter = std::chrono::seconds{30};
  if (node.shielded_at_us() == 0) return true;
  const Time due = from_us(node.shielded_at_us()) + kDueAfter;
  if (age_beyond_usual(view, node) > view.settings().poll_interval + slack(view, due)) return false;
  return !leaves_with_replicas(view, node) || follows_its_answer(view, due);
}

bool is_recent_for_replicas(const View& view, const state::Node& node, Duration waited) {
  return !leaves_with_replicas(view, node) ||
         age(view) <= view.settings().poll_interval + slack(view, view.now() - waited);
}

bool is_recent_for_repeat(const View& view, const state::Node& node, Time due) {
  if (view.fresh() == nullptr) return true;
  if (age(view) > view.with_slowness(view.settings().kill_repeat)) return false;
  if (age_beyond_usual(view, node) > view.settings().poll_interval + slack(view, due)) return false;
  return !leaves_with_replicas(view, node) || follows_a_quick_answer(view, due);
}

}  // namespace esaas::reconcile
