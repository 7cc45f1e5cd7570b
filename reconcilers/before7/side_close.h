#pragma once
// What a close needs on engines that do not wait for writes in flight (can::kCloseAfterWrites): a write block, then a
// synced flush, which succeeds only when no write is under way. The block is lifted before the operation ends, or
// after a cancel or a delete by following/write_blocks.h. A block of the index's owner stays.

#include <span>
#include <string>

#include "core/base/result.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {

/// True: every copy of these indices has the writes that were acknowledged, and no other can begin. False: not yet.
Result<bool> stop_writes_for_close(SideOperation& operation, std::span<const IndexInfo* const> indices);

/// Ends the operation with this sentence, once its write blocks are lifted.
void end_without_blocks(SideOperation& operation, const Result<std::string>& outcome);

}  // namespace esaas::reconcile
