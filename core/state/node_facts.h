#pragma once
// What a node's record in the state means, in words that all who decide by it share. Pure, cheap,
// no allocation.

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// The node has a task, and a process of it may run somewhere: also when it is out of sight.
bool may_run(const Node& node);

/// No process of the node runs, and none will come back: there never was a task, it ended, or it
/// went with an agent that an operator declared gone and whose place is given up.
bool is_stopped(const Node& node);

/// The task is on an agent that Mesos can not see now. It may still run, and may come back.
bool is_out_of_sight(const Node& node);

/// An operator of Mesos declared the agent gone for good, or a person the node lost, and the place there is not yet
/// given up.
bool lost_its_agent(const Node& node);

/// The master knows the node's agent no more: it removed it (its machine was taken down, or another agent came to its
/// address) or forgot it. Should the agent come back, it ends what it ran, or we do (TaskReports::stray_task).
bool is_on_a_removed_agent(const Node& node);

/// Runs, and Elasticsearch lists it.
bool is_joined(const Node& node);

bool has_place(const Node& node);
bool is_reserved(const Node& node);
/// Its place is its task's and ends with it: nothing is reserved.
bool is_transient(const Node& node);

/// Giving its place back was begun: it is never started there again, whatever became of that.
bool is_given_up(const Node& node);

/// Mesos ended its last task because an operator drained the agent, which may be active again by now.
bool was_ended_by_drain(const Node& node);

}  // namespace esaas::state
