#include "core/commands/outside.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/checks.h"
#include "core/events/event.pb.h"
#include "core/model/engine.h"
#include "core/model/health.h"
#include "core/model/request.h"
#include "core/model/rule_ids.h"
#include "core/state/companions.h"
#include "core/state/outside.h"

namespace esaas::command {
namespace {

using model::Request;

std::unexpected<Error> conflict(std::string why) {
  return fail(ErrorCode::kConflict, std::move(why), "", "runs_outside");
}

/// It restarts or stops every node, or relies on what ESaaS gives its own nodes.
bool needs_own_nodes(const state::Cluster& cluster, const Request& request) {
  switch (request.kind_case()) {
    case Request::kRestart: return !state::restarts_companions(cluster, request);
    case Request::kUpgrade:
    case Request::kSuspend:
    case Request::kSecurity:
    case Request::kCopy:
    case Request::kSetUser: return true;
    // The volume may have the last copy of a shard, without which no node can leave, in either direction.
    case Request::kRestoreKept: return state::is_watched(cluster);
    default: return false;
  }
}

Result<void> check_way_back(const state::Cluster& cluster, const Request& request) {
  if (!cluster.has_outside()) return conflict("platform: only a cluster that was adopted can move outside");
  if (!state::has_way_back(cluster))
    return conflict("platform: the old nodes cannot join any more, because the engine or its security was changed");
  if (cluster.has_following()) return conflict("platform: a cluster that follows another one cannot move outside");
  if (request.rehearsal() == model::REHEARSAL_ONLY) return conflict("rehearse: no probe can be started outside");
  return {};
}

/// The quorum and the drains count on knowing every node.
Result<void> check_take_over(const state::Cluster& cluster) {
  if (!state::has_outside_nodes(cluster) && !state::has_own_engine(cluster))
    return conflict("no node of cluster " + cluster.name() + " has answered yet");
  const auto unknown = std::ranges::find(cluster.holds(), rule::kUnknownMember, &state::Hold::rule);
  if (unknown != cluster.holds().end()) return conflict(unknown->why());
  for (const state::Node& node : cluster.nodes()) {
    const std::string& version = node.task().inputs().version();
    if (!state::is_outside(node) || version == cluster.spec().version()) continue;
    return conflict(fmt::format("node {} runs {}, and the cluster was adopted with {}: delete it and adopt it again",
                                node.name(), version, cluster.spec().version()));
  }
  return {};
}

}  // namespace

bool is_plain_engine_name(std::string_view name) {
  const auto is_plain = [](char c) {
    return is_lower(c) || is_upper(c) || is_digit(c) || c == '-' || c == '_' || c == '.';
  };
  return !name.empty() && name.size() <= 100 && name.front() != '.' && name.front() != '_' && name.front() != '-' &&
         std::ranges::all_of(name, is_plain);
}

Result<const model::RemoteCluster*> find_adoptable(std::span<const model::RemoteCluster> remotes, std::string_view url,
                                                   const std::string& tenant) {
  const model::RemoteCluster* remote = model::find_remote(remotes, url, tenant);
  if (remote != nullptr && remote->take_over) return remote;
  return fail(
      ErrorCode::kPermissionDenied,
      "an administrator has to allow this URL for tenant " + tenant + ", in a [[remote]] table with take_over = true",
      "origin.url", "remote_allows_take_over");
}

Result<void> check_origin(const state::FleetState& state, const model::CreateCluster& request, const Context& context) {
  if (request.spec().has_outside())
    return refuse("spec.outside", "is set by the controller: give an origin instead", "read_only");
  if (!request.has_origin()) return {};
  const model::Origin& origin = request.origin();
  ESAAS_TRY(const model::RemoteCluster* remote,
            find_adoptable(context.remotes == nullptr ? std::span<const model::RemoteCluster>() : *context.remotes,
                           origin.url(), request.tenant()));
  if (origin.url() != remote->url) return refuse("origin.url", "must be written as " + remote->url, "as_configured");
  if (!is_plain_engine_name(origin.cluster_name()))
    return refuse("origin.cluster_name", "may only have letters, digits, dots, dashes and underscores", "characters");
  if (request.spec().security() != origin.url().starts_with("https"))
    return refuse("spec.security", "must be true for a URL with https, and false for any other", "security_of_origin");
  const auto has_it = [&](const auto& entry) { return entry.second.outside().origin().url() == origin.url(); };
  if (std::ranges::any_of(state.clusters, has_it))
    return fail(ErrorCode::kAlreadyExists, "origin.url: that cluster is adopted already", "origin.url", "unique");
  return {};
}

Result<void> check_outside(const state::Cluster& cluster, const Request& request) {
  if (request.move().platform() == model::kOutside) return check_way_back(cluster, request);
  const bool has_old_nodes = state::has_outside_nodes(cluster);
  if (!cluster.spec().outside() && !has_old_nodes) return {};
  if (!request.move().platform().empty() && cluster.spec().outside()) return check_take_over(cluster);
  if (request.has_delete_() && has_old_nodes && state::has_own_engine(cluster)) {
    return conflict(fmt::format(
        "cluster {} has nodes outside, which would lose shards and votes: move it to one side first", cluster.name()));
  }
  // A move may drain an old node before it adds one of its own, and a deleted cluster takes no setting back.
  if (request.has_delete_() && !cluster.spec().outside()) {
    return conflict(
        fmt::format("cluster {} is being taken over, and would keep the settings of that move: cancel the "
                    "move, or move it outside first",
                    cluster.name()));
  }
  if (!needs_own_nodes(cluster, request)) return {};
  return conflict(fmt::format("cluster {} runs on nodes that ESaaS has not started: {} needs it to be moved first",
                              cluster.name(), model::kind_of(request)));
}

Result<event::Event> declare_disabled(const state::Cluster& cluster, const state::Node& node,
                                      const std::string& reason) {
  // A cluster without a master cannot report that a node has left.
  const bool may_have_left = node.task().kill_intended() && !model::is_known(cluster.health());
  if (node.task().joined() && !may_have_left)
    return conflict("node " + node.name() + " is still a member of the cluster: stop it first");
  event::Event event;
  event::OutsideNodeChanged& payload = *event.mutable_outside_node_changed();
  payload.set_node(node.name());
  payload.set_status(model::OLD_NODE_STATUS_GONE);
  payload.set_why(reason.empty() ? "Its owner has disabled it." : reason);
  return event;
}

}  // namespace esaas::command
