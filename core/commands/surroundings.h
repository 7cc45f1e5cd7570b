#pragma once
// For a command that is several decisions in a row: each sees the events of the earlier ones. Pure; part of decide.

#include <string>

#include "core/commands/begin.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// A copy of what a decision about the cluster reads, except for the other clusters that count towards its quota.
state::FleetState surroundings_of(const state::FleetState& state, const std::string& name);

/// Adds `more` to `events` and to `part`, so that the next decision comes after them.
void fold(Events more, state::FleetState& part, Context& context, Events& events);

}  // namespace esaas::command
