#pragma once
// Whatever waits has a condition, and what has come to rest has none that says otherwise.

#include <string>
#include <vector>

#include "core/state/fleet_state.h"

namespace esaas::simulation {

/// For a fleet without faults that has had its time to settle. Each result is a violation.
std::vector<std::string> check_conditions(const state::FleetState& state, Time now);

}  // namespace esaas::simulation
