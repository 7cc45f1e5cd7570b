#pragma once
// decide for maintenance windows and freezes, and what a freeze refuses. Pure; part of decide.

#include <span>

#include "core/commands/decide_operation.h"

namespace esaas::command {

Result<Events> decide(const state::FleetState& state, const SetWindows& command, const Context& context);
Result<Events> decide(const state::FleetState& state, const DeclareFreeze& command, const Context& context);
Result<Events> decide(const state::FleetState& state, const LiftFreeze& command, const Context& context);

/// Only an administrator may declare one, and has to say why.
Result<model::Emergency> check_emergency(const std::string& reason, const Context& context);

/// True: the cluster is frozen, and the caller's emergency overrides that. kConflict, rule `frozen`: nothing does.
Result<bool> pass_freeze(const state::FleetState& state, const state::Cluster& cluster, const Context& context);

/// It heals, protects or only records, so that no freeze holds it.
bool goes_on_in_a_freeze(const state::Cluster& cluster, const SubmitOperation& command);

/// `pass_freeze` for a change of these clusters that is no operation. Gives its reason for the audit, with the
/// emergency if it overrides a freeze.
Result<std::string> reason_past_freezes(const state::FleetState& state, std::span<const state::Cluster* const> clusters,
                                        const std::string& reason, const Context& context);

}  // namespace esaas::command
