#pragma once
// Requests that copy a cluster, switch to the copy or release it, and what following forbids. Pure.

#include "core/base/result.h"
#include "core/state/fleet_state.h"

namespace esaas::command {

Result<void> validate(const model::CopyCluster& request);
Result<void> validate(const model::SwitchCluster& request);

/// For a request of any kind. Other clusters may change while it is queued, so this is asked again when it starts.
Result<void> check_following(const state::FleetState& state, const state::Cluster& cluster,
                             const model::Request& request);

}  // namespace esaas::command
