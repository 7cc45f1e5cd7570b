#pragma once
// How a node leaves its agent: by a replacement, or by a restart if its address and volume follow it. Pure.

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// The cluster is as well as it can be, and would still lack a shard or its quorum without the node.
bool cannot_be_missed(const View& view, const state::Node& node);

/// Another node is to take its place, or it leaves.
bool is_moving(const View& view, const state::Node& node);

/// For this evacuation the node needs no replacement, so no shard is copied.
bool roams_away(const View& view, const state::Node& node, const state::Evacuation& evacuation);

/// It roams away, and the cluster can do without it now.
bool restarts_elsewhere(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
