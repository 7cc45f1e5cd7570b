#include "reconcilers/fleet/scaling/autoscaler.h"

#include <fmt/format.h>

#include <charconv>

#include "core/model/figure.h"
#include "core/state/fleet_state.h"
#include "reconcilers/fleet/scaling/wish.h"

namespace esaas::scaling {
namespace {

using event::ScalingDecided;

// The state keeps only the newest decision, so each one hands the last attempt on among its figures.
constexpr const char* kAttemptCount = "last_scaled_to";
constexpr const char* kAttemptAt = "last_scaled_at";
constexpr const char* kAttemptRule = "last_scaled_for";

Attempt attempt_of(const state::Scaler& scaler, std::uint32_t count) {
  const ScalingDecided& last = scaler.decision();
  const bool was_accepted = last.outcome() == model::SCALING_OUTCOME_ADVISED && last.count_after() == count;
  if (last.outcome() == model::SCALING_OUTCOME_ACTED || was_accepted)
    return {last.count_after(), from_us(scaler.decided_at_us()), last.rule()};
  Attempt attempt;
  for (const model::Figure& figure : last.basis()) {
    const std::string& text = figure.value();
    if (figure.name() == kAttemptCount) std::from_chars(text.data(), text.data() + text.size(), attempt.count);
    if (figure.name() == kAttemptAt) attempt.at = parse_rfc3339(text).value_or(Time{});
    if (figure.name() == kAttemptRule) attempt.rule = text;
  }
  return attempt;
}

ScalingDecided decision_of(const Situation& now, model::ScalingOutcome outcome, const Wish& wish) {
  ScalingDecided decision;
  decision.set_group(now.group.name());
  decision.set_outcome(outcome);
  decision.set_count_before(now.group.count());
  decision.set_count_after(wish.count);
  decision.set_rule(wish.rule);
  decision.set_why(wish.why);
  decision.mutable_basis()->Add(wish.basis.begin(), wish.basis.end());
  *decision.add_basis() = model::figure("count_min", now.policy.count_min());
  *decision.add_basis() = model::figure("count_max", now.policy.count_max());
  if (now.attempt.count == 0) return decision;
  *decision.add_basis() = model::figure(kAttemptCount, now.attempt.count);
  *decision.add_basis() = model::figure(kAttemptAt, to_rfc3339(now.attempt.at));
  *decision.add_basis() = model::figure(kAttemptRule, now.attempt.rule);
  return decision;
}

bool is_open(const ScalingDecided& last) {
  return last.outcome() == model::SCALING_OUTCOME_ADVISED || last.outcome() == model::SCALING_OUTCOME_HELD;
}
bool grows(const ScalingDecided& decision) { return decision.count_after() > decision.count_before(); }
Duration age_of_decision(const Situation& now) { return now.input.now - from_us(now.input.scaler.decided_at_us()); }

/// What is urgent or a matter of safety is told at once, everything else after a pause.
bool is_news(const Situation& now, const ScalingDecided& next) {
  const ScalingDecided& last = now.input.scaler.decision();
  const bool has_paused = age_of_decision(now) >= now.pause();
  const bool is_held = next.outcome() == model::SCALING_OUTCOME_HELD;
  const bool continues = is_open(last) && last.count_before() == next.count_before() && grows(last) == grows(next);
  // Only another try shows whether a refusal, such as by a quota, still stands.
  if (continues && last.rule() == "refused" && !is_held) return age_of_decision(now) >= now.out_after();
  if (next.outcome() == model::SCALING_OUTCOME_ACTED) return true;
  if (!continues) return grows(next) || has_paused;
  if (last.outcome() == model::SCALING_OUTCOME_HELD)
    return is_held ? has_paused && last.rule() != next.rule() : has_paused || grows(next);
  if (!grows(next)) return is_held || next.count_after() > last.count_after();
  // Advice to grow follows the peak, and not every dip.
  return has_paused && (is_held || next.count_after() > last.count_after());
}

bool targets_are_met(const Situation& now) {
  const Window recent = now.history.last(now.pause());
  return std::ranges::all_of(targets_of(now.policy), [&](const Target& target) {
    const auto is_met = [&](const Window& part) { return part.mean(target.signal) <= target.limit; };
    return recent.all_parts(now.out_after(), is_met) && recent.covers(target.signal);
  });
}

std::optional<ScalingDecided> withdrawal(const Situation& now) {
  const ScalingDecided& last = now.input.scaler.decision();
  if (!is_open(last)) return std::nullopt;
  const std::uint32_t count = now.group.count();
  const auto withdrawn = [&](std::string rule, std::string why) {
    return decision_of(now, model::SCALING_OUTCOME_WITHDRAWN, {count, std::move(rule), std::move(why)});
  };
  if (count != last.count_before())
    return withdrawn("count_changed", fmt::format("The count has changed from {} to {}.", last.count_before(), count));
  if (!grows(last)) return withdrawn("nodes_needed", "The samples no longer show that fewer nodes would suffice.");
  if (age_of_decision(now) < now.pause() || !targets_are_met(now)) return std::nullopt;
  return withdrawn("targets_met", "The group has met its targets for " + to_text(now.pause()) + ".");
}

}  // namespace

Duration history_needed(const model::Autoscaling& policy) {
  constexpr Duration kSlack = std::chrono::minutes{15};  // the oldest sample must begin before the window
  return std::max<Duration>(std::chrono::seconds{policy.in_after_s()}, kDay) + kSlack;
}

std::optional<ScalingDecided> decide(const Input& input) {
  const state::Cluster& cluster = input.cluster;
  const model::NodeGroup* group = state::find_group(cluster.spec(), input.scaler.group());
  const bool is_busy = !cluster.active_operation().empty() || !cluster.queued_operations().empty();
  if (group == nullptr || group->count() == 0 || is_busy || cluster.phase() != state::CLUSTER_PHASE_RUNNING)
    return std::nullopt;
  const model::Autoscaling& policy = input.scaler.policy();
  const Situation now{input, policy, *group,
                      Window(input.samples, group->name(), input.now - history_needed(policy), input.now),
                      attempt_of(input.scaler, group->count())};
  std::optional<Wish> wish = wish_to_grow(now);
  if (!wish) wish = wish_to_shrink(now);
  if (!wish) return withdrawal(now);
  apply_limits(now, *wish);
  const model::ScalingOutcome outcome = wish->is_held                              ? model::SCALING_OUTCOME_HELD
                                        : policy.mode() == model::SCALING_MODE_ACT ? model::SCALING_OUTCOME_ACTED
                                                                                   : model::SCALING_OUTCOME_ADVISED;
  ScalingDecided decision = decision_of(now, outcome, *wish);
  if (!is_news(now, decision)) return std::nullopt;
  return decision;
}

}  // namespace esaas::scaling
