#include "reconcilers/clusters/operations/goal.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/request.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_files.h"
#include "core/state/outside.h"
#include "core/state/proxies.h"
#include "reconcilers/before7/recovery_guard.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/nodes/outside/way_back.h"
#include "reconcilers/nodes/proxies/servers.h"
#include "reconcilers/nodes/restarts/plugins.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/logins.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

using state::Node;

bool groups_are_complete(const state::Cluster& cluster) {
  return std::ranges::all_of(cluster.spec().node_groups(), [&](const model::NodeGroup& group) {
    if (group.has_companion() || (cluster.spec().outside() && !state::is_companion(group))) return true;
    std::uint32_t members = 0;
    for (const Node& node : cluster.nodes()) {
      if (node.group() != group.name() || stands_aside(cluster, node)) continue;
      if (node.removing() || node.has_growth() || !equal(node.resources(), group.resources())) return false;
      if (node.place().has_outdated()) return false;
      ++members;
    }
    return members == group.count();
  });
}

bool settings_are_in_force(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (state::excludes_for_a_while(cluster)) return false;
  if (!cluster.allocation_intended().empty() || !cluster.allocation_applied().empty()) return false;
  if (!cluster.voting_exclusions_intended().empty() || !cluster.voting_exclusions_applied().empty()) return false;
  if (state::is_watched(cluster) && policies_hold_settings(cluster)) return false;
  if (keeps_voting_configuration(view) || needs_no_stored_quorum(view)) return true;
  if (state::is_watched(cluster)) return !owes_quorum(view);
  return cluster.minimum_master_nodes_intended() > 0 &&
         cluster.minimum_master_nodes_intended() == cluster.minimum_master_nodes_applied();
}

/// No node runs with anything else than what is wanted, or is on its way to it.
bool is_rolled_out(const View& view) {
  const state::Cluster& cluster = view.cluster();
  return !cluster.has_full_restart() && std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    return view.has_kind(node) || state::is_relieved_proxy(cluster, node) ||
           (!node.has_restart() && state::runs_as_wanted(cluster, node));
  });
}

/// The write block of 2.x can outlast a stop of all nodes.
bool may_stop_writes(const View& view) {
  return is_of_2x(view) && (!sees_all_answers(view) || shows_write_stop(*view.fresh()));
}

bool serves_as_wanted(const View& view) { return is_converged(view) && !awaits_logins(view) && !may_stop_writes(view); }

bool has_status(const View& view, model::HealthStatus status) {
  return view.fresh() != nullptr && view.fresh()->health.status() == status;
}

/// A single data node can hold no replica, so a cluster of one is yellow as soon as it has an
/// index.
bool is_as_green_as_can_be(const View& view) {
  if (has_status(view, model::HEALTH_STATUS_GREEN)) return true;
  const auto data_nodes =
      std::ranges::count_if(view.cluster().nodes(), [&](const Node& node) { return view.holds_data(node); });
  return data_nodes == 1 && has_status(view, model::HEALTH_STATUS_YELLOW);
}

/// After nodes were restarted the cluster is to be as well as it was; what keeps a copy unassigned for long has another
/// reason.
bool is_well_again(const View& view) {
  if (!view.is_known_and_not_red()) return false;
  return !refuse_unassigned_shards(view) || is_assignment_overdue(view);
}

/// Those nodes that it is about are as they shall be; what else the cluster lacks is not its matter.
template <typename IsMeant>
bool companions_are_there(const View& view, IsMeant is_meant) {
  const state::Cluster& cluster = view.cluster();
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!is_meant(group)) continue;
    std::uint32_t members = 0;
    for (const Node& node : cluster.nodes()) {
      if (node.group() != group.name() || stands_aside(cluster, node)) continue;
      if (node.removing() || !is_joined(node) || node.has_restart() || node.has_growth()) return false;
      if (!equal(node.resources(), group.resources()) || !state::runs_as_wanted(cluster, node)) return false;
      ++members;
    }
    if (members != group.count()) return false;
  }
  return true;
}

/// The platform refuses the task as invalid, again and again: nothing will change by itself.
std::optional<Outcome> failure_of(const View& view) {
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || node.failures() < view.settings().task_errors_max) continue;
    if (node.task().state() != model::TASK_STATE_ERROR) continue;
    if (!model::platform_kind_at(node.task().agent_id()).makes_offers)
      return Outcome{model::OPERATION_STATUS_FAILED, node.task().message()};
    // The task was launched on a reservation that never came to be.
    if (!node.place_refusal().empty()) {
      return Outcome{model::OPERATION_STATUS_FAILED,
                     "Mesos refuses the reservation of " + node.name() + ": " + node.place_refusal()};
    }
    return Outcome{model::OPERATION_STATUS_FAILED,
                   "Mesos refuses the task of " + node.name() + " as invalid: " + node.task().message()};
  }
  return std::nullopt;
}

Outcome succeeded(std::string detail) { return {model::OPERATION_STATUS_SUCCEEDED, std::move(detail)}; }

Outcome outcome_of_restart(const model::RestartCluster& request) {
  if (request.has_node()) return succeeded("Node " + request.node() + " was restarted and has joined again.");
  return succeeded("Every node was restarted and has joined again.");
}

std::optional<Outcome> outcome_for_companion(const View& view, const model::NodeGroup& group) {
  if (!companions_are_there(view, [&](const model::NodeGroup& one) { return &one == &group; })) return failure_of(view);
  return succeeded("Companion " + group.name() + (group.count() == 0 ? " is removed." : " runs as requested."));
}

/// It lasts while a proxy stays for its clients, so that this can be overridden, but keeps no other operation waiting.
std::optional<Outcome> outcome_for_proxies(const View& view) {
  const state::Cluster& cluster = view.cluster();
  // Who may come in, they are told together with the servers.
  if (!companions_are_there(view, state::is_proxy) || !servers_are_followed(view)) return failure_of(view);
  std::string detail = "The proxies run as requested.";
  for (const Node& node : cluster.nodes()) {
    if (!state::is_relieved_proxy(cluster, node)) continue;
    if (is_out_of_sight(node)) {
      detail += " " + node.name() + " is unreachable, and keeps its old access rules if it still runs.";
    } else if (cluster.queued_operations().empty() || !may_run(node)) {
      return failure_of(view);
    }
  }
  return succeeded(std::move(detail));
}

std::optional<Outcome> outcome_of_deferred_deletion(const state::Cluster& cluster) {
  const auto holds_more = [](const Node& node) { return may_run(node) || has_place(node); };
  if (!cluster.has_deleted() || std::ranges::any_of(cluster.nodes(), holds_more)) return std::nullopt;
  return succeeded("Every task is stopped. The volumes are kept and billed until " +
                   to_rfc3339(from_us(cluster.deleted().until_at_us())) + "; `esaas cluster undelete " +
                   cluster.name() + "` brings the cluster back.");
}

/// Whatever the cluster's health: it may take several volumes to make it whole.
std::optional<Outcome> outcome_of_restore(const View& view, const std::string& volume_id) {
  for (const Node& node : view.cluster().nodes()) {
    if (node.kept_volume() == volume_id) return failure_of(view);
    if (node.place().volume_id() == volume_id) return succeeded("Node " + node.name() + " has joined with the volume.");
  }
  return Outcome{model::OPERATION_STATUS_FAILED, "The volume is no longer kept."};
}

std::optional<Outcome> outcome_of_keystore(const View& view) {
  const auto failure = state::outcome_of_reload(view.cluster());
  if (!failure || !serves_as_wanted(view)) return failure_of(view);
  if (failure->empty()) return succeeded("Every node has loaded the keystore.");
  return Outcome{model::OPERATION_STATUS_FAILED, "The nodes have the new values, but cannot use them: " + *failure};
}

std::optional<Outcome> outcome_of_move(const View& view) {
  const state::Cluster& cluster = view.cluster();
  bool has_former_proxies = false;
  for (const Node& node : cluster.nodes()) {
    if (!state::is_elsewhere(cluster, node)) continue;
    if (!state::is_former_proxy(cluster, node) || node.removing()) return failure_of(view);
    has_former_proxies = true;
  }
  if (cluster.spec().outside()) {
    const bool is_back = state::is_watched(cluster) && view.fresh() != nullptr && settings_are_in_force(view);
    return is_back && servers_are_followed(view) ? std::optional(succeeded("Every node of the engine runs outside."))
                                                 : std::nullopt;
  }
  if (!serves_as_wanted(view) || !view.is_known_and_not_red() || !servers_are_followed(view)) return failure_of(view);
  const auto is_needed = [](const state::FormerNode& old) {
    return !old.is_master() && old.status() == model::OLD_NODE_STATUS_RETURNED;
  };
  if (std::ranges::any_of(cluster.outside().former_nodes(), is_needed)) return std::nullopt;
  const std::string moved = "Every node runs on platform " + std::string(model::platform_of(cluster.spec())) + ".";
  if (!has_former_proxies) return succeeded(moved);
  return succeeded(moved + " The old proxies serve until: esaas cluster move " + cluster.name() + " --release-proxies");
}

/// These change only the definition of a cluster that is watched, which counts when it moves.
std::optional<Outcome> outcome_while_watched(const View& view, model::ActiveKind kind) {
  using enum model::ActiveKind;
  if (kind == kCreate || kind == kUndelete) {
    if (!state::has_outside_nodes(view.cluster()) || !companions_are_there(view, state::is_proxy)) return std::nullopt;
    return succeeded("The cluster is watched. Nothing in it was changed.");
  }
  if (std::ranges::count(std::array{kScale, kResize, kConfigure, kInstallPlugin, kRemovePlugin, kKeystore}, kind) == 0)
    return std::nullopt;
  return succeeded("The definition is changed. It applies to the nodes that ESaaS starts.");
}

}  // namespace

bool is_converged(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (view.fresh() == nullptr || !groups_are_complete(cluster) || !settings_are_in_force(view)) return false;
  if (!is_rolled_out(view)) return false;
  return std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    if (view.has_kind(node)) return true;  // only its own operations wait for it
    if (stands_aside(cluster, node)) return true;
    return is_joined(node) && (view.is_companion(node) || view.is_listed(node));
  });
}

std::optional<Outcome> outcome_of(const View& view, const state::Operation& operation) {
  using Kind = model::ActiveKind;
  const auto kind = model::active_kind_of(operation.request());
  if (!kind) return failure_of(view);
  if (const auto* group = state::companion_of(view.cluster(), operation.request())) {
    return outcome_for_companion(view, *group);
  }
  if (state::is_watched(view.cluster())) {
    if (auto outcome = outcome_while_watched(view, *kind); outcome || *kind == Kind::kCreate) return outcome;
  }
  switch (*kind) {
    case Kind::kDelete: return outcome_of_deferred_deletion(view.cluster());
    case Kind::kRestoreVolume: return outcome_of_restore(view, operation.request().restore_kept().name());
    case Kind::kLabel: return succeeded("The labels are changed.");
    case Kind::kSuspend:
      for (const Node& node : view.cluster().nodes()) {
        if (may_run(node) && !state::shall_run(view.cluster(), node)) return std::nullopt;
      }
      if (std::ranges::any_of(view.cluster().nodes(), may_run))
        return succeeded("The nodes are stopped. The proxies still lead to " + view.cluster().following().source() +
                         ".");
      return succeeded("Every task is stopped; reservations and data are kept.");
    case Kind::kCreate:
      // It has adopted nodes. The restart that replaces their keys would wait for this operation.
      if (auto refusal = refuse_lost_keys(view))
        return Outcome{model::OPERATION_STATUS_FAILED, std::move(refusal->why)};
      if (serves_as_wanted(view) && is_as_green_as_can_be(view)) return succeeded("Every node has joined.");
      break;
    case Kind::kUpgrade:
      // Not before the indices were looked at, and the snapshot was taken (upgrade.h).
      if (view.cluster().spec().version() != operation.request().upgrade().version()) break;
      if (serves_as_wanted(view) && is_well_again(view)) {
        return succeeded("Every node runs " + view.cluster().spec().version() + ".");
      }
      break;
    case Kind::kRestart:
    case Kind::kSecurity:
    case Kind::kConfigure:
      if (serves_as_wanted(view) && is_well_again(view)) return outcome_of_restart(operation.request().restart());
      break;
    case Kind::kInstallPlugin:
    case Kind::kRemovePlugin:
      if (serves_as_wanted(view) && is_well_again(view) && plugins_are_there(view)) {
        return succeeded("Every node was restarted with these plugins.");
      }
      break;
    case Kind::kKeystore: return outcome_of_keystore(view);
    case Kind::kMove: return outcome_of_move(view);
    case Kind::kProxies: return outcome_for_proxies(view);
    case Kind::kInstallKibana:
      if (companions_are_there(view, state::is_kibana) && kibana_is_served(view)) {
        return succeeded("Kibana runs as requested.");
      }
      break;
    case Kind::kRemoveKibana:
      if (companions_are_there(view, state::is_kibana)) return succeeded("Kibana runs as requested.");
      break;
    case Kind::kSetCompanion:
    case Kind::kRemoveCompanion: break;
    case Kind::kScale:
    case Kind::kResize:
    case Kind::kUndelete:
    case Kind::kResume:
      if (serves_as_wanted(view) && view.is_known_and_not_red()) return succeeded("The change is applied.");
      break;
  }
  return failure_of(view);
}

}  // namespace esaas::reconcile
