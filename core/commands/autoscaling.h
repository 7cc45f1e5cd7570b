#pragma once
// decide for autoscaling policies and decisions. Pure; part of decide.

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// Checks the policy against the group, and fills in its defaults.
Result<model::Autoscaling> settle_policy(model::Autoscaling policy, const model::NodeGroup& group);

/// The operation that carries out the decision which was logged at `seq`.
SubmitOperation scaling_operation(const std::string& cluster, const event::ScalingDecided& decision, std::uint64_t seq);

Result<Events> decide(const state::FleetState& state, const SetAutoscaling& command, const Context& context);
/// A change that would be refused, as by a quota, is logged as held. kAlreadyExists: the decision repeats the last one.
Result<Events> decide(const state::FleetState& state, const DecideScaling& command, const Context& context);

}  // namespace esaas::command
