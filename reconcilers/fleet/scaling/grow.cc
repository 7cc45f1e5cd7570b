// When a group is too small, and by how much.

#include <fmt/format.h>

#include "core/model/figure.h"
#include "core/state/fleet_state.h"
#include "reconcilers/fleet/scaling/wish.h"

namespace esaas::scaling {
namespace {

using model::figure;
using signals::Signal;

/// Growth aims at this share of the target, so that the next small rise needs no operation.
constexpr double kAim = 0.9;
/// In multiples of `out_after`: the time for a backlog to fall to its target, and for shards to reach new nodes.
constexpr int kPatience = 3;
/// Per second. A stray rejection does not make the cluster the bottleneck.
constexpr double kRejectionsTolerated = 1.0 / 60;

std::string rounded(double value) { return fmt::format("{:.0f}", value); }

Wish for_ratio(const Situation& now, const Target& target, double ratio) {
  return {.count = whole_nodes(now.group.count() * ratio / (kAim * target.limit)),
          .rule = std::string(target.name),
          .why = fmt::format("{} use was {:.0f} % for {}; the target is {:.0f} %.",
                             target.signal == Signal::kCpuRatio ? "CPU" : "Disk", ratio * 100, to_text(now.out_after()),
                             target.limit * 100),
          .basis = {figure(std::string(target.name) + "_percent", rounded(ratio * 100)),
                    figure("target", rounded(target.limit * 100))}};
}

/// Rejections do not say how much is lacking, so the group grows by a quarter.
Wish for_rejections(const Situation& now, const Target& target, double rate) {
  return {.count = whole_nodes(now.group.count() * 1.25),
          .rule = std::string(target.name),
          .why = fmt::format("{:.1f} requests a minute were rejected for {}; the target is {:.0f}.", rate * 60,
                             to_text(now.out_after()), target.limit * 60),
          .basis = {figure("rejections_per_minute", rounded(rate * 60)), figure("target", rounded(target.limit * 60))}};
}

std::optional<Wish> for_lag(const Situation& now, const Target& target, const Window& recent) {
  const signals::Values& newest = recent.samples().back().group(now.group.name())->values;
  const double lag = newest[Signal::kLag].value_or(0);
  const double produced = recent.mean(Signal::kProduceRate).value_or(0);
  const double consumed = recent.mean(Signal::kConsumeRate).value_or(0);
  // One commit more or less in the window changes the mean rate by much, and the slope of the lag by little.
  const double rise = recent.slope(Signal::kLag).value_or(produced - consumed);
  const double lacking = rise + (lag - target.limit) / seconds(kPatience * now.out_after());
  if (lag <= target.limit || lacking <= 0) return std::nullopt;

  const std::uint32_t count = now.group.count();
  Wish wish{.count = std::max(count + 1, consumed > 0 ? whole_nodes(count * (1 + lacking / consumed)) : 0),
            .rule = std::string(target.name),
            .why = fmt::format("The lag is {:.0f} messages and was above {:.0f} for {}; {:.0f} a second arrive and "
                               "{:.0f} are consumed.",
                               lag, target.limit, to_text(now.out_after()), produced, consumed),
            .basis = {figure("lag", rounded(lag)), figure("target", rounded(target.limit)),
                      figure("produce_rate", rounded(produced)), figure("consume_rate", rounded(consumed))}};
  if (std::min(recent.worst_health(), now.input.cluster.health().status()) < model::HEALTH_STATUS_YELLOW)
    wish.hold("cluster_down", "The cluster was red or did not answer, so more indexers would not help.");
  if (recent.total(Signal::kRejectionRate) > kRejectionsTolerated)
    wish.hold("cluster_rejects", "The cluster rejects requests, so more indexers would not help.");
  if (consumed <= 0) wish.hold("indexers_stalled", "The indexers commit no offsets: see their logs.");
  if (const auto known = newest[Signal::kPartitions]) {
    const std::uint32_t partitions = whole_nodes(*known);
    wish.basis.push_back(figure("partitions", partitions));
    if (partitions <= count) wish.hold("partitions", "Every partition has an indexer already.");
    if (!wish.is_held) wish.count = std::min(wish.count, partitions);
  }
  return wish;
}

/// Whether the recent samples show the group as it is now.
bool has_settled(const Situation& now, const Window& recent) {
  const Window since = state::holds_data(now.group) ? now.history.last(kPatience * now.out_after()) : recent;
  return since.last_with_other(now.group.count()) == nullptr &&
         std::ranges::none_of(recent.samples(), &signals::Sample::is_changing);
}

}  // namespace

std::optional<Wish> wish_to_grow(const Situation& now) {
  const std::uint32_t count = now.group.count();
  if (count < now.policy.count_min()) {
    return Wish{.count = now.policy.count_min(),
                .rule = "count_min",
                .why = fmt::format("The count is {}; the minimum is {}.", count, now.policy.count_min())};
  }
  const Window recent = now.history.last(now.out_after());
  std::optional<Wish> largest;
  for (const Target& target : targets_of(now.policy)) {
    // By thirds: one spike does not count as lasting load, and one dip does not hide it.
    const auto exceeds = [&](const Window& part) { return part.mean(target.signal) > target.limit; };
    if (!recent.all_parts(now.out_after() / 3, exceeds) || !recent.covers(target.signal)) continue;
    const double mean = recent.mean(target.signal).value_or(0);
    std::optional<Wish> wish = target.signal == Signal::kLag             ? for_lag(now, target, recent)
                               : target.signal == Signal::kRejectionRate ? for_rejections(now, target, mean)
                                                                         : for_ratio(now, target, mean);
    if (wish && (!largest || wish->count > largest->count)) largest = std::move(wish);
  }
  if (!largest || !has_settled(now, recent)) return std::nullopt;
  largest->count = std::clamp(largest->count, count + 1, 2 * count);
  return largest;
}

}  // namespace esaas::scaling
