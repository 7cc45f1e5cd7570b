#pragma once
// Before 2.4, Elasticsearch moves shards off an excluded node only when it would also rebalance (elasticsearch#17698).
// So a drain stands still while any copy in the cluster is unassigned, or while the owner has turned rebalancing off.
// An explicit move is exempt from those rules, and the engine still checks it against all others: disks, filters,
// zones, snapshots. Once the retry of failed shards (nodes/rerouting.h) has been answered, the controller asks for such
// moves whenever nothing moves. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_forced_moves(const View& view, Draft& draft);

}  // namespace esaas::reconcile
