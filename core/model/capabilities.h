#pragma once
// What engines can do, a row for each difference: first the versions of Elasticsearch, then those of OpenSearch.
// Code asks `can::kUnsetSettings.contains(version)`. How nodes are started is in the launch dialects.

#include "core/model/engine.h"

namespace esaas::can {

using model::before;
using model::Engines;
using model::kAllVersions;
using model::since;

// ---- Settings ----
/// A null removes a cluster setting. Otherwise some value has to stay in its place.
inline constexpr Engines kUnsetSettings{since({5}), kAllVersions};
/// A change of one exclusion filter drops the others unless the request repeats them.
inline constexpr Engines kForgetFilters{since({6}), kAllVersions};
inline constexpr Engines kLimitShardsPerNode{since({7}), kAllVersions};
inline constexpr Engines kSyncedFlush{before({8})};
/// The times of TCP keepalive can be set for HTTP connections. Java 8 ignores them.
inline constexpr Engines kTuneKeepAlive{since({7, 4}), kAllVersions};

// ---- Memory of a node with all bundled modules (node_memory.h) ----
inline constexpr Engines kNeedOneGib{since({7}), kAllVersions};
inline constexpr Engines kNeedTwoGib{since({8}), kAllVersions};
/// The parent circuit breaker reads the heap's real usage, garbage included.
inline constexpr Engines kBreakOnRealMemory{since({7}), kAllVersions};

// ---- Masters ----
/// The role is called cluster_manager.
inline constexpr Engines kClusterManager{{}, since({2})};
/// The cluster keeps a voting configuration, and minimum_master_nodes means nothing.
inline constexpr Engines kKeepVotes{since({7}), kAllVersions};
/// Voting exclusions are given in the query, by name or by id.
inline constexpr Engines kExcludeVotersById{since({7, 8}), kAllVersions};
/// A copy that was away catches up by replaying writes, and not by copying files.
inline constexpr Engines kRecoverByReplay{since({6}), kAllVersions};
/// A node answers cluster state and settings from its own copy, which may lag behind the master's.
inline constexpr Engines kAnswerLocally{since({9})};

// ---- Nodes ----
/// It does not know which copies of a shard are in sync, and makes the first that it finds the primary.
inline constexpr Engines kPromoteStaleCopies{before({5})};
/// It does so at least at the first start of shards that such an engine has written.
inline constexpr Engines kPromoteByVersion{before({6})};
/// A primary that shuts down acknowledges writes which its replicas lack, and tells no master (elasticsearch#39584).
inline constexpr Engines kLoseWritesInShutdown{before({6, 7})};
/// Its start script looks for the option -d in the text of all arguments, and so inside values too.
inline constexpr Engines kFindDaemonOptionInValues{before({7})};
/// A write to an index with two or more replicas waits for a majority of the copies.
inline constexpr Engines kWriteToMajority{before({5})};
/// If the first start of a new shard fails, it waits for ever for a copy that never existed.
inline constexpr Engines kAbandonNewShards{before({5})};
/// It moves shards off an excluded node only when it would also rebalance (elasticsearch#17698).
inline constexpr Engines kMoveOnlyToRebalance{before({2, 4})};
/// It needs no security manager, which Java 24 has dropped.
inline constexpr Engines kRunWithoutSecurityManager{since({8, 18}), since({3})};
/// The keystore takes any value as a file, and nodes can reload it.
inline constexpr Engines kReloadKeystore{since({6, 8}), kAllVersions};
/// It has no keystore, and its plugins for buckets read their keys from its configuration file.
inline constexpr Engines kKeysInSettings{before({5})};
/// The plugins for buckets are modules of every build.
inline constexpr Engines kBucketModules{since({8})};
/// With a module that not every build has.
inline constexpr Engines kReloadAnalyzers{since({7, 3}), kAllVersions};
inline constexpr Engines kRunAsRoot{before({5})};
/// Tiers are roles of nodes, and indices prefer them. Otherwise they are the attribute `tier`, which indices require.
inline constexpr Engines kTierRoles{since({8})};
/// TLS, users and roles, if the catalogue's build includes them.
inline constexpr Engines kSecurity{since({6, 8}), since({2})};
/// Before that, builds without it are common, so the catalogue has to say that one has it.
inline constexpr Engines kSecurityByDefault{since({8}), since({2})};
/// It needs a paid licence for security.
inline constexpr Engines kPaidSecurity{{{7}, {7, 1}}};
/// Security comes as a plugin with an API of its own.
inline constexpr Engines kSecurityPlugin{{}, kAllVersions};
/// Its Python client calls the option `basic_auth`, not `http_auth`.
inline constexpr Engines kPythonBasicAuth{since({8})};
/// Its Python client verifies certificates without being told to.
inline constexpr Engines kPythonVerifies{since({5}), kAllVersions};
/// Java programs commonly use the transport port.
inline constexpr Engines kTransportClients{before({7})};
/// It reads the cluster state of a build with X-Pack.
inline constexpr Engines kFollowXPack{kAllVersions};
/// Its Log4j has neither a property nor a pattern that turns lookups off.
inline constexpr Engines kAlwaysLookUpInLogs{{{5}, {5, 1}}};
/// It mistakes the data folder of a cluster named "nodes" for that of an older version.
inline constexpr Engines kRefuseClusterNamedNodes{{{6}, {7}}};

// ---- Documents ----
/// Mappings and documents are addressed by a type.
inline constexpr Engines kMappingTypes{before({7})};
/// An index has one type, whose name requests may give or leave out (include_type_name).
inline constexpr Engines kOptionalTypes{{.from = {7}, .until = {8}}, before({2})};
inline constexpr Engines kSeveralTypes{before({6})};
/// A type may be named _doc.
inline constexpr Engines kTypeNamedDoc{since({6, 2}), kAllVersions};
/// Fields are text or keyword instead of string.
inline constexpr Engines kTextAndKeyword{since({5}), kAllVersions};
inline constexpr Engines kAllField{before({6})};
inline constexpr Engines kBoostInMappings{before({8}), kAllVersions};
/// A search can return the sequence numbers of its hits.
inline constexpr Engines kSequenceNumbers{since({6, 7}), kAllVersions};
/// The parameter is named stored_fields instead of fields.
inline constexpr Engines kStoredFields{since({5}), kAllVersions};
/// The parts of a search preference are joined by "|" instead of ";".
inline constexpr Engines kBarInPreference{since({5}), kAllVersions};
/// New indices have more routing shards than shards, which puts documents on other shards.
inline constexpr Engines kSplitByDefault{since({7}), kAllVersions};
/// PUT INDEX/_block/write, which waits for writes in flight.
inline constexpr Engines kAddIndexBlock{since({7, 9}), kAllVersions};
/// A close waits for writes in flight. Before, one could be acknowledged that only a primary has, and be lost when the
/// index opens from a replica.
inline constexpr Engines kCloseAfterWrites{since({6, 7}), kAllVersions};
inline constexpr Engines kMoveClosedIndices{since({7, 2}), kAllVersions};
inline constexpr Engines kHiddenIndices{since({7, 7}), kAllVersions};
inline constexpr Engines kWriteAliases{since({6, 4}), kAllVersions};
inline constexpr Engines kPipelines{since({5}), kAllVersions};
inline constexpr Engines kDefaultPipeline{since({6, 5}), kAllVersions};
/// A template has a list index_patterns instead of one pattern.
inline constexpr Engines kTemplatePatterns{since({6}), kAllVersions};
inline constexpr Engines kComposableTemplates{since({7, 8}), kAllVersions};
/// A new legacy template is refused if a composable one, such as a catch-all, matches its pattern.
inline constexpr Engines kRefuseLegacyTemplates{.elasticsearch = since({8})};
inline constexpr Engines kDataStreams{since({7, 9}), kAllVersions};
/// The copier can read it.
inline constexpr Engines kCopiedFrom{{.from = {2, 3}, .until = {10}}, before({4})};
/// A data stream's time field may have another name than @timestamp.
inline constexpr Engines kNamedTimestamp{.opensearch = kAllVersions};
/// node.store.allow_mmap turns off memory mapping, and with it the bootstrap check of vm.max_map_count.
inline constexpr Engines kDoWithoutMmap{.elasticsearch = since({6, 7}), .opensearch = kAllVersions};
/// The S3 client reads the token of a service account only through a link in the configuration folder.
inline constexpr Engines kLinkedWebIdentity{.elasticsearch = since({8})};
/// The default build has a template that makes a data stream of each name like logs-*-*.
inline constexpr Engines kLogsTemplate{.elasticsearch = since({7, 9})};
/// A data stream whose name matches logs-*-* stores no _source, unless its template sets index.mode.
inline constexpr Engines kLogsModeByDefault{.elasticsearch = since({9})};
/// POST /_migration/system_features reindexes the engine's own indices.
inline constexpr Engines kMigrateSystemIndices{since({7, 16})};
/// A restore of the global state includes all feature states, the users too, unless it names them.
inline constexpr Engines kFeatureStates{since({7, 12})};
inline constexpr Engines kRollover{since({5}), kAllVersions};
/// A date histogram has a fixed_interval instead of an interval.
inline constexpr Engines kFixedInterval{since({7, 2}), kAllVersions};
/// Date formats are patterns of java.time. Before, they are Joda's, in which Y is the year and not the week-based one.
inline constexpr Engines kJavaDateFormats{since({7}), kAllVersions};
/// Stored scripts are in the cluster state under their id alone.
inline constexpr Engines kStoredScripts{since({6}), kAllVersions};
/// index.mapping.total_fields.limit and index.mapping.depth.limit.
inline constexpr Engines kMappingLimits{since({5}), kAllVersions};
/// index.max_ngram_diff, index.max_terms_count and similar settings.
inline constexpr Engines kSearchLimits{since({6, 4}), kAllVersions};

// ---- Kibana; the second column is OpenSearch Dashboards ----
/// It is given a list of nodes, and no longer takes elasticsearch.url from 7 on.
inline constexpr Engines kKibanaHosts{since({6, 6}), kAllVersions};
inline constexpr Engines kKibanaRewritesBasePath{since({6, 3}), kAllVersions};
inline constexpr Engines kKibanaQuietLogging{before({8}), kAllVersions};

}  // namespace esaas::can
