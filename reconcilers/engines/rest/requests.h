#pragma once
// The bodies that are sent to Elasticsearch. Pure, thread-safe.

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/events/fwd.h"
#include "reconcilers/plan/observation.h"

namespace esaas::event {
class AllocationIntended;
class ExclusionsIntended;
class MinimumMasterNodesIntended;
}  // namespace esaas::event

namespace esaas::es {

/// How long a change may wait in the master's queue. The master drops it then, so it cannot take effect later.
inline constexpr std::chrono::seconds kMasterTimeout{60};
/// Adds that, and the time for all nodes to acknowledge the change, to a path with or without a query.
std::string with_timeouts(std::string_view path);

using Names = google::protobuf::RepeatedPtrField<std::string>;

/// With commas between them.
std::string joined(const Names& names);

/// What ends each value while the intent is in force, so that it can be told from the owner's own (owners_settings.h):
/// two commas or three. Empty for an intent of a program that knew no owner.
std::string mark_of(const event::ExclusionsIntended& intent);

/// What the transient `cluster.routing.allocation.exclude._name` is while the intent is in force: all nodes that we
/// exclude, and the owner's. Without nodes of ours: what the owner had.
std::string excluded_names(const event::ExclusionsIntended& intent);

/// Engines match `name` as they do `_name`, so this persistent filter leaves the owner's `_name` alone.
inline constexpr std::string_view kExcludedOutsideNodes = "cluster.routing.allocation.exclude.name";

/// Its value while the intent is in force; empty: none.
std::string excluded_outside_nodes(const event::ExclusionsIntended& intent);

/// The request for both: the shards of these nodes leave, and none comes to them. Without nodes of ours the owner has
/// the setting back, or it is taken away. 2.x cannot remove a setting: there it is given the persistent value, which it
/// hides. Without a version the body is one that all of them take.
std::string exclusions_body(const event::ExclusionsIntended& intent, std::string_view version = {});

/// Persistent `discovery.zen.minimum_master_nodes`.
std::string minimum_master_nodes_body(const event::MinimumMasterNodesIntended& intent);

/// Transient `cluster.routing.allocation.enable`. An empty value gives the owner's back or takes it away; 2.x, which
/// can not remove a setting, is given its default, "all".
std::string allocation_body(const event::AllocationIntended& intent, std::string_view version);

/// Both scopes of PUT /_cluster/settings; one that is to be unset is null, which 2.x does not understand.
std::string settings_body(const std::vector<model::Setting>& persistent, const std::vector<model::Setting>& transient);

/// PUT /INDEX/_settings.
std::string replicas_body(std::uint32_t replicas);
/// The same, for index.translog.durability.
std::string durability_body(std::string_view value);
/// The same, of how many copies have to be found before one becomes a primary (2.x).
std::string initial_shards_body(std::string_view value);

/// With `explain`, a command that the engine's rules forbid is skipped instead of failing all.
inline constexpr std::string_view kEmptyPrimariesPath =
    "/_cluster/reroute?explain=true&master_timeout=2s&filter_path=acknowledged";
/// POST (2.x): starts each shard without documents, on the first of the nodes that may take it.
std::string empty_primaries_body(const std::vector<reconcile::ShardName>& shards, std::vector<std::string> nodes);

/// PUT /_snapshot/REPOSITORY: on a file system that all nodes share, or with a `type` in a bucket.
std::string repository_body(const std::string& location, bool read_only = false, const std::string& type = {},
                            const std::string& client = {},
                            const google::protobuf::RepeatedPtrField<model::Setting>& further = {});

/// PUT /_snapshot/REPOSITORY/SNAPSHOT and POST .../_restore. No indices: all.
std::string snapshot_body(const std::vector<std::string>& indices, bool include_global_state);

/// One request over HTTP.
struct SettingRequest {
  std::string method;
  std::string path;
  std::string body;
  bool operator==(const SettingRequest&) const = default;
};

/// The request that puts in force what an ExclusionsIntended, MinimumMasterNodesIntended, AllocationIntended or
/// VotingExclusionsIntended says, on a cluster of this version. Names are only ever added to the voting exclusions: a
/// list becomes shorter by way of the empty one, which clears it.
SettingRequest setting_request(const event::Event& intent, std::string_view version);

}  // namespace esaas::es
