#pragma once
// What the answers of Elasticsearch (2.x to 7.x) mean. Pure: bodies in, values out. Strict about what
// decisions stand on (a missing or odd field there is an error, and the cluster counts as unknown),
// tolerant of fields that it does not know. Bytes from outside: nothing in here crashes on any
// input (tests/fuzz/fuzz_elasticsearch.cc).

#include <boost/json/object.hpp>

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/model/model.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::es {

/// In a read, `master_timeout` only bounds the wait for an election.
inline constexpr std::string_view kHealthPath = "/_cluster/health?master_timeout=2s&timeout=2s";
/// What one node knows by itself, without a master too, and at once.
inline constexpr std::string_view kLocalMasterPath = "/_cluster/state/master_node?local=true";
/// The whole state. It costs the engine all mappings, so it is the last resort of state_parts.h.
inline constexpr std::string_view kStatePath =
    "/_cluster/state/version,master_node,nodes,routing_table,metadata,blocks?master_timeout=2s&filter_path="
    "cluster_name,cluster_uuid,version,state_uuid,master_node,blocks.global,nodes.*.name,nodes.*.ephemeral_id,"
    "routing_table.indices.*.shards.*.state,routing_table.indices.*.shards.*.primary,"
    "routing_table.indices.*.shards.*.node,routing_table.indices.*.shards.*.relocating_node,"
    "routing_table.indices.*.shards.*.shard,routing_table.indices.*.shards.*.unassigned_info.reason,"
    "routing_table.indices.*.shards.*.unassigned_info.at,"
    "metadata.indices.*.state,metadata.indices.*.settings.index.number_of_shards,"
    "metadata.indices.*.settings.index.number_of_replicas,metadata.indices.*.settings.index.auto_expand_replicas,"
    "metadata.indices.*.settings.index.version.created,metadata.indices.*.settings.index.recovery.initial_shards,"
    "metadata.indices.*.settings.index.routing.allocation,metadata.indices.*.aliases,"
    "metadata.indices.*.settings.index.refresh_interval,metadata.indices.*.settings.index.creation_date,"
    "metadata.indices.*.settings.index.translog.durability,metadata.indices.*.settings.index.blocks.write,"
    "metadata.indices.*.settings.index.blocks.read_only,metadata.indices.*.settings.index.blocks.read_only_allow_"
    "delete,"
    "metadata.indices.*.settings.index.lifecycle.name,metadata.data_stream.data_stream.*.lifecycle.enabled,"
    "metadata.data_stream.data_stream.*.indices.index_name,"
    "metadata.repositories.*.type,metadata.repositories.*.settings.location,metadata.repositories.*.settings.readonly,"
    "metadata.repositories.*.settings.url,metadata.repositories.*.settings.bucket,"
    "metadata.repositories.*.settings.container,metadata.repositories.*.settings.base_path,"
    "metadata.cluster_coordination.last_committed_config,metadata.cluster_coordination.voting_config_exclusions";
/// Without a master_timeout: 5.x takes none here, and 2.x does not heed it. Who has no master has said so before.
inline constexpr std::string_view kSettingsPath = "/_cluster/settings?flat_settings=true";
inline constexpr std::string_view kRootPath = "/";

/// The body of kHealthPath. `cluster` is the name that must have answered.
/// Errors of all: kDataLoss (no JSON, or a field is missing or of the wrong kind: the detail
/// names it), kNotFound (another cluster answered), kResourceExhausted (the detail is an Observation::excess).
Result<model::Health> parse_health(std::string_view body, std::string_view cluster);

/// The body of kLocalMasterPath: whether the node knows of no master.
Result<bool> parse_has_no_master(std::string_view body, std::string_view cluster);
/// The members in a cluster state that its master has yet to read from disk. Nothing for any other body.
std::optional<std::vector<std::string>> parse_unrecovered_members(std::string_view body, std::string_view cluster);

/// The body of kStatePath: master, nodes, shards, indices, votes and repositories. kUnavailable while the cluster
/// has no master or has not yet read its state from disk: then it shows no shards, which must not
/// be taken for "there are none".
Result<void> parse_cluster_state(std::string_view body, std::string_view cluster, reconcile::Observation& observation);
Result<void> read_cluster_state(const boost::json::object& object, std::string_view cluster,
                                reconcile::Observation& observation);

/// The body of kSettingsPath: all settings, and from among them what is excluded from allocation, what is allocated,
/// and minimum_master_nodes.
Result<void> parse_settings(std::string_view body, reconcile::Observation& observation);

/// The body of kRootPath: checks only whose node this is.
Result<void> check_cluster_name(std::string_view body, std::string_view cluster);

/// The reason in an answer of status 400 and above, for a person; the body's beginning when it is
/// not as expected.
std::string reason_of_error(std::string_view body);

}  // namespace esaas::es
