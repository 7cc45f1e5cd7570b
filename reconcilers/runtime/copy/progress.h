#pragma once
// What earlier passes have copied of an index. Losing it costs time, never correctness.

#include <map>
#include <optional>
#include <string>
#include <unordered_map>

#include "reconcilers/runtime/copy/receipts.h"

namespace esaas::copy {

struct Progress {
  /// Only where the source has no sequence numbers.
  struct Entry {
    std::uint64_t fingerprint = 0;
    std::uint64_t seen_in_round = 0;
  };
  struct Shard {
    std::optional<Copied> copied;
    std::unordered_map<std::string, Entry> entries;  ///< by Document::key; of all its documents, or of none
    std::size_t bytes = 0;                           ///< of the entries, estimated
    bool has_entries = false;
    bool is_too_large = false;  ///< for entries
    bool is_recalled = false;   ///< `copied` comes from the checkpoint, so its counters may have started again since

    [[nodiscard]] bool covers(const Side& side, const Activity& now) const;
  };
  std::map<std::string, Shard> shards;
  std::uint64_t round = 0;
  std::uint64_t documents = 0;
  bool is_checked = false;                ///< the target has been compared as a whole
  bool is_filling = false;                ///< it was empty, and its first copy has not ended
  std::optional<bool> routes_alike = {};  ///< a document has the same shard number on both sides; absent: not asked yet

  [[nodiscard]] bool covers(const Side& side, const IndexActivity& activity) const;
  [[nodiscard]] std::size_t bytes() const;
};

/// What the checkpoint tells of the copy. Nothing, if the target has changed in a way that it does not know.
Progress recall(const Checkpoint& checkpoint, const Side& target, const IndexActivity& on_target);

}  // namespace esaas::copy
