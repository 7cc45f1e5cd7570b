#pragma once
// What a request brings onto the agents from elsewhere: plugins, the addresses that nodes and companions connect to,
// and arguments of the engine's start script. Pure.

#include "core/commands/decide.h"

namespace esaas::command {

/// `cluster` is null for a create.
Result<void> check_supplies(const state::FleetState& state, const state::Cluster* cluster,
                            const model::Request& request, const Context& context);

}  // namespace esaas::command
