#include "reconcilers/reconcile.h"

#include <algorithm>
#include <array>

#include "core/base/assert.h"
#include "core/events/event.pb.h"
#include "core/state/contents.h"
#include "core/state/following.h"
#include "core/state/node_files.h"
#include "core/state/outside.h"
#include "reconcilers/before7/abandoned_shards.h"
#include "reconcilers/before7/first_commit.h"
#include "reconcilers/before7/forced_moves.h"
#include "reconcilers/before7/leftover_copies.h"
#include "reconcilers/before7/minimum_master_nodes.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/write_quorum.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/clusters/following/following.h"
#include "reconcilers/clusters/following/released.h"
#include "reconcilers/clusters/following/stale_receipts.h"
#include "reconcilers/clusters/following/write_blocks.h"
#include "reconcilers/clusters/operations/progress.h"
#include "reconcilers/clusters/operations/side_operations.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/clusters/policies/policy_node_files.h"
#include "reconcilers/nodes/exclusions.h"
#include "reconcilers/nodes/growth.h"
#include "reconcilers/nodes/launching.h"
#include "reconcilers/nodes/leaving.h"
#include "reconcilers/nodes/node_set.h"
#include "reconcilers/nodes/outside/members.h"
#include "reconcilers/nodes/outside/old_nodes.h"
#include "reconcilers/nodes/outside/way_back.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/nodes/placement/zone_spread.h"
#include "reconcilers/nodes/proxies/addresses.h"
#include "reconcilers/nodes/proxies/companions.h"
#include "reconcilers/nodes/proxies/grants.h"
#include "reconcilers/nodes/proxies/servers.h"
#include "reconcilers/nodes/recovery.h"
#include "reconcilers/nodes/rerouting.h"
#include "reconcilers/nodes/restarts/allocation.h"
#include "reconcilers/nodes/restarts/full_restart.h"
#include "reconcilers/nodes/restarts/plugins.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/restarts/renewal.h"
#include "reconcilers/nodes/restarts/rollout.h"
#include "reconcilers/nodes/restarts/take_back.h"
#include "reconcilers/nodes/restarts/upgrade.h"
#include "reconcilers/nodes/restoring.h"
#include "reconcilers/nodes/shutdown.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/nodes/volumes/ledger.h"
#include "reconcilers/nodes/volumes/release.h"
#include "reconcilers/nodes/volumes/scheduled.h"
#include "reconcilers/nodes/voting.h"
#include "reconcilers/plan/facts/health.h"
#include "reconcilers/plan/requests/refused_settings.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// The plan has an end for the active operation already.
bool ends_operation(const Draft& draft) {
  constexpr std::array<std::string_view, 2> kEnds{action::kTakeBack, action::kFinishOperation};
  return std::ranges::any_of(kEnds, [&](std::string_view name) { return draft.has_action(name); });
}

void reconcile_address(const View& view, Draft& draft) {
  reconcile_steps(view, draft);
  reconcile_recovery(view, draft);
  if (reconcile_released(view, draft)) {
    reconcile_node_set(view, draft);
    reconcile_growth(view, draft);
    reconcile_leaving(view, draft);
    reconcile_rollout(view, draft);
    reconcile_release(view, draft);
  }
  reconcile_launches(view, draft, choose_places(view, draft, may_place_companion));
  reconcile_servers(view, draft);
  reconcile_addresses(view, draft);
  reconcile_companions(view, draft);
  reconcile_kept(view, draft);
  reconcile_outcome(view, draft);
}

/// Its companions, and what its owner asks for. No policy applies, and nothing is repaired.
void reconcile_watched(const View& view, Draft& draft) {
  reconcile_steps(view, draft);
  reconcile_node_set(view, draft);
  reconcile_recovery(view, draft);
  reconcile_rehearsals(view, draft);
  reconcile_growth(view, draft);
  reconcile_launches(view, draft, choose_places(view, draft, may_place_companion, choose_kept_places(view, draft)));
  reconcile_leaving(view, draft);
  if (!ends_operation(draft)) reconcile_trial(view, draft);
  reconcile_rollout(view, draft);
  reconcile_recovery_guard(view, draft);
  reconcile_servers(view, draft);
  reconcile_addresses(view, draft);
  reconcile_companions(view, draft);
  reconcile_release(view, draft);
  if (!ends_operation(draft)) reconcile_outcome(view, draft);
  reconcile_side_operations(view, draft);
  reconcile_renewal(view, draft);
  reconcile_grants(view, draft);
  reconcile_kept(view, draft);
}

void reconcile_running(const View& view, Draft& draft) {
  if (state::is_released(view.cluster())) return reconcile_address(view, draft);
  if (view.cluster().has_outside()) {
    if (find_outside_nodes(view, draft) || retire_outside_nodes(view, draft)) return;
    watch_former_nodes(view, draft);
    if (is_left_alone(view) && !policies_hold_settings(view.cluster())) return reconcile_watched(view, draft);
  }
  reconcile_steps(view, draft);
  reconcile_node_set(view, draft);
  reconcile_way_back(view, draft);
  reconcile_recovery(view, draft);
  reconcile_rehearsals(view, draft);
  reconcile_growth(view, draft);
  reconcile_upgrade(view, draft);
  reconcile_full_restart(view, draft);
  adopt_evictions(view, draft);
  reconcile_launches(view, draft, choose_places(view, draft, may_place_companion, choose_kept_places(view, draft)));
  reconcile_exclusions(view, draft);
  reconcile_voting(view, draft);
  reconcile_leaving(view, draft);
  reconcile_plugins(view, draft);
  if (!ends_operation(draft)) reconcile_trial(view, draft);
  reconcile_rollout(view, draft);
  reconcile_minimum_master_nodes(view, draft, waits_for_lower_quorum(view));
  reconcile_allocation(view, draft);
  reconcile_rerouting(view, draft);
  reconcile_forced_moves(view, draft);
  reconcile_abandoned_shards(view, draft);
  reconcile_first_commit(view, draft);
  reconcile_recovery_guard(view, draft);
  reconcile_servers(view, draft);
  reconcile_addresses(view, draft);
  reconcile_companions(view, draft);
  reconcile_release(view, draft);
  if (!ends_operation(draft)) reconcile_outcome(view, draft);
  reconcile_side_operations(view, draft);
  reconcile_policies(view, draft);
  keep_node_files(view, draft);
  reconcile_renewal(view, draft);
  reconcile_following(view, draft);
  reconcile_write_blocks(view, draft);
  reconcile_write_quorum(view, draft);
  reconcile_stale_receipts(view, draft);
  reconcile_grants(view, draft);
  reconcile_kept(view, draft);
  reconcile_leftover_copies(view, draft);
}

void reconcile_suspended(const View& view, Draft& draft) {
  reconcile_steps(view, draft);
  reconcile_recovery(view, draft);
  reconcile_rehearsals(view, draft);
  reconcile_suspension(view, draft);
  reconcile_full_restart(view, draft);
  reconcile_rollout(view, draft);
  reconcile_release(view, draft);
  if (view.cluster().has_following()) {
    reconcile_launches(view, draft, choose_places(view, draft, may_place_companion));
    reconcile_servers(view, draft);
    reconcile_companions(view, draft);
  } else {
    reconcile_launches(view, draft, {});
  }
  reconcile_outcome(view, draft);
  reconcile_side_operations(view, draft);
  reconcile_following(view, draft);
  reconcile_kept(view, draft);
}

void reconcile_deleted(const View& view, Draft& draft) {
  if (forget_outside_nodes(view, draft) || pass_addresses_on(view, draft)) return;
  reconcile_steps(view, draft);
  reconcile_recovery(view, draft);
  reconcile_rehearsals(view, draft);
  reconcile_deferred_deletion(view, draft);
  reconcile_full_restart(view, draft);
  reconcile_rollout(view, draft);
  reconcile_outcome(view, draft);
}

void reconcile_deleting(const View& view, Draft& draft) {
  if (forget_outside_nodes(view, draft) || pass_addresses_on(view, draft)) return;
  reconcile_steps(view, draft);
  reconcile_recovery(view, draft);
  reconcile_rehearsals(view, draft);
  reconcile_deletion(view, draft);
}

/// Some node is on its way (in, out, or back): without anything else to wait for, look again after
/// a poll.
bool is_under_way(const View& view) {
  if (view.input().operation != nullptr) return true;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    // In a suspended cluster it goes on leaving after the resume.
    if (view.cluster().phase() == state::CLUSTER_PHASE_SUSPENDED && node.removing() && is_reserved(node))
      return !is_stopped(node);
    if (node.removing() && !view.cluster().has_deleted()) return true;
    if (!state::shall_run(view.cluster(), node)) return !is_stopped(node);
    return node.has_growth() || node.has_restart() || !is_joined(node);
  });
}

/// Not one of its nodes has a place, and nobody offers one: the next offer wakes the cluster, or its holds after their
/// time. Thousands of clusters may wait like that.
bool waits_for_offers_alone(const View& view, const Draft& draft) {
  const auto& nodes = view.cluster().nodes();
  return !nodes.empty() && std::ranges::all_of(nodes, [&](const Node& node) {
    return !has_place(node) && is_stopped(node) && !node.removing() &&
           draft.has_hold(rule::kWaitsForOffer, node.name());
  });
}

bool waits_to_move(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.holds(),
                             [](const state::Hold& hold) { return hold.rule() == rule::kWaitsForAnotherAgent; });
}

void hold_excess(const View& view, Draft& draft) {
  const Observation* newest = view.input().observation;
  if (newest == nullptr || newest->excess.empty()) return;
  draft.hold(rule::kAnswerIsTooLarge, "",
             {"Elasticsearch reports " + newest->excess +
                  ". Until that is reduced in the cluster itself, it counts as not answering.",
              {}});
}

}  // namespace

Plan reconcile(const Input& input) {
  const View view(input);
  Draft draft(input);
  reconcile_scheduled(view, draft);
  switch (input.cluster.phase()) {
    case state::CLUSTER_PHASE_SUSPENDED:
      (input.cluster.has_deleted() ? reconcile_deleted : reconcile_suspended)(view, draft);
      break;
    case state::CLUSTER_PHASE_DELETING: reconcile_deleting(view, draft); break;
    default: reconcile_running(view, draft); break;
  }
  if (input.cluster.phase() != state::CLUSTER_PHASE_DELETING && !state::is_watched(input.cluster))
    reconcile_write_stop(view, draft);
  hold_refused_settings(view, draft);
  if (input.cluster.phase() == state::CLUSTER_PHASE_RUNNING) hold_excess(view, draft);
  if (is_under_way(view) && !waits_for_offers_alone(view, draft)) draft.check_soon();
  Plan plan = draft.take();
  for (const Action& action : plan.actions) {
    for (const event::Event& event : action.events) {
      const Result<void> passed = gate::check_step(input.cluster, view.evidence(), event, input.now);
      ESAAS_ASSERT(passed.has_value(), action.name + ": " + passed.error().detail);
    }
  }
  return plan;
}

bool wants_offers(const state::Cluster& cluster, Time now) {
  if (wants_offer_to_grow(cluster) || wants_offer_to_rehearse(cluster)) return true;
  if (waits_to_move(cluster)) return true;
  return std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    const bool may_try = to_us(now) >= node.not_before_at_us();
    if (wants_place(cluster, node)) return may_try;
    if (node.has_kept_volume() && node.place().volume_id() != node.kept_volume())
      return state::shall_run(cluster, node);
    // Its machine may come back as another agent, which only an offer shows.
    if (has_place(node) && is_out_of_sight(node)) return true;
    if (!is_reserved(node) || !is_stopped(node)) return false;
    if (node.removing() || is_given_up(node) || cluster.phase() == state::CLUSTER_PHASE_DELETING) return true;
    return (state::shall_run(cluster, node) || must_heal_before_stop(cluster)) && may_try;
  });
}

std::optional<Quantities> least_room_wanted(const state::Cluster& cluster) {
  if (wants_offer_to_grow(cluster) || wants_offer_to_rehearse(cluster) || waits_to_move(cluster)) return std::nullopt;
  std::optional<Quantities> least;
  for (const Node& node : cluster.nodes()) {
    if (node.has_kept_volume()) return std::nullopt;
    if (has_place(node)) {
      if (is_stopped(node) || is_out_of_sight(node)) return std::nullopt;
      continue;
    }
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || group->preemptible()) return std::nullopt;  // lent resources serve too
    const Quantities wanted = to_quantities(node.resources());
    if (!least) least = wanted;
    least->cpus_milli = std::min(least->cpus_milli, wanted.cpus_milli);
    least->mem_mib = std::min(least->mem_mib, wanted.mem_mib);
  }
  return least;
}

bool wants_observation(const state::Cluster& cluster) {
  if (!cluster.active_operation().empty() ||
      (!cluster.exclusions_intended().empty() && state::excludes_for_a_while(cluster)))
    return true;
  if (!cluster.side_operations().empty()) return true;
  const auto is_open = [](const state::ElasticsearchRequest& request) { return !request.answered(); };
  if (std::ranges::any_of(cluster.requests(), is_open)) return true;
  const auto takes_snapshot = [](const state::PolicyRun& run) {
    return !run.finished() && (run.policy() == kPolicySnapshots || run.policy() == state::kLifecycleSnapshot);
  };
  if (!state::outcome_of_reload(cluster)) return true;
  if (std::ranges::any_of(cluster.policy_runs(), takes_snapshot)) return true;
  if (cluster.has_full_restart() || !cluster.allocation_intended().empty()) return true;
  if (!cluster.allocation_applied().empty()) return true;
  if (!cluster.voting_exclusions_intended().empty() || !cluster.voting_exclusions_applied().empty()) return true;
  if (cluster.health().status() != model::HEALTH_STATUS_GREEN) return true;
  if (cluster.spec().outside() && state::has_own_engine(cluster)) return true;
  return std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && state::is_companion(*group)) return false;
    return node.removing() || node.has_growth() || node.has_restart() || (may_run(node) && !node.task().joined());
  });
}

}  // namespace esaas::reconcile
