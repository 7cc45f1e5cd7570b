#pragma once
// What events do to the fleet's record of agents that are left by what runs there. Pure; part of evolve.

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"

namespace esaas::state {

/// One that is there for the same cause is replaced: a maintenance window may be moved.
void apply(FleetState& state, const event::EvacuationBegan& payload, const event::Event& event);
void apply(FleetState& state, const event::EvacuationEnded& payload, const event::Event& event);
void apply(FleetState& state, const event::AgentStageChanged& payload, const event::Event& event);
void apply(FleetState& state, const event::AgentReady& payload, const event::Event& event);

}  // namespace esaas::state
