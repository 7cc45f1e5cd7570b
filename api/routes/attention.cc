#include "api/routes/attention.h"

#include <algorithm>
#include <utility>

#include "api/routes/alert_text.h"
#include "core/commands/set_aside.h"
#include "core/model/rule_names.h"
#include "core/state/following.h"
#include "core/state/monitoring.h"
#include "reconcilers/preview/explain.h"

namespace esaas::api {
namespace {

/// It has been a member, is none now, and nothing has stopped it on purpose. The cluster may be green without it.
bool is_down(const state::Node& node) {
  return node.ever_joined() && !node.task().joined() && !node.removing() && !node.has_restart() && !node.has_growth();
}

}  // namespace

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

boost::json::object present(const Attention& attention, const state::Cluster& cluster) {
  using enum Attention::Kind;
  const std::string unassigned =
      " Unassigned shard copies: " + std::to_string(cluster.health().unassigned_shards()) + ".";
  switch (attention.kind) {
    case kRed: return {{"kind", "red"}, {"text", "Some data is unavailable." + unassigned}};
    case kNodeFails:
      return {{"kind", "node_fails"}, {"text", attention.node->name() + " failed: " + attention.node->failure().why()}};
    case kUnreachable: return {{"kind", "unreachable"}, {"text", "No node responds."}};
    case kNodeDown: return {{"kind", "node_down"}, {"text", "Node " + attention.node->name() + " is down."}};
    case kAlert: return {{"kind", "alert"}, {"text", alert_sentence(*attention.alert)}};
    case kScaling: return {{"kind", "scaling"}, {"text", attention.scaler->decision().why()}};
    case kBlocked:
      return {{"kind", "blocked"},
              {"text", attention.hold->why()},
              {"blocked_by", model::block_name(attention.hold->rule())}};
    case kYellow: return {{"kind", "yellow"}, {"text", "Some replicas are missing." + unassigned}};
  }
  std::unreachable();
}

}  // namespace esaas::api
