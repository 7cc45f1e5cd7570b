#pragma once
// What a node's record tells of its growth where it is (nodes/growth.h). Pure.

#include <string>

#include "core/state/state.pb.h"

namespace esaas::reconcile {

/// The node could get that size where it is, as far as its record tells: whether its agent has room is another matter.
bool could_grow(const state::Node& node, const model::Resources& after);
/// And that was not refused before.
bool may_grow(const state::Node& node, const model::Resources& after);

/// The addition is reserved and still wanted, so the node's stop is next.
bool stops_to_grow(const state::Cluster& cluster, const state::Node& node);

/// The place is, or may soon be, between two sizes, so that no task may be launched on it.
bool keeps_from_launch(const state::Node& node);

/// Mesos has yet to say what became of an operation on the place's size.
bool awaits_growth_answer(const state::Node& node);

/// The id of the last of these operations. Borrowed from the node.
const std::string& growth_operation(const state::Node& node);

/// Mesos did not take back what was added. The node goes on in its old size.
bool was_release_refused(const state::Node& node);

}  // namespace esaas::reconcile
