#pragma once
// What an event must be for the log to take it. The sequencer asserts it; whoever handles tenants' input asks first, so
// that a fault stops one cluster or one request, and not the process. Pure.

#include <span>
#include <string_view>

#include "core/base/result.h"
#include "core/state/fleet_state.h"

namespace esaas::loop {

/// Each event fits into a record, and has passed the gate if it is irreversible. An event without a cluster is about
/// `cluster`.
Result<void> admit_events(const state::FleetState& state, std::string_view cluster,
                          std::span<const event::Event> events);

}  // namespace esaas::loop
