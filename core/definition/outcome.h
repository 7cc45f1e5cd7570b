#pragma once
// What a cluster is to be once its open operations have succeeded. Only what is wanted of it changes, and no node.
// Pure.

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/state/fleet_state.h"

namespace esaas::definition {

/// The running ones, and then the queue.
std::vector<std::string> open_operations_of(const state::Cluster& cluster);

/// `open` are the operations of `open_operations_of`. A queued one that would be refused changes nothing.
state::Cluster cluster_to_be(state::Cluster cluster, const std::vector<const state::Operation*>& open);
state::Cluster cluster_to_be(const state::FleetState& state, const state::Cluster& cluster);

/// Changes the cluster as the request would, or gives the refusal that it would get when its turn comes.
Result<void> imagine_success(state::Cluster& cluster, const model::Request& request);

}  // namespace esaas::definition
