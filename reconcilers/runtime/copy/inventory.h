#pragma once
// What a cluster holds: the definitions of its indices and the activity of their shards.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reconcilers/engines/copy/index_names.h"
#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {

struct Index {
  std::string name;
  std::string uuid;
  Json settings;  ///< flat
  Json mappings;  ///< by type
  Json aliases;
  std::string data_stream;
  std::string type_name = {};  ///< of its only type, unless that is _doc

  /// Empty unless it has exactly one type.
  [[nodiscard]] std::string sole_type() const;
  /// Of the engine, its plugins or the copier.
  [[nodiscard]] bool is_system() const { return is_system_name(data_stream.empty() ? name : data_stream); }
};

struct Stream {
  struct Member {
    std::string name;
    std::string uuid;
  };
  std::vector<Member> indices;  ///< its backing indices; the last one takes new documents
  Json options;                 ///< as the cluster state has them
  Json aliases = {};

  [[nodiscard]] bool has(std::string_view uuid) const;
};
using Streams = std::map<std::string, Stream>;

struct Inventory {
  std::string state;  ///< the id of the cluster state
  std::map<std::string, Index> indices;
  Streams streams;
  std::set<std::string> closed;            ///< and those of `sealed`, for neither can be read; no system indices
  std::set<std::string> sealed;            ///< with index.blocks.metadata, which fails every request that names them
  std::set<std::string> closed_unblocked;  ///< closed, and without index.blocks.write
  std::size_t bytes_per_index = 0;         ///< of their definitions

  /// "/INDICES" for all that can be read; empty if that is all.
  [[nodiscard]] std::string readable() const;
};

/// Costs one small request while the cluster state stays the same.
Result<void> update_inventory(const Side& side, Inventory& inventory);
Result<Index> read_index(const Side& side, const std::string& name);
/// Without its aliases. Nothing only if the cluster answers that it has no such stream.
Result<std::optional<Stream>> read_stream(const Side& side, const std::string& name);

/// Of a primary shard. If two readings are equal, no write was acknowledged between them.
struct Activity {
  std::string node;
  std::string history;  ///< changes when the counters may have started again
  std::int64_t operations = 0;
  std::int64_t deletes = 0;
  std::int64_t checkpoint = -1;  ///< sequence numbers up to this one are on all copies for good

  friend bool operator==(const Activity&, const Activity&) = default;
};

struct IndexActivity {
  std::map<std::string, Activity> shards;
  std::uint64_t bytes = 0;     ///< of the primaries on disk
  std::int64_t documents = 0;  ///< nested ones too
  std::int64_t bytes_per_document = 0;
  std::int64_t in_flight = 0;

  [[nodiscard]] std::int64_t operations() const;
  [[nodiscard]] bool has_all_primaries(const Index& index) const;
};
using Activities = std::map<std::string, IndexActivity>;

/// `path` is "/INDICES", or empty for all. Shards that do not answer are missing.
Result<Activities> read_activity(const Side& side, const std::string& path);
/// Of all indices that can be read.
Result<Activities> read_activity(const Side& side, const Inventory& inventory);

}  // namespace esaas::copy
