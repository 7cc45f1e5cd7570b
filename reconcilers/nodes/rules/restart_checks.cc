#include "reconcilers/nodes/rules/checks.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/model/upgrade_path.h"
#include "core/state/contents.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/proxies.h"
#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/nodes/rules/only_proxy.h"
#include "reconcilers/plan/facts/assignment.h"
#include "reconcilers/plan/facts/health.h"
#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/logins.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/requests/policy_requests.h"
#include "reconcilers/plan/requests/questions.h"

namespace esaas::reconcile::checks {

using state::Node;

namespace {

/// How long a node that the cluster lost may need to come back by itself: a disconnected one is noticed by the others
/// after three pings of 30 s, and looks for them all the time.
constexpr Duration kComesBackWithin = std::chrono::minutes{2};

/// Is the request's snapshot one that is still being made? Its own operation says when it is not.
bool makes_snapshot(const View& view, const state::ElasticsearchRequest& request) {
  if (request.purpose() != "take_snapshot" || (request.answered() && !request.accepted())) return false;
  return !request.answered() || request.operation() != view.cluster().active_operation();
}

std::size_t data_nodes_listed(const View& view) {
  return static_cast<std::size_t>(std::ranges::count_if(
      view.cluster().nodes(), [&](const Node& node) { return view.holds_data(node) && view.is_listed(node); }));
}

/// One that was started anew follows nothing before it has joined, whatever its node followed.
bool is_serving(const state::Cluster& cluster, const Node& proxy) {
  return state::takes_requests(proxy) && proxy.servers_applied_seq() == cluster.servers_seq();
}

/// A restart ends when the instance has lost its transient place, so the health of the others decides. An unhealthy
/// one never waits: it may be what a correction is for.
std::optional<Refusal> other_instances_are_healthy(const View& view, const Node& node) {
  if (!is_joined(node)) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || other.group() != node.group() || other.removing()) continue;
    if (is_joined(other) && !other.has_restart() && !other.task().kill_intended()) continue;
    return Refusal{other.name() + " has not passed its health check: only one instance may be down at a time.", {}};
  }
  return std::nullopt;
}

}  // namespace

/// Of a node that never joined the cluster has nothing, and may be silent because of it.
std::optional<Refusal> health_known_unless_new(const View& view, const Node& node) {
  // It may have joined while no controller ran, so this one asks once before it believes the log.
  const bool is_unasked = view.input().observation == nullptr && node.task().state() == model::TASK_STATE_RUNNING;
  return node.ever_joined() || is_unasked ? refuse_unknown_health(view) : std::nullopt;
}

/// Of a node that runs and is no member: what is missing may be on it, and it may be on its way back.
std::optional<Refusal> may_come_back(const View& view, const Node& node) {
  if (!node.ever_joined() || !view.holds_data(node)) return std::nullopt;
  if (view.fresh() == nullptr || view.is_known_and_not_red()) return std::nullopt;
  const Time until = from_us(view.cluster().health_since_at_us()) + kComesBackWithin;
  if (view.now() >= until) return std::nullopt;
  return Refusal{
      "The cluster has just become red, and this node, which left it, may come back with the missing shards.",
      health_basis(view)};
}

std::optional<Refusal> refuse_known_snapshot(const View& view) {
  const auto refusal = [](const std::string& name) {
    return Refusal{"Snapshot " + name + " is being taken: the shards on the node would be missing in it.", {}};
  };
  if (view.fresh() != nullptr) {
    const auto& snapshots = view.fresh()->snapshots;
    const auto found = std::ranges::find(snapshots, "IN_PROGRESS", &SnapshotInfo::state);
    if (found != snapshots.end()) return refusal(found->repository + "/" + found->name);
  }
  for (const state::ElasticsearchRequest& request : view.cluster().requests()) {
    if (makes_snapshot(view, request)) return refusal(request.subject());
  }
  // Of a policy that takes one: it began before anybody could see it.
  for (const state::PolicyRun& run : view.cluster().policy_runs()) {
    if (!run.finished() && (run.policy() == kPolicySnapshots || run.policy() == state::kLifecycleSnapshot))
      return refusal(run.subject());
  }
  return std::nullopt;
}

std::optional<Refusal> no_snapshot(const View& view, const Node& node) {
  if (!view.holds_data(node)) return std::nullopt;
  if (auto refusal = refuse_known_snapshot(view); refusal || view.fresh() == nullptr) return refusal;
  // Somebody may take one by hand, or have cancelled the operation that takes it.
  for (const std::string& repository : view.fresh()->repositories) {
    if (asks_for_running_snapshots(view.fresh()->asked, repository)) continue;
    return Refusal{"Elasticsearch has not reported yet whether a snapshot is being taken into " + repository + ".", {}};
  }
  return std::nullopt;
}

std::optional<Refusal> versions_work_together(const View& view, const Node& node) {
  const std::string& from = running_version(view.cluster(), node);
  const std::string& to = view.cluster().spec().version();
  if (from == to) return std::nullopt;
  const model::UpgradePath path = model::upgrade_path(from, to);
  // There is no way back, but a node may always be made like the others that it works with.
  if (path.kind != model::UpgradeKind::kFullRestart) return std::nullopt;
  return Refusal{"Nodes of " + from + " and " + to + " do not work together: all have to stop first.", {}};
}

std::optional<Refusal> others_have_joined(const View& view, const Node& node) {
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || other.removing() || other.attempt() == 0 || view.is_companion(other)) continue;
    // One that keeps nothing may be away for long, for want of an offer.
    if (view.keeps_nothing(other) && !may_run(other)) continue;
    if (is_joined(other) && view.is_listed(other)) continue;
    return Refusal{other.name() + " has not joined again: until it has, no other node may stop.", {}};
  }
  return refuse_before_logins(view, node);
}

std::optional<Refusal> no_primary_starts(const View& view, const Node&) { return refuse_starting_primary(view); }

std::optional<Refusal> data_before_masters(const View& view, const Node& node) {
  // A kill in the log cannot be withdrawn, and the data nodes wait for it: to wait for them would be a deadlock.
  if (!view.is_master_eligible(node) || node.task().kill_intended()) return std::nullopt;
  const std::string& wanted = view.cluster().spec().version();
  if (running_version(view.cluster(), node) == wanted) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (view.is_companion(other) || view.is_master_eligible(other) || !may_run(other)) continue;
    if (running_version(view.cluster(), other) == wanted) continue;
    return Refusal{other.name() + " still runs the older version and could not join a master of the newer one.", {}};
  }
  return std::nullopt;
}

std::optional<Refusal> plugins_were_installed(const View& view, const Node&) {
  const auto& wanted = view.cluster().spec().plugins();
  if (wanted.empty() || view.fresh() == nullptr) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (view.is_companion(other) || !is_joined(other) || !state::runs_as_wanted(view.cluster(), other)) continue;
    if (!other.task().has_inputs() || other.task().inputs().plugins().empty()) continue;
    const auto& infos = view.fresh()->node_infos;
    const auto info = std::ranges::find(infos, other.name(), &NodeInfo::name);
    if (!view.fresh()->asked.nodes || info == infos.end()) {
      return Refusal{other.name() + " has not reported which plugins it has.", {}};
    }
    for (const model::Plugin& plugin : wanted) {
      if (std::ranges::find(info->plugins, plugin.name()) != info->plugins.end()) continue;
      const auto words = info->attributes.find(es::kPluginFailure);
      return Refusal{other.name() + " was restarted and lacks the plugin " + plugin.name() + "." +
                         (words == info->attributes.end() ? "" : " It says: " + words->second),
                     {}};
    }
  }
  return std::nullopt;
}

std::optional<Refusal> masters_joined(const View& view, const Node& node) {
  if (!view.is_master_eligible(node)) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || other.attempt() == 0 || other.removing() || !view.is_master_eligible(other)) continue;
    if (is_joined(other) && view.is_listed(other) && !other.has_restart()) continue;
    return Refusal{other.name() + " is master-eligible and absent: only one master may be down at a time.", {}};
  }
  return std::nullopt;
}

/// With one or two masters, there is none for as long as the restart takes, whatever is waited for.
std::optional<Refusal> quorum_stays_if_it_can(const View& view, const Node& node) {
  return view.fresh() == nullptr || count_masters(view).planned <= 2 ? std::nullopt : quorum_stays(view, node);
}

std::optional<Refusal> another_copy_started(const View& view, const Node& node) {
  if (view.fresh() == nullptr || !view.holds_data(node)) return std::nullopt;
  // No other node can hold a copy of anything, so there is nothing to wait for.
  if (data_nodes_listed(view) <= 1) return std::nullopt;
  // One without replicas is not safer later.
  const std::optional<ShardKey> shard = last_copies_on(view, node).lacking_replicas;
  if (!shard) return std::nullopt;
  Refusal refusal{
      "The node holds the last started copy of shard " + name_of(*shard) + ", which should have more copies.",
      health_basis(view)};
  refusal.basis.push_back(shard_figure(*shard));
  return refusal;
}

std::optional<Refusal> companion_at_a_time(const View& view, const Node& node) {
  if (node.removing()) return std::nullopt;
  if (view.has_kind(node)) return other_instances_are_healthy(view, node);
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || !view.is_companion(other) || view.has_kind(other) || !other.has_restart()) continue;
    return Refusal{other.name() + " is being restarted: only one may be down at a time.", {}};
  }
  return std::nullopt;
}

std::optional<Refusal> another_proxy_serves(const View& view, const Node& node) {
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  if (group == nullptr || !state::is_proxy(*group)) return std::nullopt;
  if (awaits_stand_in(view, node)) return Refusal{"A second proxy is to serve the gateways while this one stops.", {}};
  // Where no other shall be, none can serve meanwhile.
  if (group->count() <= (node.removing() ? 0U : 1U)) return std::nullopt;
  const bool other = std::ranges::any_of(view.cluster().nodes(), [&](const Node& proxy) {
    return &proxy != &node && proxy.group() == node.group() && !proxy.removing() &&
           (is_serving(view.cluster(), proxy) || (has_foreign_key(view, proxy) && !proxy.has_restart()));
  });
  if (other) return std::nullopt;
  return Refusal{"No other proxy serves the cluster's address now.", {}};
}

/// What keeps a copy unassigned for very long, such as a filter or a full disk, is not over soon.
std::optional<Refusal> shards_assigned_again(const View& view, const Node& node) {
  if (is_assignment_overdue(view) && !another_copy_started(view, node)) return std::nullopt;
  // Larger disks are the remedy for full ones, and must not wait for them.
  const model::NodeGroup* group = state::find_group(view.cluster().spec(), node.group());
  return refuse_unassigned_shards(view,
                                  group != nullptr && group->resources().disk_mib() > node.resources().disk_mib());
}

}  // namespace esaas::reconcile::checks
