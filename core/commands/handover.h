#pragma once
// The consumers of Kafka go with the data when their cluster is released. Pure; part of decide.

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// Adds to the `events` of a release the operations that set each consumer on the cluster to which it writes, with its
/// consumer group, and that remove it from the released one. A consumer stays if that is refused, if its name is taken,
/// or if it has a lasting folder, which belongs to its cluster.
Events with_handover(const state::FleetState& state, const SubmitOperation& release, Context context, Events events);

}  // namespace esaas::command
