#pragma once
// Inspection: one look at a cluster's nodes, indices and settings, reduced to what the checks need. Pure.

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::advice {

using Texts = std::map<std::string, std::string, std::less<>>;

// A bit for each of inspection_paths, in their order. They are stored.
inline constexpr std::uint32_t kNodes = 1;
inline constexpr std::uint32_t kIndices = 2;
inline constexpr std::uint32_t kMappings = 4;
inline constexpr std::uint32_t kShards = 8;
inline constexpr std::uint32_t kStats = 16;
inline constexpr std::uint32_t kSettings = 32;
inline constexpr std::uint32_t kTasks = 64;

/// Numbers are whole, and 0 where the engine has none. Counters run since the node started.
struct NodeFacts {
  std::string name;
  Texts attributes = {};  ///< as allocation filters see them, with _name, _id, _ip and _host
  double uptime_ms = 0, cpu_ms = 0, old_gc_ms = 0;
  double disk_bytes = 0, disk_free_bytes = 0, store_bytes = 0, translog_bytes = 0;
  double heap_bytes = 0, fielddata_bytes = 0, segment_bytes = 0, breaker_trips = 0;
  double files = 0, files_max = 0, scrolls = 0, shards = 0;
  double queries = 0, writes = 0, searches_rejected = 0, writes_rejected = 0;
};

/// Counters are sums over all copies, and fall when a copy moves.
struct IndexFacts {
  std::string name;
  Texts settings = {};  ///< those that checks read, without "index."
  Texts traits = {};    ///< what was noticed, with an example: {"fielddata", "title"}, {"closed", ""}
  double shards = 0, replicas = 0, created_ms = 0, created_version = 0;
  double fields = 0, nested = 0, depth = 0, types = 0;
  double primary_bytes = 0, shard_bytes_max = 0, shard_documents_max = 0;
  double primaries_unassigned = 0, replicas_unassigned = 0, unassigned_ms = 0;
  double documents = 0, deleted = 0, segments = 0;
  double queries = 0, query_ms = 0, fetches = 0, fetch_ms = 0;
  double writes = 0, write_ms = 0, throttle_ms = 0, refresh_ms = 0;
};

struct Inspection {
  Time at;
  std::uint32_t parts = 0;               ///< that were answered
  std::vector<NodeFacts> nodes = {};     ///< sorted by name
  std::vector<IndexFacts> indices = {};  ///< sorted by name
  Texts persistent = {};                 ///< a value that no check reads is left empty: it may be a secret
  Texts transient = {};
  double pending_tasks = 0, pending_ms = 0;
};

/// What to GET.
std::vector<std::string> inspection_paths(std::string_view version);
/// One body for each path. One that is empty, unreadable or an error counts as not answered. kUnavailable: all do.
/// If the mappings were read in parts, their summaries follow.
Result<Inspection> read_inspection(Time at, std::span<const std::string> answers);

/// The mappings of a wide cluster do not fit into one answer. These are positions in inspection_paths.
inline constexpr std::size_t kIndicesAnswer = 1;
inline constexpr std::size_t kMappingsAnswer = 2;
std::vector<std::string> index_names_in(std::string_view indices_answer);
/// `indices` has escaped names with commas; empty: all.
std::string mappings_path(const std::string& indices);
/// What an inspection needs of an answer to mappings_path. Empty if it is unreadable.
std::string summarise_mappings(std::string_view answer);

std::string encode(const Inspection& inspection);
/// kDataLoss, or kUnsupportedVersion for what a newer program wrote.
Result<Inspection> decode_inspection(Time at, std::string_view bytes);

}  // namespace esaas::advice
