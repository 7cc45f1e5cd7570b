#pragma once
// Which removals of nodes can still be cancelled, and which groups are gone. Pure.

#include <vector>

#include "core/state/state.pb.h"

namespace esaas::state {

/// A data node that is leaving and still has its volume and its vote, and nothing has begun to stop it.
bool can_stay(const Cluster& cluster, const model::NodeGroup& group, const Node& node);

/// The nodes of the group that can stay and have no replacement.
std::vector<const Node*> reusable_nodes(const Cluster& cluster, const model::NodeGroup& group);

/// False for a removed group whose last node has left: its settings no longer apply to anything.
bool is_in_use(const Cluster& cluster, const model::NodeGroup& group);

}  // namespace esaas::state
