#pragma once
// The log of a large fleet. The real controller creates the clusters, below the stand-ins; the rest is history that
// leaves them as they were: a node leaves, the cluster is yellow, the node joins, it is green, and a label changes.

#include <cstddef>
#include <cstdint>
#include <filesystem>

#include "core/base/result.h"

namespace esaas::bench {

/// Makes `folder`/data, a data directory, and `folder`/books for MasterBooks::load, which is written last. The snapshot
/// and the one state of the past are half a snapshot period behind the end. The log has at least `events` events.
Result<void> generate_fleet(const std::filesystem::path& folder, std::size_t clusters, std::uint64_t events);

}  // namespace esaas::bench
