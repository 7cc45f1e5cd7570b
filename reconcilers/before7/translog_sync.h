#pragma once
// Nodes before 6.7 are stopped with SIGKILL (decision 0018), which loses what an async translog has not synced. From
// 5.0 on, an index whose last started copy is about to stop is therefore synced on every request, and flushed once.
// Writes go on meanwhile. 2.x blocks them instead (write_stop.h). Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// A value of index.translog.durability. Engines ignore the letter case, so it marks an index that was async.
inline constexpr std::string_view kSyncedForStop = "reQuest";
inline constexpr std::string_view kSetDurability = "policy_set_durability";

/// Returns whether the node, or with null all nodes, may be killed. Holds otherwise.
bool wait_for_synced_translogs(const View& view, Draft& draft, const state::Node* node);

/// Makes marked indices async again. Call it only while no stop is under way.
void restore_async_translogs(const View& view, Draft& draft);

bool shows_synced_translogs(const Observation& observation);

}  // namespace esaas::reconcile
