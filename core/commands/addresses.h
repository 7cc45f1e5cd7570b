#pragma once
// What a request must leave true of a cluster's address (decision 0060).

#include "core/commands/decide.h"

namespace esaas::command {

/// `cluster` is null for a create.
Result<void> check_address(const state::FleetState& state, const state::Cluster* cluster, const model::Request& request,
                           const Context& context);

}  // namespace esaas::command
