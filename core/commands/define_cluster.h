#pragma once
// decide for the steps to a cluster's definition: all of them, or none. Pure; part of decide.

#include <optional>

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// Each step is decided as if the earlier ones had just been requested. One that is queued must also fit the cluster
/// as it will be when its turn comes.
Result<Events> decide(const state::FleetState& state, const DefineCluster& command, const Context& context);

/// One command for several operations on one cluster. There must be at least one.
Command all_or_none(const std::vector<SubmitOperation>& operations);

/// Marks a refusal as one of the step with this index: "count" becomes "steps[2].count".
Error of_step(Error error, std::size_t index);
/// The reverse. Nothing: the refusal is of no single step.
std::optional<std::size_t> take_refused_step(Error& error);

}  // namespace esaas::command
