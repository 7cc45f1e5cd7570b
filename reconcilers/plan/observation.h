#pragma once
// Elasticsearch's answer at a moment, as plain values. Never logged as such; what changed against the state becomes
// events (observe.h). Thread-compatible values.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.h"
#include "core/model/model.pb.h"
#include "core/model/shard_copy.h"

namespace esaas::reconcile {

using model::ShardCopy;
using model::ShardState;

/// One index, as the cluster's state has it.
struct IndexInfo {
  std::string name;
  bool open = true;
  std::uint32_t shards = 0;
  std::uint32_t replicas = 0;
  std::string auto_expand_replicas;   ///< "0-1", say; empty or "false": `replicas` is what counts
  std::uint32_t created_version = 0;  ///< Elasticsearch's own id of the version that made it: 2030399 is 2.3.3
  /// Its index.recovery.initial_shards; empty: it has none of its own. What an answer to a request may have changed
  /// since is known as of the cluster's settings (requests.h, sees_all_answers).
  std::string initial_shards = {};
  std::uint32_t shards_per_node_max = 0;  ///< its total_shards_per_node; 0: none of its own
  /// Its own allocation filters ("exclude._name=data-0"), sorted by key.
  std::vector<std::string> filters = {};
  std::vector<std::string> aliases = {};  ///< its other names: aliases, and the data stream that it is behind
  std::string refresh_interval = {};      ///< empty: the default
  std::int64_t created_at_us = 0;         ///< by the clock of the master that made it; 0: not known
  std::int64_t origin_at_us = 0;          ///< of a copy: when its original was created; else 0
  std::string translog_durability = {};   ///< empty: as the nodes' settings say
  bool blocks_writes = false;             ///< index.blocks.write
  std::string data_stream = {};           ///< that it is behind
  bool is_newest_in_stream = false;       ///< and so takes its writes
  bool has_engines_lifecycle = false;     ///< by its settings or its data stream's; ISM may manage others too
  bool is_read_only = false;              ///< index.blocks.read_only, or the block of a full disk
  bool awaits_commit = false;             ///< `blocks_writes` is the block of before7/first_commit.h
};

/// One member, as it tells of itself. Only when it was asked for (Questions).
struct NodeInfo {
  std::string name;
  std::string version;
  std::vector<std::string> plugins;  ///< names, sorted
  std::map<std::string, std::string, std::less<>> attributes;
  std::int64_t disk_total_mib = 0;
  std::int64_t disk_available_mib = 0;
  bool is_master = false;  ///< eligible
  bool holds_data = false;
  std::string tier = {};     ///< "hot", "warm" or "cold" if its roles name one and not all data
  std::string address = {};  ///< that it publishes for HTTP; empty: it has none
  std::uint32_t http_port = 0;
  std::string transport_address = {};
  std::uint32_t transport_port = 0;
};

/// What one member keeps of open indices. Only when it was asked for (Questions).
struct NodeStore {
  std::string node;
  /// Bytes of all copies that it holds, by index, also of those that are on their way to it.
  std::map<std::string, std::uint64_t, std::less<>> indices;
};

/// What the lifecycle needs to know of an open index. Figures are of its primary shards. Only when it was asked for.
struct IndexUse {
  std::uint64_t bytes = 0;
  std::uint64_t documents = 0;
  std::uint64_t segments = 0;
  std::uint64_t writes = 0;  ///< counts from 0 again when a shard restarts or moves
  bool is_merging = false;
  bool is_managed = false;                      ///< by OpenSearch's index state management
  std::vector<std::string> write_aliases = {};  ///< that have it as is_write_index
  /// When a poll last found it new, or written to. The epoch: none has since the controller started.
  Time changed_at = {};
};

struct ShardName {
  std::string index;
  std::uint32_t shard = 0;

  friend auto operator<=>(const ShardName&, const ShardName&) = default;
};

/// A shard copy that is being recovered, relocated or restored.
struct Recovery {
  ShardName shard;
  std::string node;  ///< that receives it
  std::string stage;
  std::uint64_t total_bytes = 0;  ///< 0 until the files are listed
  std::uint64_t done_bytes = 0;
  std::uint64_t operations = 0;  ///< replayed from the translog
};

struct RestoredShard {
  std::string index;
  std::string snapshot;  ///< REPOSITORY/SNAPSHOT
  std::int64_t began_at_us = 0;
};

/// The sum over all running snapshots. Shards that wait for their turn have no bytes yet.
struct SnapshotProgress {
  std::uint64_t total_bytes = 0;
  std::uint64_t done_bytes = 0;
  std::uint64_t shards = 0;
  std::uint64_t shards_waiting = 0;
  std::uint64_t shards_done = 0;
};

struct ShardMove {
  ShardName shard;
  std::string from;
  std::string to;

  friend bool operator==(const ShardMove&, const ShardMove&) = default;
};

/// One snapshot. Only when it was asked for.
struct SnapshotInfo {
  std::string repository;
  std::string name;
  std::string state;   ///< IN_PROGRESS, SUCCESS, PARTIAL, FAILED, INCOMPATIBLE; MISSING when there is none of that name
  std::string reason;  ///< why it failed, in Elasticsearch's words
  std::int64_t started_at_us = 0;
  std::int64_t ended_at_us = 0;  ///< 0 while it is taken
  std::uint32_t shards = 0;      ///< that it is of
  std::uint32_t failed = 0;      ///< of them
  /// Only when it was asked for by its name: a repository's list would repeat them for each snapshot.
  std::vector<std::string> indices = {};
};

/// Where a node listens for HTTP.
struct NodeAddress {
  std::string name;
  std::string host;
  std::uint32_t port = 0;

  friend bool operator==(const NodeAddress&, const NodeAddress&) = default;
};

/// What is asked besides, because somebody waits for it.
struct Questions {
  bool nodes = false;    ///< versions, plugins, attributes, disks
  bool explain = false;  ///< why a shard is not assigned, from 5.x on
  bool stores = false;   ///< how many bytes each member keeps
  bool files = false;    ///< of which shards without a primary no member has files
  /// Repository and snapshot; an empty snapshot: all of the repository.
  std::vector<std::pair<std::string, std::string>> snapshots;
  std::string uses_in = {};                   ///< the engine's version, to ask for each IndexUse; empty: not asked
  std::vector<std::string> definitions = {};  ///< paths of templates, pipelines and aliases
  std::vector<NodeAddress> logins = {};       ///< each of these is asked whether it has loaded its users
  bool recoveries = false;                    ///< their progress, and the sizes of shards
  bool snapshot_progress = false;
  bool restores = false;                         ///< which shards came from a snapshot
  std::optional<ShardMove> move = {};            ///< whether the engine would allow it; only with `recoveries`
  std::vector<NodeAddress> former_masters = {};  ///< each is asked whether it runs: it need not be a member

  friend bool operator==(const Questions&, const Questions&) = default;
};

/// One answer of a cluster. Kept in memory only, the newest per cluster.
struct Observation {
  /// When the question was sent: nothing in the answer is older than this, so a decision that needs
  /// to see what came after a moment may compare with it. (The moment of the answer would not do:
  /// an answer can be on its way for long.)
  Time observed_at;
  model::Health health;        ///< UNKNOWN when it did not answer; then all below is empty
  bool has_no_master = false;  ///< it did not answer because its nodes, which do, have elected none
  /// It did not answer because its master has not read the cluster state from disk yet: the nodes that have joined it.
  std::optional<std::vector<std::string>> unrecovered_members;
  std::string master;  ///< name of the elected master
  std::vector<std::string> nodes;
  /// Elasticsearch's own id of each member's present start, by name: another one after each.
  std::map<std::string, std::string, std::less<>> starts;
  std::vector<ShardCopy> shards;
  /// Their shards stay on disk where they are: 2.x to 6.x show no copy of them and do not move
  /// them.
  std::vector<std::string> closed_indices;
  /// What `cluster.routing.allocation.exclude._name` is in truth, sorted; nothing when it was not
  /// asked.
  std::optional<std::vector<std::string>> excluded_nodes;
  /// The dynamic `discovery.zen.minimum_master_nodes`; 0 when none is set, nothing when it was not
  /// asked.
  std::optional<std::uint32_t> minimum_master_nodes;
  /// Transient `cluster.routing.allocation.enable`, empty when it is not set; nothing when it was not asked.
  std::optional<std::string> allocation_enable;
  std::vector<IndexInfo> indices;  ///< sorted by name
  /// The cluster's settings, flat, sorted by key; nothing when they were not asked.
  std::optional<std::vector<model::Setting>> persistent_settings;
  std::optional<std::vector<model::Setting>> transient_settings;
  /// 7.x: the masters whose votes count, and those kept from voting: names, or ids (voter_id.h). Nothing before 7.
  std::optional<std::vector<std::string>> voting_configuration;
  std::optional<std::vector<std::string>> voting_exclusions;
  std::vector<std::string> repositories;            ///< registered snapshot repositories, sorted
  std::vector<model::Repository> repository_infos;  ///< the same, with what they write to
  Questions asked;                                  ///< what below was asked for
  std::vector<NodeInfo> node_infos;                 ///< sorted by name
  std::vector<NodeStore> stores;                    ///< sorted by name
  std::vector<SnapshotInfo> snapshots;
  std::vector<ShardName> shards_without_files = {};  ///< sorted; each of `nodes` has looked for them
  std::string allocation_explanation;                ///< one sentence; empty when all is assigned, or it was not asked
  /// Which limit the answer exceeded, as "more than 1000 repositories". No part of it is used: the health is UNKNOWN.
  std::string excess = {};
  std::map<std::string, IndexUse, std::less<>> uses = {};  ///< by index
  Time engine_time = {};                                   ///< by the clock of the node that told the uses
  std::string why_no_uses = {};                            ///< they were asked for in vain
  /// The engine's answers by path; empty for what it does not have.
  std::map<std::string, std::string, std::less<>> definitions = {};
  /// The members among Questions::logins that did not say yes.
  std::vector<std::string> without_logins = {};
  std::vector<std::string> answering_masters = {};        ///< among Questions::former_masters
  std::vector<std::string> unreadable_repositories = {};  ///< the engine answered their listing with an error
  std::vector<Recovery> recoveries = {};
  std::map<ShardName, std::uint64_t> shard_bytes = {};
  SnapshotProgress snapshot_progress = {};
  std::vector<RestoredShard> restores = {};
  std::string move_refusal = {};  ///< a sentence about Questions::move

  // The cluster state that members and shards are from.
  std::string cluster_uuid = {};  ///< empty where the engine sends it only with the mappings, as 2.x does
  std::string state_uuid = {};
  std::int64_t state_version = 0;

  // How the cluster answers.
  std::string why_unknown = {};
  bool timed_out = false;             ///< unknown, although a node accepted the request
  bool has_open_questions = false;    ///< their answers will come with a later observation
  Duration slow_questions_took = {};  ///< how far such answers have moved `observed_at` back
  Duration answer_time = {};          ///< how long its polls usually take; one late answer does not raise it
};

}  // namespace esaas::reconcile
