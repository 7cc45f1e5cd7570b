#pragma once
// Which nodes a group counts as its own, and which of them go first when it shall have fewer. Pure.

#include <cstdint>
#include <vector>

#include "core/state/state.pb.h"

namespace esaas::reconcile {

/// The node that this one will replace, while that one still stays; null otherwise.
const state::Node* replaced_by(const state::Cluster& cluster, const state::Node& node);

/// It is one of the group's, and neither leaves nor waits to take another's part.
bool counts(const state::Cluster& cluster, const model::NodeGroup& group, const state::Node& node);

/// Those that go when the group shall have so many nodes fewer: first what is not there yet, then what was never used,
/// then the highest ordinal.
std::vector<const state::Node*> first_to_leave(const state::Cluster& cluster, const model::NodeGroup& group,
                                               std::uint32_t surplus);

/// No operation waits for it: a former or relieved proxy, or a replacement for which its platform has found no machine.
bool stands_aside(const state::Cluster& cluster, const state::Node& node);

}  // namespace esaas::reconcile
