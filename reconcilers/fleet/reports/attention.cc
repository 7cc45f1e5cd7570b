#include "reconcilers/fleet/reports/attention.h"

#include <algorithm>

#include "core/commands/set_aside.h"
#include "core/state/following.h"
#include "core/state/monitoring.h"
#include "reconcilers/fleet/preview/explain.h"

namespace esaas::reports {
namespace {

constexpr int kSilenced = 2;

/// It has been a member, is none now, and nothing has stopped it on purpose. The cluster may be green without it.
bool is_down(const state::Node& node) {
  return node.ever_joined() && !node.task().joined() && !node.removing() && !node.has_restart() && !node.has_growth();
}

}  // namespace

int alert_urgency(const model::Alert& alert, const state::Monitoring& monitoring, Time now) {
  if (state::find_silence(monitoring, alert.name(), now) != nullptr) return kSilenced;
  return alert.severity() == "critical" ? 0 : 1;
}

const model::Alert* most_urgent_alert(const state::Monitoring& monitoring, Time now) {
  const auto urgency = [&](const model::Alert& alert) { return alert_urgency(alert, monitoring, now); };
  const auto found = std::ranges::min_element(monitoring.alerts(), {}, urgency);
  return found == monitoring.alerts().end() || urgency(*found) == kSilenced ? nullptr : &*found;
}

std::optional<Attention> attention_of(const state::Cluster& cluster, Time now) {
  using enum Attention::Kind;
  const bool runs = cluster.phase() == state::CLUSTER_PHASE_RUNNING;
  const bool serves = runs && cluster.bootstrapped() && !state::is_released(cluster);
  const model::HealthStatus health = cluster.health().status();
  // What else is known of a cluster that is set aside may be old.
  for (const state::Hold& hold : cluster.holds()) {
    if (hold.rule() == command::kPlanningHung || hold.rule() == command::kPlanningFailed)
      return Attention{.kind = kBlocked, .hold = &hold};
  }
  if (serves && health == model::HEALTH_STATUS_RED) return Attention{kRed};
  const auto failing = std::ranges::find_if(cluster.nodes(), &state::Node::has_failure);
  if (runs && failing != cluster.nodes().end()) return Attention{.kind = kNodeFails, .node = &*failing};
  if (serves && health <= model::HEALTH_STATUS_UNKNOWN) return Attention{kUnreachable};
  const auto down = std::ranges::find_if(cluster.nodes(), is_down);
  if (serves && cluster.active_operation().empty() && down != cluster.nodes().end())
    return Attention{.kind = kNodeDown, .node = &*down};
  if (const auto* alert = most_urgent_alert(cluster.monitoring(), now))
    return Attention{.kind = kAlert, .alert = alert};
  const state::Hold* blocking = nullptr;
  for (const state::Hold& hold : cluster.holds()) {
    // A restore into a new cluster waits for its start, whose own holds tell if that is stuck.
    if (!cluster.bootstrapped() && hold.rule().starts_with("side_operation_")) continue;
    // A policy only reports; any other hold stops something.
    if (reconcile::is_shown(hold, now) && (blocking == nullptr || blocking->rule().starts_with("policy_")))
      blocking = &hold;
  }
  if (blocking != nullptr) return Attention{.kind = kBlocked, .hold = blocking};
  if (serves && health == model::HEALTH_STATUS_YELLOW) return Attention{kYellow};
  for (const state::Scaler& scaler : cluster.monitoring().scalers()) {
    if (state::has_open_advice(cluster, scaler)) return Attention{.kind = kScaling, .scaler = &scaler};
  }
  return std::nullopt;
}

}  // namespace esaas::reports
