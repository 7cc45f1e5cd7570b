#include "reconcilers/fleet/campaigns/vitals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/state/monitoring.h"

namespace esaas::campaigns {
namespace {

/// Smaller increases are noise, whatever their ratio.
constexpr std::uint64_t kSearchNoiseUs = 5'000;
constexpr std::uint64_t kIndexNoiseUs = 1'000;

std::string_view name_of(model::HealthStatus health) {
  switch (health) {
    case model::HEALTH_STATUS_GREEN: return "green";
    case model::HEALTH_STATUS_YELLOW: return "yellow";
    case model::HEALTH_STATUS_RED: return "red";
    default: return "unknown";
  }
}

bool is_slower(std::uint64_t before_us, std::uint64_t after_us, std::uint64_t noise_us, const model::Waves& limits) {
  return after_us >= before_us + noise_us && after_us * 100 > before_us * limits.latency_percent_max();
}

void compare(const model::Load& before, const model::Load& after, const model::Waves& limits,
             std::vector<std::string>& worse) {
  const auto ms = [](std::uint64_t us) { return static_cast<double>(us) / 1'000; };
  if (before.has_search_latency_us() &&
      is_slower(before.search_latency_us(), after.search_latency_us(), kSearchNoiseUs, limits))
    worse.push_back(fmt::format("Search latency rose from {:.1f} ms to {:.1f} ms.", ms(before.search_latency_us()),
                                ms(after.search_latency_us())));
  if (before.has_index_latency_us() &&
      is_slower(before.index_latency_us(), after.index_latency_us(), kIndexNoiseUs, limits))
    worse.push_back(fmt::format("Write latency rose from {:.1f} ms to {:.1f} ms.", ms(before.index_latency_us()),
                                ms(after.index_latency_us())));
  if (after.rejections_per_hour() >
      2 * before.rejections_per_hour() + std::uint64_t{60} * limits.rejections_per_minute_max())
    worse.push_back(fmt::format("Rejections rose from {} to {} a minute.", before.rejections_per_hour() / 60,
                                after.rejections_per_hour() / 60));
}

}  // namespace

model::Vitals health_and_alerts(const state::Cluster& cluster, Time now) {
  model::Vitals vitals;
  vitals.set_cluster(cluster.name());
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return vitals;
  vitals.set_health(std::max(cluster.health().status(), model::HEALTH_STATUS_UNKNOWN));
  for (const model::Alert& alert : cluster.monitoring().alerts()) {
    const bool is_silenced = state::find_silence(cluster.monitoring(), alert.name(), now) != nullptr;
    if (!is_silenced && std::ranges::count(vitals.alerts(), alert.name()) == 0) vitals.add_alerts(alert.name());
  }
  return vitals;
}

model::Vitals vitals_of(const Ground& ground, const state::Cluster& cluster, Time since) {
  model::Vitals vitals = health_and_alerts(cluster, ground.now);
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return vitals;
  if (auto load = ground.load_of(cluster, since)) *vitals.mutable_load() = std::move(*load);
  return vitals;
}

std::string regression(const model::Vitals& before, const model::Vitals& after, const model::Waves& limits) {
  if (after.health() == model::HEALTH_STATUS_UNSPECIFIED) return {};  // it is meant not to run
  std::vector<std::string> worse;
  if (after.health() < before.health())
    worse.push_back(fmt::format("Its health fell from {} to {}.", name_of(before.health()), name_of(after.health())));
  for (const std::string& alert : after.alerts()) {
    if (std::ranges::count(before.alerts(), alert) == 0) worse.push_back("Alert " + alert + " has begun to fire.");
  }
  if (before.has_load() && after.has_load()) compare(before.load(), after.load(), limits, worse);
  return fmt::format("{}", fmt::join(worse, " "));
}

}  // namespace esaas::campaigns
