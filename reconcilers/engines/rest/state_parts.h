#pragma once
// The cluster state without its mappings. The engine renders all of `metadata` before it filters, which takes seconds
// with many wide indices. So the parts come from separate APIs, and are joined into the shape of kStatePath. Pure.

#include <boost/json/object.hpp>

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reconcilers/engines/rest/request_answer.h"

namespace esaas::es {

/// The whole of an idle poll. `master_timeout` only bounds the wait for an election here.
inline constexpr std::string_view kVersionPath = "/_cluster/state/version,master_node?master_timeout=2s";
inline constexpr std::string_view kVersionAndNodesPath =
    "/_cluster/state/version,master_node,nodes?master_timeout=2s&filter_path="
    "cluster_name,state_uuid,master_node,nodes.*.name,nodes.*.ephemeral_id";

struct StateVersion {
  std::string state_uuid;  ///< unlike the version number, it is not repeated after a full restart
  std::string master_id;
  std::string master_name;  ///< only from kVersionAndNodesPath
};
/// Errors: kUnavailable without a master, and those of observation_parser.h.
Result<StateVersion> parse_state_version(std::string_view body, std::string_view cluster);

inline constexpr std::string_view kRoutingPath =
    "/_cluster/state/version,master_node,nodes,routing_table,blocks?master_timeout=2s&filter_path="
    "cluster_name,cluster_uuid,version,state_uuid,master_node,blocks.global,blocks.indices.*.*.description,"
    "nodes.*.name,nodes.*.ephemeral_id,"
    "routing_table.indices.*.shards.*.state,routing_table.indices.*.shards.*.primary,"
    "routing_table.indices.*.shards.*.node,routing_table.indices.*.shards.*.relocating_node,"
    "routing_table.indices.*.shards.*.shard,routing_table.indices.*.shards.*.unassigned_info.reason,"
    "routing_table.indices.*.shards.*.unassigned_info.at";
/// Index names have no capitals, so this pattern selects none.
inline constexpr std::string_view kVotesPath =
    "/_cluster/state/nodes,metadata/NONE*?master_timeout=2s&filter_path=nodes.*.name,nodes.*.ephemeral_id,"
    "metadata.cluster_coordination.last_committed_config,metadata.cluster_coordination.voting_config_exclusions";
inline constexpr std::string_view kIndexSettingsPath =
    "/_all/_settings/index.number_of_*,index.auto_expand_replicas,index.version.created,index.recovery.*,"
    "index.routing.allocation.*,index.refresh_interval,index.creation_date,index.translog.durability,"
    "index.blocks.write,index.blocks.read_only,index.blocks.read_only_allow_delete,"
    "index.hidden,index.lifecycle.name?expand_wildcards=all";
inline constexpr std::string_view kAllAliasesPath = "/_alias?expand_wildcards=all";
inline constexpr std::string_view kRepositoriesPath = "/_snapshot?master_timeout=2s";
inline constexpr std::string_view kDataStreamsPath =
    "/_data_stream?filter_path=data_streams.name,data_streams.indices.index_name,data_streams.lifecycle.enabled";
inline constexpr std::array kStateParts{kRoutingPath, kVotesPath, kIndexSettingsPath, kAllAliasesPath,
                                        kRepositoriesPath};

class StateParts {
 public:
  /// Needs the results of all kStateParts. Fails if one has no answer; a part that is refused is only missing.
  static Result<StateParts> join(const AnswerTo& answer_to);

  /// What to GET next, or nothing when the state is complete. As the last resort that is kStatePath.
  [[nodiscard]] std::optional<std::string> path_of_missing() const;
  Result<void> add_missing(const Result<RequestAnswer>& answer);

  [[nodiscard]] const boost::json::object& state() const { return state_; }

 private:
  void add_indices(const boost::json::object& settings, const boost::json::object& aliases);
  void add_named_indices(const boost::json::object& answer);
  void add_data_streams(const boost::json::object& answer);
  boost::json::object& metadata(std::string_view member);

  boost::json::object state_;
  bool needs_whole_ = false;
  std::vector<std::string> missing_;  // indices that the settings lack: new ones, and some of the engine's own
  std::vector<std::string> backing_;  // indices whose data stream is not known yet
  bool asks_for_hidden_ = false;      // data streams; OpenSearch has none, and refuses the parameter
};

}  // namespace esaas::es
