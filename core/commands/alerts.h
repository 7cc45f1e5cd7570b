#pragma once
// decide for alerts, silences and lost messages. Pure; part of decide.

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// Of each cluster, and of the controller; silences have the same limit.
inline constexpr int kAlertsMax = 200;

/// kAlreadyExists: the report changes nothing. Alertmanager repeats its notifications.
Result<Events> decide(const state::FleetState& state, const ReportAlert& command, const Context& context);
Result<Events> decide(const state::FleetState& state, const SilenceAlert& command, const Context& context);
/// kAlreadyExists: the log has them all.
Result<Events> decide(const state::FleetState& state, const NoteLosses& command, const Context& context);

}  // namespace esaas::command
