#pragma once
// The write blocks that a close has put on indices of an old engine (reconcilers/before7/side_close.h). The
// operation's requests are their only record.

#include <algorithm>
#include <string_view>
#include <vector>

#include "core/state/state.pb.h"

namespace esaas::state {

/// Purposes of requests. The subject of both is the same list of indices.
inline constexpr char kBlockForClose[] = "block_writes_for_close";
inline constexpr char kUnblockAfterClose[] = "unblock_writes_after_close";

/// Those that may be in force. Borrowed of the cluster.
inline std::vector<const ElasticsearchRequest*> close_blocks_of(const Cluster& cluster, std::string_view operation) {
  std::vector<const ElasticsearchRequest*> blocks;
  for (const ElasticsearchRequest& request : cluster.requests()) {
    if (request.operation() != operation) continue;
    if (request.purpose() == kBlockForClose) blocks.push_back(&request);
    if (request.purpose() == kUnblockAfterClose && request.accepted())
      std::erase_if(blocks, [&](const ElasticsearchRequest* block) { return block->subject() == request.subject(); });
  }
  return blocks;
}

}  // namespace esaas::state
