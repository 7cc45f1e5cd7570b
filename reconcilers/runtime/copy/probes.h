#pragma once
// Generated queries on each field of an index, so that a changed meaning shows although no client's query was recorded.
// They are confined to a sample of documents that are equal on both sides, so they are exact while clients write, and
// their cost does not grow with the index.

#include <optional>

#include "reconcilers/engines/copy/translation.h"
#include "reconcilers/runtime/copy/inventory.h"

namespace esaas::copy {

/// A sentence for each field that the two answer differently; it quotes no value. Nothing: there is no sample.
Result<std::optional<Notes>> probe_fields(const Side& from, const Index& source, const Side& to, const Index& target);

}  // namespace esaas::copy
