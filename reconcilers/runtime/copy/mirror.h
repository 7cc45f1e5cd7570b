#pragma once
// Makes the documents of one index on the target equal to those on the source.

#include <functional>

#include "reconcilers/runtime/copy/progress.h"

namespace esaas::copy {

/// Its functions are called one at a time, on any thread.
struct Mirror {
  Place source;
  Place target;
  Place receipts;
  std::int64_t page;
  std::size_t bytes_max;  ///< for the entries
  std::size_t shards_at_once;
  Meter* meter;  ///< may be null
  /// Called between taking a snapshot and writing from it, since its documents may have new fields.
  std::function<Result<void>()> update_mappings;
  /// Takes documents of the target that have no receipt, before they are overwritten or deleted.
  std::function<Result<void>(const Documents&)> keep_direct_writes;
  /// Writes down how far a first copy is. Without shards: that the next one has to compare everything.
  std::function<Result<void>(const CopiedShards&)> note_filling;
};

/// `activity` must have been read before the call.
Result<void> mirror_documents(const Mirror& mirror, const IndexActivity& activity, Progress& progress, Pass& pass);

}  // namespace esaas::copy
