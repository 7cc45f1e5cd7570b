#pragma once
// Whether the data of leaving nodes fits on the other disks, below the watermark that is in force. Pure.

#include <optional>
#include <span>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// The engine assigns no replica to this node. False when its disk is unknown.
bool is_above_watermark(const state::Cluster& cluster, const Observation& seen, const state::Node& node);

/// Also refuses when a disk is unknown (Questions::nodes). Shards that only some nodes may take are not considered.
std::optional<Refusal> refuse_drain_without_disk(const state::Cluster& cluster, const Observation& seen,
                                                 std::span<const state::Node* const> leaving);

}  // namespace esaas::reconcile
