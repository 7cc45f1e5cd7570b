#pragma once
// Clusters that follow another one (decision 0039): what the state says of them, and how events change it. Pure.

#include <vector>

#include "core/state/fleet_state.h"

namespace esaas::event {
class FollowerAdded;
class FollowingChanged;
}  // namespace esaas::event

namespace esaas::state {

/// The cluster that this one follows, or null.
const Cluster* source_of(const FleetState& state, const Cluster& cluster);
/// At most one of them keeps a copy; the others are released.
std::vector<const Cluster*> followers_of(const FleetState& state, const Cluster& cluster);
/// Only its address is left.
bool is_released(const Cluster& cluster);

void apply(Cluster& cluster, const event::FollowingChanged& payload, const event::Event& event);
void apply(Cluster& cluster, const event::FollowerAdded& payload, const event::Event& event);

}  // namespace esaas::state
