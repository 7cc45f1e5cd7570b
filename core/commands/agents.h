#pragma once
// decide for agents: which are left by what runs there, and which are lost. Pure; part of decide.

#include "core/commands/decide.h"

namespace esaas::command {

/// EvacuationBegan. kNotFound when no node has its place there: Mesos knows agents that the log does not.
Result<std::vector<event::Event>> decide(const state::FleetState& state, const EvacuateAgent& command,
                                         const Context& context);

/// EvacuationBegan with a downtime. kConflict while a cluster with a node there is frozen.
Result<std::vector<event::Event>> decide(const state::FleetState& state, const RebootAgent& command,
                                         const Context& context);

/// EvacuationEnded, of one that a person or a campaign asked for. What the master plans ends there.
Result<std::vector<event::Event>> decide(const state::FleetState& state, const ReturnAgent& command,
                                         const Context& context);

/// A NodeDeclaredLost for each node. kConflict, rule `task_is_seen`, when Mesos sees one of their tasks run.
Result<std::vector<event::Event>> decide(const state::FleetState& state, const DeclareLost& command,
                                         const Context& context);

}  // namespace esaas::command
