#pragma once
// What may be asked of a cluster that runs outside ESaaS, wholly or in part (decision 0062). Pure.

#include <span>
#include <string_view>

#include "core/base/result.h"
#include "core/commands/decide.h"
#include "core/model/remote_cluster.h"

namespace esaas::command {

/// Of a cluster or a node, where it has to be safe in settings, shell commands and proxies.
bool is_plain_engine_name(std::string_view name);

/// The entry that lets the tenant take over the cluster at this URL. kPermissionDenied: there is none.
Result<const model::RemoteCluster*> find_adoptable(std::span<const model::RemoteCluster> remotes, std::string_view url,
                                                   const std::string& tenant);

Result<void> check_origin(const state::FleetState& state, const model::CreateCluster& request, const Context& context);

/// Refuses what would have to stop a node outside, and moves that cannot work.
Result<void> check_outside(const state::Cluster& cluster, const model::Request& request);

/// The owner says that an old node is disabled. kConflict: it is a member, unless it was told to stop and
/// the cluster is silent.
Result<event::Event> declare_disabled(const state::Cluster& cluster, const state::Node& node,
                                      const std::string& reason);

}  // namespace esaas::command
