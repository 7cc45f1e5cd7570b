#pragma once
// A group gets another disk type or other constraints: which of its places have to be left for that. Pure.

#include "core/commands/begin.h"

namespace esaas::command {

model::Placement placement_of(const model::NodeGroup& group);
bool same(const model::Placement& left, const model::Placement& right);

/// Adds the event that gives the group this placement, unless it has it already. Only places that do not fit are
/// marked as outdated, since each costs a node's data on the network.
void change_placement(const state::Cluster& cluster, const model::NodeGroup& group, const model::Placement& after,
                      Events& events);

}  // namespace esaas::command
