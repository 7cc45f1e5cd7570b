#pragma once
// Takes a node that leaves from kLeaving to kRetired; README.md has the steps. Several nodes may drain at once, so that
// a copy moves only once, but they stop one at a time. Pure.

#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_leaving(const View& view, Draft& draft);

Before step_to_leave(const View& view, const state::Node& node);

/// The master leaves, and only its vote keeps it from stopping.
bool waits_only_for_votes(const View& view, const state::Node& node);
/// The same of some master before 7, where the quorum has to be lowered for it.
bool waits_for_lower_quorum(const View& view);

/// It has dropped out of the cluster before its drain was finished.
bool must_rejoin_to_leave(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
