#pragma once
// Indices of the target that the source lacks, or that stand in the way of one of the source's. Only a copy is deleted.
// Any other may be the last of its data, and is kept (decision 0045), or saved as lost writes if a data stream would
// show it.

#include <string>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/copier.h"
#include "reconcilers/runtime/copy/inventory.h"
#include "reconcilers/runtime/copy/receipts.h"

namespace esaas::copy {

struct Leftovers {
  const Side& source;
  Place receipts;  ///< in the target
  const Terms& terms;
  Pass& pass;
  Notes& notes;

  [[nodiscard]] bool is_kept(const Index& index) const;
  /// Refuses to copy into it.
  Result<void> check_not_kept(const Index& index) const;
  /// Deletes the kept indices that are purged. True if there was one.
  Result<bool> purge(const Inventory& target) const;
  /// Of an index that the source did not list.
  Result<void> drop_or_keep(const std::string& name) const;
  /// The source has another index of this name. Fails when this one is kept.
  Result<void> make_way(const Index& index, const Checkpoint& checkpoint) const;
  /// Saves documents that a client wrote to the index as lost writes.
  Result<void> keep_direct_writes(const Index& index, const Documents& direct) const;

 private:
  Result<void> drop(const Index& index, const std::string& why) const;
  Result<void> drop_or_keep_backing(const Index& index) const;
  Result<void> save_and_drop(const Index& index, const Checkpoint& checkpoint, bool is_write_index) const;
  Result<std::uint64_t> count(const Index& index) const;
  void keep(const Index& index, const std::string& why) const;
};

}  // namespace esaas::copy
