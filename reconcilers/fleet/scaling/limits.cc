// What trims or holds a wish, whatever the load.

#include <fmt/format.h>

#include "core/commands/validate.h"
#include "core/model/figure.h"
#include "core/signals/scaling_policy.h"
#include "core/state/fleet_state.h"
#include "reconcilers/fleet/scaling/wish.h"

namespace esaas::scaling {
namespace {

/// Fewer do not survive the loss of one.
constexpr std::uint32_t kMastersMin = 3;

Result<void> forbid(std::string rule, std::string why) {
  return fail(ErrorCode::kConflict, std::move(why), "", std::move(rule));
}

Result<void> check_smaller(const Situation& now, const model::ClusterSpec& spec, std::uint32_t count) {
  if (count < now.policy.count_min())
    return forbid("count_min", fmt::format("The minimum is {}.", now.policy.count_min()));
  std::uint32_t masters = 0;
  std::uint32_t data = 0;
  for (const model::NodeGroup& group : spec.node_groups()) {
    if (state::is_master_eligible(group)) masters += group.count();
    if (state::holds_data(group) && state::tier_of(group) == state::tier_of(now.group)) data += group.count();
  }
  if (state::is_master_eligible(now.group) && masters < kMastersMin)
    return forbid("masters_min", "Fewer than 3 master-eligible nodes would not survive the loss of one.");
  const model::Policies& policies = now.input.policies != nullptr ? *now.input.policies : spec.policies();
  const std::uint32_t copies = 1 + (policies.has_replicas_min() ? policies.replicas_min() : 1);
  if (state::holds_data(now.group) && data < copies)
    return forbid("replicas_min", fmt::format("{0} copies of each shard need {0} data nodes.", copies));
  return {};
}

Result<void> check_larger(const Situation& now, const state::Cluster& cluster, std::uint32_t count) {
  const std::uint32_t most = std::min(
      now.policy.count_max(), state::is_companion(now.group) ? command::kCompanionsMax : command::kNodesPerClusterMax);
  if (count > most) return forbid("count_max", fmt::format("The maximum count is {}.", most));
  if (now.policy.budget().empty()) return {};
  const auto cost = now.input.monthly_cost ? now.input.monthly_cost(cluster) : std::nullopt;
  if (!cost) return forbid("budget_needs_prices", "There is a budget, but no price list to check it with.");
  if (*cost <= signals::budget_of(now.policy).value_or(0)) return {};
  return forbid("budget", fmt::format("With {} nodes the cluster would cost {:.2f} a month; the budget is {}.", count,
                                      *cost, now.policy.budget()));
}

/// Takes the allowed count that is nearest to the wish.
void trim(const Situation& now, Wish& wish) {
  state::Cluster changed = now.input.cluster;
  model::NodeGroup& group =
      *std::ranges::find(*changed.mutable_spec()->mutable_node_groups(), now.group.name(), &model::NodeGroup::name);
  const bool grows = wish.count > now.group.count();
  group.set_count(wish.count);
  if (grows && !command::validate_shape(changed.spec(), "count")) ++wish.count;  // dedicated masters come in pairs
  std::optional<Error> obstacle;
  for (std::uint32_t count = wish.count; count != now.group.count(); grows ? --count : ++count) {
    group.set_count(count);
    if (const auto allowed = grows ? check_larger(now, changed, count) : check_smaller(now, changed.spec(), count);
        !allowed) {
      obstacle = allowed.error();
    } else if (const auto valid = command::validate_shape(changed.spec(), "count"); !valid) {
      if (!obstacle) obstacle = forbid(valid.error().rule, "That is no valid " + valid.error().detail + ".").error();
    } else {
      if (obstacle) wish.why += " " + obstacle->detail;
      wish.count = count;
      if (const auto cost = now.input.monthly_cost ? now.input.monthly_cost(changed) : std::nullopt)
        wish.basis.push_back(model::figure("monthly_cost_after", fmt::format("{:.2f}", *cost)));
      return;
    }
  }
  if (obstacle) wish.hold(obstacle->rule, obstacle->detail);
}

/// Shrinking needs no such rule: it waits longer than this after every change and attempt.
void hold_if_overruled(const Situation& now, Wish& wish) {
  const std::uint32_t count = now.group.count();
  if (now.attempt.count == count) return;
  const signals::Sample* before = now.history.last(now.pause()).last_with_other(count);
  const bool was_lowered = before != nullptr && before->group(now.group.name())->count > count;
  if (!was_lowered && (now.attempt.count < count || now.input.now - now.attempt.at >= now.pause())) return;
  wish.hold("overruled", "Somebody lowered the count, or the last change failed or was cancelled; growth waits for " +
                             to_text(now.pause()) + " after that.");
}

}  // namespace

void apply_limits(const Situation& now, Wish& wish) {
  if (wish.is_held) return;
  trim(now, wish);
  if (wish.count > now.group.count()) hold_if_overruled(now, wish);
  if (signals::is_quiet(now.policy, now.input.now)) wish.hold("quiet_hours", "The count stays during quiet hours.");
}

}  // namespace esaas::scaling
