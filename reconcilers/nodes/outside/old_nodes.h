#pragma once
// The end of a node that its owner runs. It is drained and hands its vote over like any other (leaving.h). Then:
//
//   without a vote   It is a former node at once, and may run on. It stays excluded from allocation.
//                    One of 2.x that may keep stale copies is treated like a master.
//   a master         It counts towards the quorum until it has left. Before 7 its owner must also say that it is
//                    disabled: old masters that start again could elect one of their own.
//
// Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// True when a node is no node any more: the plan must end there.
bool retire_outside_nodes(const View& view, Draft& draft);

/// Notes which former nodes have gone or returned.
void watch_former_nodes(const View& view, Draft& draft);

/// Of a cluster that is deleted. True when there were any.
bool forget_outside_nodes(const View& view, Draft& draft);

}  // namespace esaas::reconcile
