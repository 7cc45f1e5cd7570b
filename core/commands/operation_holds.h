#pragma once
// Which holds keep an operation waiting, and for how long. Pure.

#include <string_view>

#include "core/state/fleet_state.h"
#include "core/state/state.pb.h"
#include "core/state/timers.h"

namespace esaas::command {

/// The hold names the operation (its figures "operation" do, one for each where it tells of several), or names none and
/// is about the nodes, which the active operation changes. What a policy waits for is of no operation.
bool holds_operation(const state::Hold& hold, const state::Operation& operation, const state::Cluster& cluster);

/// One timer for each operation and each rule that blocks it. Progress and a pause reset it.
state::TimerSet timers_of_blocked_operations(const state::FleetState& state, const state::Cluster& cluster);

/// Zero if the timer does not run.
Duration blocked_for(const state::Cluster& cluster, const state::Operation& operation, std::string_view rule, Time now);

/// The longest of those times over the cluster's operations.
Duration longest_block(const state::Cluster& cluster, std::string_view rule, Time now);

}  // namespace esaas::command
