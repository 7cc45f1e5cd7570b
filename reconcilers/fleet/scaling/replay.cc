#include "reconcilers/fleet/scaling/replay.h"

#include <map>

#include "core/base/assert.h"
#include "reconcilers/fleet/scaling/wish.h"

namespace esaas::scaling {
namespace {

using signals::GroupSample;
using signals::Sample;
using signals::Values;
using enum signals::Signal;

constexpr double kHoursPerMonth = 730;

model::NodeGroup& group_in(state::Cluster& cluster, const std::string& name) {
  auto& groups = *cluster.mutable_spec()->mutable_node_groups();
  const auto found = std::ranges::find(groups, name, &model::NodeGroup::name);
  ESAAS_ASSERT(found != groups.end(), "the scaler's group is in the cluster");
  return *found;
}

double highest_indexer_rate(const Input& recorded) {
  double highest = 0;
  const Window all(recorded.samples, recorded.scaler.group(), Time::min(), Time::max());
  all.all_parts(std::chrono::minutes{1}, [&](const Window& part) {
    highest = std::max(highest, part.rate_per_indexer().value_or(0));
    return true;
  });
  return highest;
}

/// The same work on `share` times as many nodes.
Values spread(Values values, double share) {
  for (const signals::Signal ratio : {kCpuRatio, kDiskRatio}) {
    if (const auto value = values[ratio]) values.set(ratio, *value / share);
  }
  const auto rejected = values[kRejectionRate];
  const double served = values[kSearchRate].value_or(0) + values[kIndexRate].value_or(0);
  const double cpu = values[kCpuRatio].value_or(0);
  // Nodes that rejected were full. Others are full when their CPU is.
  if (rejected > 0.0) {
    values.set(kRejectionRate, std::max(0.0, *rejected + served * (1 - share)));
  } else if (rejected && share < 1 && cpu > 1) {
    values.set(kRejectionRate, served * (1 - std::max(share, 1 / cpu)));
  }
  return values;
}

/// Kafka, as indexers of a fixed speed drain it.
struct Queue {
  double indexer_rate = 0;
  double lag = -1;  ///< negative until the first sample

  void pass(Values& values, std::uint32_t indexers, const Sample& sample) {
    const auto recorded = values[kLag];
    const auto produced = values[kProduceRate];
    if (!recorded || !produced) return;
    if (lag < 0) lag = *recorded;
    const double span = seconds(sample.span);
    double rate = indexer_rate * std::min<double>(indexers, values[kPartitions].value_or(indexers));
    if (sample.health < model::HEALTH_STATUS_YELLOW) rate = std::min(rate, values[kConsumeRate].value_or(0));
    const double waiting = lag + *produced * span;
    lag = std::max(0.0, waiting - rate * span);
    values.set(kLag, lag);
    values.set(kConsumeRate, (waiting - lag) / span);
  }
};

class Meter {
 public:
  Meter(const Input& input, Totals& totals)
      : input_(input), targets_(targets_of(input.scaler.policy())), totals_(totals) {}

  void add(Duration span, const GroupSample& group, std::uint32_t billed) {
    const double hours = seconds(span) / 3600;
    totals_.node_hours += billed * hours;
    if (const auto monthly = cost_of(billed))
      totals_.cost = totals_.cost.value_or(0) + *monthly * hours / kHoursPerMonth;
    const auto is_exceeded = [&](const Target& target) { return group.values[target.signal] > target.limit; };
    if (std::ranges::any_of(targets_, is_exceeded)) totals_.over_target += span;
    if (count_ != 0 && count_ != group.count) ++totals_.changes;
    count_ = group.count;
  }

 private:
  std::optional<double> cost_of(std::uint32_t count) {
    if (!input_.monthly_cost) return std::nullopt;
    if (const auto known = costs_.find(count); known != costs_.end()) return known->second;
    state::Cluster cluster = input_.cluster;
    group_in(cluster, input_.scaler.group()).set_count(count);
    return costs_[count] = input_.monthly_cost(cluster);
  }

  const Input& input_;
  std::vector<Target> targets_;
  Totals& totals_;
  std::map<std::uint32_t, std::optional<double>> costs_;
  std::uint32_t count_ = 0;
};

}  // namespace

Replayed replay(const Scenario& scenario) {
  const Input& input = scenario.recorded;
  state::Cluster cluster = input.cluster;
  state::Scaler scaler = input.scaler;
  model::NodeGroup& group = group_in(cluster, scaler.group());
  Replayed result;
  Meter recorded(input, result.recorded);
  Meter replayed(input, result.replayed);
  Queue queue{.indexer_rate = scenario.indexer_rate ? *scenario.indexer_rate : highest_indexer_rate(input)};
  std::vector<Sample> seen;
  std::uint32_t count_before = 0;
  Time ready_at;
  for (const Sample& sample : input.samples) {
    const GroupSample* real = sample.group(group.name());
    if (real == nullptr || real->count == 0 || sample.span <= Duration{}) continue;
    if (seen.empty()) group.set_count(real->count);
    const bool is_changing = sample.at - sample.span / 2 < ready_at;
    if (!is_changing) count_before = group.count();
    const std::uint32_t serving = std::min(count_before, group.count());
    GroupSample modelled{group.name(), group.count(), spread(real->values, static_cast<double>(serving) / real->count)};
    queue.pass(modelled.values, serving, sample);
    result.sampled += sample.span;
    recorded.add(sample.span, *real, real->count);
    replayed.add(sample.span, modelled, std::max(count_before, group.count()));
    seen.push_back({sample.at, sample.span, sample.health, is_changing, sample.total, {std::move(modelled)}});
    if (is_changing) continue;

    cluster.mutable_health()->set_status(sample.health);
    auto decision = scenario.scaler({cluster, scaler, seen, sample.at, input.monthly_cost, input.policies});
    if (!decision) continue;
    if (decision->outcome() == model::SCALING_OUTCOME_ACTED) {
      group.set_count(decision->count_after());
      ready_at = sample.at + scenario.start_up;
    }
    *scaler.mutable_decision() = *decision;
    scaler.set_decided_at_us(to_us(sample.at));
    result.decisions.push_back({sample.at, std::move(*decision)});
  }
  return result;
}

}  // namespace esaas::scaling
