#include "reconcilers/runtime/host/recent_loads.h"

#include <algorithm>

namespace esaas::loop {
namespace {

/// The mean of fewer requests says nothing.
constexpr float kRequestsMin = 20;

}  // namespace

void RecentLoads::add(std::uint64_t cluster, const signals::Sample& sample) {
  using enum signals::Signal;
  if (!sample.total[kSearchRate]) return;
  const double seconds = std::chrono::duration<double>(sample.span).count();
  const auto sum = [&](signals::Signal rate, double each = 1) {
    return static_cast<float>(std::max(sample.total[rate].value_or(0) * seconds * each, 0.0));
  };
  const std::lock_guard lock(mutex_);
  auto& samples = samples_[cluster];
  std::shift_left(samples.begin(), samples.end(), 1);
  samples.back() = {.began_at = sample.at - sample.span,
                    .seconds = static_cast<float>(seconds),
                    .searches = sum(kSearchRate),
                    .search_seconds = sum(kSearchRate, sample.total[kSearchLatency].value_or(0)),
                    .writes = sum(kIndexRate),
                    .write_seconds = sum(kIndexRate, sample.total[kIndexLatency].value_or(0)),
                    .rejections = sum(kRejectionRate)};
}

void RecentLoads::forget(std::uint64_t cluster) {
  const std::lock_guard lock(mutex_);
  samples_.erase(cluster);
}

std::optional<model::Load> RecentLoads::since(std::uint64_t cluster, Time since) const {
  const std::lock_guard lock(mutex_);
  const auto found = samples_.find(cluster);
  if (found == samples_.end()) return std::nullopt;
  Sums all;
  for (const Sums& one : found->second) {
    if (one.began_at < since) continue;
    for (const auto part : {&Sums::seconds, &Sums::searches, &Sums::search_seconds, &Sums::writes, &Sums::write_seconds,
                            &Sums::rejections})
      all.*part += one.*part;
  }
  if (all.seconds <= 0) return std::nullopt;
  model::Load load;
  if (all.searches >= kRequestsMin)
    load.set_search_latency_us(static_cast<std::uint64_t>(all.search_seconds / all.searches * 1e6F));
  if (all.writes >= kRequestsMin)
    load.set_index_latency_us(static_cast<std::uint64_t>(all.write_seconds / all.writes * 1e6F));
  load.set_rejections_per_hour(static_cast<std::uint64_t>(all.rejections / all.seconds * 3600));
  return load;
}

}  // namespace esaas::loop
