#pragma once
// Which operations of one cluster wait for each other (design law 13): those that change topology queue, except for a
// correction, which takes the place of what it corrects (corrections.h); the others run beside them
// (model::runs_alongside), two of one lane one after the other; those that are fulfilled at once (fulfil.h) pass by, a
// delete supersedes. Pure.

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/commands/decide.h"

namespace esaas::command {

/// The events by which an operation takes hold of the cluster, OperationStarted first or, for a create, after
/// ClusterCreated. Refuses what the state does not allow. Preconditions: the request is valid in itself,
/// is not fulfilled at once, does not have to wait, and the cluster is not being deleted. An operation whose place it
/// takes ends first.
Result<std::vector<event::Event>> begin_operation(const state::FleetState& state, const state::Cluster* cluster,
                                                  const std::string& operation_id, const model::Request& request);
/// The same for a caller who has no state at hand: the end of the other operation does not say what stays of it.
Result<std::vector<event::Event>> begin_operation(const state::Cluster* cluster, const std::string& operation_id,
                                                  const model::Request& request);

/// Each kind is a lane, but opposites share one: side by side, either might reach Elasticsearch last.
model::Request::KindCase lane_of(const model::Request& request);

/// Which operation is before the request, and until when: an active one that changes topology too, or one of its own
/// lane beside that. Empty: it begins at once.
std::string why_waits(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request);
bool must_wait(const state::FleetState& state, const state::Cluster& cluster, const model::Request& request);

}  // namespace esaas::command
