#pragma once
// Makes the documents of one index on the target equal to those on the source.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// What earlier passes have copied of an index. Losing it costs time, never correctness.
struct Progress {
  struct Entry {
    std::uint64_t fingerprint = 0;
    std::int64_t sequence = -1;
    std::uint64_t seen_in_round = 0;
  };
  struct Shard {
    std::optional<Activity> copied;
    std::unordered_map<std::string, Entry> entries;  ///< by Document::key
  };
  std::map<std::string, Shard> shards;
  std::uint64_t round = 0;
  std::uint64_t documents = 0;
  std::size_t bytes = 0;    ///< of the entries, estimated
  bool too_large = false;   ///< no entries are kept
  bool is_checked = false;  ///< the target has been compared as a whole

  [[nodiscard]] bool covers(const Side& side, const IndexActivity& activity) const;
};

struct Mirror {
  Place source;
  Place target;
  Place receipts;
  std::int64_t page;
  std::size_t bytes_max;  ///< for the entries
  /// Called between taking a snapshot and writing from it, since its documents may have new fields.
  std::function<Result<void>()> update_mappings;
  /// Takes documents of the target that have no receipt, before they are overwritten or deleted.
  std::function<Result<void>(const Documents&)> keep_direct_writes;
};

/// `activity` must have been read before the call.
Result<void> mirror_documents(const Mirror& mirror, const IndexActivity& activity, Progress& progress, Pass& pass);

}  // namespace esaas::copy
