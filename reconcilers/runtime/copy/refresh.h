#pragma once
// Making every acknowledged write of an index visible to searches. Whatever a search then misses counts as absent.

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// Succeeds only if every started copy of every shard was refreshed.
Result<void> refresh(const Place& place);

}  // namespace esaas::copy
