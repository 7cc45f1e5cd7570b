#pragma once
// Twins, which are new clusters like one that took a snapshot, and the drills that restore into one. Pure.

#include <string>

#include "core/commands/begin.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// Who asks for the steps of a drill. Its twin may have whatever an administrator has allowed the original.
Caller caller_of_drill(const std::string& requested_by);

/// Only the nodes: proxies, companions and policies would serve, consume and write as the original does.
void describe_twin(const state::Cluster& original, model::CreateCluster& create);
/// For reading only. kNotFound and kInvalidArgument name the field `repository`.
Result<model::RegisterRepository> registration_in_twin(const state::Cluster& original, const std::string& repository);

/// A drill whose twin cannot be created has failed at once.
Result<Events> decide(const state::FleetState& state, const BeginDrill& command, const Context& context);
Result<Events> decide(const state::FleetState& state, const EndDrill& command, const Context& context);

/// The drill is older than a day, and the twin's health has not changed lately. It goes on only while `is_restoring`.
bool is_drill_overdue(const state::Cluster& twin, Time now);
/// `seen` is the twin's health just now; its status is unknown if it did not answer.
bool is_restoring(const state::Cluster& twin, const model::Health& seen);

}  // namespace esaas::command
