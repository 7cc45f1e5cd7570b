#pragma once
// How an operation is cancelled. Pure; part of control_operation.
//
//   queued          it never begins
//   upgrade         until it has changed the version; then the version goes back while no node has joined with the new
//                   one, and after that it can only go on, or be paused
//   restart         nodes that it has not reached run on as they are (evolve_operation.cc withdraws the restart from
//                   them); a node in step is brought to its end by the rollout, as after any restart that is no longer
//                   wanted. One of all nodes at once: until the first was told to stop
//   beside others   while it has asked nothing of Elasticsearch, has its answers, or waits; its end says what was asked
//   create, delete  never: nothing leads back from them
//   all else        what it changed of what is wanted is as it was when it began (Operation.spec_before), and the
//                   reconcilers bring back the nodes that were changed already; its end says which (decision 0027)

#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// The events that take back what it changed and end it as cancelled, attributed to nobody yet. kConflict, with what to
/// do instead.
Result<std::vector<event::Event>> cancel(const state::FleetState& state, const state::Operation& operation,
                                         const Context& context);

/// The events that take back a change of settings, plugins or keys, with which perhaps no node starts. Empty for an
/// operation of another kind.
std::vector<event::Event> configuration_back(const state::Cluster& cluster, const state::Operation& operation);

/// For a close that ends early: hands its write blocks to the cluster, which lifts them when it answers.
void leave_close_blocks(const state::Cluster& cluster, std::string_view operation, std::vector<event::Event>& events);

}  // namespace esaas::command
