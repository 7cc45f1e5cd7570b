#pragma once
// Data streams on the target. Each backing index of the source gets one of its own there, so that retention goes on
// working. The engine chooses its name, so the two are paired by the copy's checkpoint.

#include <string>

#include "reconcilers/runtime/copy/definitions.h"

namespace esaas::copy {

/// Of the backing indices that have a copy in `target`.
Result<Pairs> find_pairs(const Place& receipts, const Inventory& source, const Inventory& target);

/// Gives the stream a new write index that is defined like `source`. The stream is created if need be.
Result<Index> add_backing_index(const Definitions& definitions, const Index& source, const Stream& stream);
Result<void> roll_over(const Side& side, const std::string& stream);
/// Removes the templates by which backing indices were defined. One stays for each stream that no other template
/// matches, with a note.
Result<Notes> release_templates(const Side& side);

/// Where documents of this index are written.
Result<Place> place_of(const Side& side, const Index& index, std::string type);
/// What to send DELETE to. A write index is rolled over first, and a stream goes with its last index.
Result<std::string> path_that_deletes(const Side& side, const Index& index);

}  // namespace esaas::copy
