#pragma once
// The requests by which the planner and the copier set and lift their own write blocks. Pure, thread-safe.

#include <string_view>

#include "reconcilers/engines/rest/requests.h"

namespace esaas::es {

inline constexpr std::string_view kClusterReadOnly = "cluster.blocks.read_only";
/// A value of index.blocks.write. Elasticsearch 2 takes any text for true, so this tells our block from the owner's.
inline constexpr std::string_view kUntilCommitted = "until_committed";

/// `indices` is a path such as "/a,b". Deleted indices are skipped, and the answer is 404 if none is left.
/// `is_flooded`: under a full disk's block, engines refuse a change that does not name that block too.
SettingRequest index_block_request(std::string_view indices, bool is_blocked, bool is_flooded = false);
SettingRequest block_until_committed_request(std::string_view indices);
bool is_index_block(std::string_view path);

/// Also waits for the writes in flight. Needs can::kAddIndexBlock.
SettingRequest waiting_block_request(std::string_view indices);

/// Sets the transient kClusterReadOnly, which also covers indices that are created later.
SettingRequest cluster_block_request(std::string_view value);

}  // namespace esaas::es
