#pragma once
// Who writes to a snapshot repository. Elasticsearch takes what it finds there for its own, so that two clusters which
// write to one location destroy each other's snapshots: the first one writes, the others only read. Pure.

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// The rule by which a cluster is refused what only the writer may do.
inline constexpr std::string_view kRepositoryHasOneWriter = "repository_has_one_writer";

using Clusters = std::vector<const state::Cluster*>;
Clusters clusters_of(const state::FleetState& state);

/// RepositoryRoots::own_folder of the installation with this state.
std::string own_repositories_folder(const state::Fleet& head);

/// REPOSITORY_ROOT/TENANT: the nodes of the cluster may write to repositories below it and nowhere else. Empty: the
/// configuration has no root for the cluster's version.
std::string repositories_folder(const state::Cluster& cluster, const RepositoryRoots& roots);

/// Where the request puts the repository, as a path without "." and ".." and without a last slash. When it names no
/// location that is repositories_folder/INSTALLATION/CLUSTER/REPOSITORY.
std::string wanted_location(const state::Cluster& cluster, const model::RegisterRepository& request,
                            const RepositoryRoots& roots);

/// The other cluster that writes to the location of this repository of `cluster`, or into a folder around or in it, and
/// had it before. Null: there is none. For a repository that is read-only here: whoever writes to it.
const state::Cluster* other_writer(const Clusters& clusters, const state::Cluster& cluster,
                                   const model::Repository& repository, const RepositoryRoots& roots);

/// The same for the location that `registration`, an open RegisterRepository of `cluster`, asks for. Registrations of
/// other clusters that were asked for before and are open count as well.
const state::Cluster* other_writer(const state::FleetState& state, const state::Cluster& cluster,
                                   const state::Operation& registration, const RepositoryRoots& roots);

/// "cluster NAME", as somebody who may see `cluster` is told of the writer: other tenants' names are kept from him.
std::string name_of_writer(const state::Cluster& writer, const state::Cluster& cluster);

/// Of a request that registers a repository: its location is one that the cluster's nodes may write to
/// (kInvalidArgument). Of one that writes to a repository: no other cluster is the writer (kConflict). Every other
/// request passes.
Result<void> check_repository(const state::FleetState& state, const state::Cluster& cluster,
                              const model::Request& request, const Context& context);

/// Of a repository: "s3", "gcs" or "azure".
bool is_bucket_type(std::string_view type);

}  // namespace esaas::command
