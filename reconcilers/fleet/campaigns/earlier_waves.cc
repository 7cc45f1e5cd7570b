#include "reconcilers/fleet/campaigns/earlier_waves.h"

#include <algorithm>

#include "core/commands/campaigns.h"
#include "reconcilers/fleet/campaigns/vitals.h"

namespace esaas::campaigns {
namespace {

/// A new index is red or yellow for a moment, and a node that fails makes a cluster yellow for minutes.
constexpr Duration kMoment = std::chrono::minutes{1};
constexpr Duration kWorseForLong = std::chrono::minutes{30};
constexpr Duration kWellForLong = std::chrono::minutes{5};
/// Each is logged.
constexpr std::size_t kNamedAtOnce = 256;

/// True: it is in doubt.
bool look_again(const state::Cluster& cluster, const model::Vitals& before, Time now, EarlierWaves& found) {
  // Load is left out: days later it differs for other reasons.
  const model::Vitals after = health_and_alerts(cluster, now);
  const std::string worse = regression(before, after, model::Waves::default_instance());
  const Time health_since = from_us(cluster.health_since_at_us());
  const Time doubted = before.has_doubted_at_us() ? from_us(before.doubted_at_us()) : now;
  if (worse.empty()) {
    if (!before.has_doubted_at_us() || now - health_since >= kWellForLong) return false;
    if (health_since > doubted + kMoment && found.why_wait.empty())
      found.why_wait = "Cluster " + cluster.name() + " has only just recovered.";
    return true;
  }
  const bool has_fallen = after.health() < before.health();
  const bool is_yellow = has_fallen && after.health() == model::HEALTH_STATUS_YELLOW;
  const bool is_brief = now - health_since < kMoment;
  // Among thousands, some cluster is always creating an index.
  if (is_yellow && is_brief && !before.has_doubted_at_us()) return false;
  const bool is_explained = !cluster.active_operation().empty();
  const bool stays_red = has_fallen && after.health() == model::HEALTH_STATUS_RED && !is_brief && !is_explained;
  std::string why = "Cluster " + cluster.name() + " is worse than before: " + worse;
  if (stays_red || now - (has_fallen ? std::min(doubted, health_since) : doubted) >= kWorseForLong) {
    if (found.harmed.size() < kNamedAtOnce) found.harmed.push_back({after, std::move(why)});
  } else if (found.why_wait.empty() && !(is_yellow && is_explained)) {
    found.why_wait = std::move(why);
  }
  return true;
}

}  // namespace

EarlierWaves look_at_earlier_waves(const model::Campaign& campaign, const Ground& ground) {
  EarlierWaves found;
  for (const model::Vitals& before : campaign.changed()) {
    const state::Cluster* cluster = command::cluster_of(ground.fleet, campaign, before.cluster());
    const bool is_in_doubt = cluster != nullptr && cluster->phase() == state::CLUSTER_PHASE_RUNNING &&
                             look_again(*cluster, before, ground.now, found) && found.in_doubt.size() < kNamedAtOnce;
    if (is_in_doubt) found.in_doubt.push_back(before.cluster());
    found.have_doubts_changed |= is_in_doubt != before.has_doubted_at_us();
  }
  return found;
}

}  // namespace esaas::campaigns
