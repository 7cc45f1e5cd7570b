// When a smaller group would have sufficed.

#include <fmt/format.h>

#include "core/model/figure.h"
#include "core/model/rule_ids.h"
#include "core/state/fleet_state.h"
#include "reconcilers/fleet/scaling/wish.h"

namespace esaas::scaling {
namespace {

using signals::Signal;

/// The smaller group must have stayed below this share of every target. The gap to the target prevents oscillation.
constexpr double kMargin = 0.8;
/// For CPU and disk without a target. It is Elasticsearch's low disk watermark.
constexpr double kRatioMax = 0.85;

/// What one node can carry of a signal.
struct Capacity {
  Signal signal;
  double per_node;
  std::string_view figure;
};

/// The most that a node has carried since the target was last exceeded, or while it was. Older figures may be of
/// lighter requests.
struct Proof {
  double per_node = 0;
  bool was_exceeded = false;
};

Proof proof_for(const Situation& now, const Target& target) {
  Proof proof;
  // A minute evens out the commits of offsets.
  now.history.all_parts(std::min<Duration>(now.in_after(), std::chrono::minutes{1}), [&](const Window& part) {
    const bool exceeds = part.mean(target.signal) > target.limit;
    if (proof.was_exceeded && !exceeds) return false;
    if (target.signal == Signal::kLag) {
      proof.per_node = std::max(proof.per_node, part.rate_per_indexer().value_or(0));
    } else if (!exceeds) {
      proof.per_node = std::max(proof.per_node, part.mean(Signal::kCpuRatio).value_or(0));
    }
    proof.was_exceeded = exceeds;
    return true;
  });
  return proof;
}

std::vector<Capacity> capacities(const Situation& now, const std::vector<Target>& targets) {
  std::vector<Capacity> all;
  double cpu = kRatioMax;
  double disk = kRatioMax;
  for (const Target& target : targets) {
    if (target.signal == Signal::kDiskRatio) disk = target.limit;
    if (target.signal == Signal::kCpuRatio) cpu = target.limit;
    if (target.signal == Signal::kLag)
      all.push_back({Signal::kProduceRate, proof_for(now, target).per_node, "indexers_busy_at_peak"});
    if (target.signal != Signal::kRejectionRate) continue;
    const Proof proof = proof_for(now, target);
    if (proof.was_exceeded || now.attempt.rule == target.name) cpu = std::min(cpu, proof.per_node);
  }
  if (!state::is_companion(now.group)) all.push_back({Signal::kCpuRatio, cpu, "nodes_for_peak_cpu"});
  if (state::holds_data(now.group)) all.push_back({Signal::kDiskRatio, disk, "nodes_for_peak_disk"});
  return all;
}

/// How many nodes the window's peak fills. The search ends once no node can be spared.
double peak_nodes(const Situation& now, const Window& window, const Capacity& capacity) {
  double peak = 0;
  window.all_parts(now.out_after(), [&](const Window& part) {
    const auto load = capacity.signal == Signal::kProduceRate ? part.mean(capacity.signal) : part.load(capacity.signal);
    if (load > 0.0) peak = std::max(peak, capacity.per_node > 0 ? *load / capacity.per_node : now.group.count());
    return peak <= kMargin * (now.group.count() - 1);
  });
  return peak;
}

/// Lag and rejections are not proportional to the load, so they must simply have stayed within their targets.
bool is_calm(const Situation& now, const Window& window, const Target& target) {
  if (target.signal != Signal::kLag && target.signal != Signal::kRejectionRate) return true;
  return window.all_parts(now.out_after(),
                          [&](const Window& part) { return part.mean(target.signal) <= target.limit; });
}

void hold_unless_known(const Situation& now, const std::vector<Signal>& needed, Wish& wish) {
  const Window recent = now.history.last(now.pause());
  const model::HealthStatus health = std::min(recent.worst_health(), now.input.cluster.health().status());
  if (health != model::HEALTH_STATUS_GREEN) {
    wish.hold(health <= model::HEALTH_STATUS_UNKNOWN ? rule::kHealthUnknown : "health_not_green",
              "The cluster must first be green for " + to_text(now.pause()) + ".");
  }
  for (const Signal signal : needed) {
    if (!wish.is_held && !(recent.covers(signal) && now.history.last(now.in_after()).covers(signal)))
      wish.hold("samples_missing", "Samples of that time are missing, and the peak may have been higher.");
  }
}

}  // namespace

std::optional<Wish> wish_to_shrink(const Situation& now) {
  const std::uint32_t count = now.group.count();
  const Time since = now.input.now - now.in_after();
  if (count <= now.policy.count_min() || now.attempt.at > since) return std::nullopt;
  const Window window = now.history.last(now.in_after());
  if (window.samples().empty()) return std::nullopt;
  if (const signals::Sample& first = now.history.samples().front(); first.at - first.span > since) return std::nullopt;

  // The maximum goes before the targets, but not before full disks.
  const bool is_too_large = count > now.policy.count_max();
  const std::vector<Target> targets = is_too_large ? std::vector<Target>{} : targets_of(now.policy);
  std::vector<Signal> needed;
  for (const Target& target : targets) {
    if (!is_calm(now, window, target)) return std::nullopt;
    needed.push_back(target.signal);
  }
  // The quietest hours end just before the morning's load: without yesterday the group would shrink exactly then.
  const Window ahead = now.history.between(now.input.now - kDay, now.input.now - kDay + now.in_after());
  Wish wish{.count = is_too_large ? now.policy.count_max() : now.policy.count_min(), .rule = "low_load", .why = {}};
  for (const Capacity& capacity : capacities(now, targets)) {
    double peak = peak_nodes(now, window, capacity);
    if (capacity.signal != Signal::kDiskRatio && whole_nodes(peak / kMargin) < count)
      peak = std::max(peak, peak_nodes(now, ahead, capacity));
    wish.count = std::max(wish.count, whole_nodes(peak / kMargin));
    wish.basis.push_back(model::figure(std::string(capacity.figure), fmt::format("{:.2f}", peak)));
    needed.push_back(capacity.signal);
    if (wish.count >= count && !is_too_large) return std::nullopt;
  }
  if (window.last_with_other(count) != nullptr) return std::nullopt;
  wish.why = fmt::format("{} of the {} nodes would have sufficed for the last {}.", wish.count, count,
                         to_text(now.in_after()));
  if (is_too_large) {
    wish.rule = "count_max";
    wish.why = fmt::format("The count is {}; the maximum is {}.", count, now.policy.count_max());
    if (wish.count >= count) wish.hold("load_too_high", "Fewer nodes would run out of CPU or disk.");
  }
  wish.count = std::clamp(wish.count, (count + 1) / 2, count - 1);
  hold_unless_known(now, needed, wish);
  return wish;
}

}  // namespace esaas::scaling
