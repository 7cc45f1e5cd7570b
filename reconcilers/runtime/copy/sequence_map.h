#pragma once
// SequenceMap: which document of a source's shard had which sequence number. It is stored on the follower, beside the
// receipts, in one document for each range of 128 numbers.
//
// A delete leaves nothing to search for. But below the global checkpoint a range can only lose documents, and the map
// has all that are left. So a range whose count is the same in the shard and in the map has lost none.

#include <map>
#include <span>
#include <string>
#include <vector>

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

inline constexpr char kRangeStart[] = "copy_range_start";
inline constexpr char kRangeCount[] = "copy_range_count";
/// The rule of the error when the map contradicts the shard. The index then has to be compared in full.
inline constexpr char kMapFitsShard[] = "map_fits_shard";

/// A `checkpoint` is a global checkpoint up to which all documents have been added. Ranges go by their first number.
class SequenceMap {
 public:
  /// `source` prefers the shard's primary. `index` is the name on the follower.
  SequenceMap(Place source, Place receipts, std::string index, const std::string& shard);

  /// Call it before the documents are written, so that the follower has none that the map lacks.
  Result<void> add(const Documents& documents);
  Result<void> clear();
  /// The ranges that may have lost a document, by a delete or an update.
  [[nodiscard]] Result<std::vector<std::int64_t>> changed_ranges(std::int64_t checkpoint) const;
  /// Calls `erase` with the documents of these ranges that the source no longer has, and then updates the map.
  Result<void> prune(std::span<const std::int64_t> ranges, std::int64_t checkpoint,
                     const std::function<Result<void>(const Documents&)>& erase);

  [[nodiscard]] bool has_written() const { return has_written_; }

 private:
  using Keys = std::map<std::int64_t, std::string>;  // by sequence number
  using Ranges = std::map<std::int64_t, Keys>;
  using Counts = std::map<std::int64_t, std::int64_t>;
  struct Spans;

  [[nodiscard]] Object stored(Object condition) const;
  [[nodiscard]] Result<Ranges> read(std::span<const std::int64_t> starts) const;
  Result<void> write(const Ranges& ranges);
  Result<void> remove(const Documents& documents);
  [[nodiscard]] Result<Counts> count_in_map(const Spans& spans, std::int64_t width) const;
  [[nodiscard]] Result<Counts> count_in_shard(const Spans& spans, std::int64_t width) const;
  Result<void> narrow(const Spans& spans, std::int64_t width, const Counts& in_map,
                      std::vector<std::int64_t>& found) const;
  [[nodiscard]] Result<Documents> vanished(std::span<const std::int64_t> starts, std::int64_t checkpoint) const;
  [[nodiscard]] std::unexpected<Error> contradiction() const;

  Place source_;
  Place receipts_;
  std::string index_;
  std::string name_;  // the search term of its documents, and the prefix of their ids
  bool has_written_ = false;
};

}  // namespace esaas::copy
