#include "reconcilers/nodes/rules/sparing.h"

#include <algorithm>

#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/proxies.h"
#include "reconcilers/nodes/rules/checks.h"
#include "reconcilers/plan/facts/assignment.h"
#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/logins.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// The controller's own stop takes the one disruption within this time.
constexpr Duration kStopIsSentWithin = std::chrono::seconds{3};

/// A stopped node starts again with the version that is wanted, which may be out of turn.
bool is_settled(const View& view, const Node& node) {
  if (!is_joined(node) || node.task().state() != model::TASK_STATE_RUNNING) return false;
  if (node.removing() || node.has_growth()) return false;
  if (node.task().kill_intended() && view.now() >= from_us(node.task().kill_intended_at_us()) + kStopIsSentWithin)
    return false;
  if (view.is_proxy(node)) {
    return state::takes_requests(node) && state::find_group(view.cluster().spec(), node.group())->count() > 1;
  }
  return view.is_companion(node) || running_version(view.cluster(), node) == view.cluster().spec().version();
}

bool has_every_shard_twice(const View& view) {
  return !refuse_unassigned_shards(view) && std::ranges::none_of(view.cluster().nodes(), [&](const Node& node) {
    return last_copies_on(view, node).any.has_value();
  });
}

bool can_be_missed(const View& view, const Node& node) {
  return view.is_companion(node) || (view.is_listed(node) && !checks::quorum_stays(view, node));
}

}  // namespace

Spare nodes_to_spare(const View& view, ShardVerdict& shards) {
  const state::Cluster& cluster = view.cluster();
  const auto& nodes = cluster.nodes();
  // Before 7 each stop has to be prepared.
  if (!keeps_voting_configuration(view) || cluster.phase() != state::CLUSTER_PHASE_RUNNING ||
      cluster.has_full_restart())
    return Spare::kNone;
  const model::HealthStatus health = cluster.health().status();
  if (health != model::HEALTH_STATUS_GREEN && health != model::HEALTH_STATUS_YELLOW) return Spare::kNone;
  if (!std::ranges::all_of(nodes, [&](const Node& node) { return is_settled(view, node); })) return Spare::kNone;
  const auto stops = [](const Node& node) { return node.task().kill_intended(); };
  if (view.fresh() == nullptr || std::ranges::any_of(nodes, stops)) return Spare::kAsBefore;
  if (!view.knows_of_last_change() || awaits_logins(view) || checks::refuse_known_snapshot(view)) return Spare::kNone;
  if (!std::ranges::all_of(nodes, [&](const Node& node) { return can_be_missed(view, node); })) return Spare::kNone;
  const std::int64_t version = view.fresh()->state_version;
  if (version <= 0 || version != shards.state_version) shards = {version, has_every_shard_twice(view)};
  return shards.can_spare ? Spare::kOne : Spare::kNone;
}

}  // namespace esaas::reconcile
