#pragma once
// What events do to the windows and freezes of a cluster, a tenant or the fleet. Pure; part of evolve.

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"

namespace esaas::state {

void apply(FleetState& state, const event::WindowsSet& payload, const event::Event& event);
void apply(FleetState& state, const event::FreezeDeclared& payload, const event::Event& event);
void apply(FleetState& state, const event::FreezeLifted& payload, const event::Event& event);

}  // namespace esaas::state
