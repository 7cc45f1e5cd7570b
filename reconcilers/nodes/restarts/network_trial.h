#pragma once
// The rehearsal of a move: whether the two platforms' networks reach each other, tried with real connections from
// where nodes would run. A probe on the target connects to the cluster's nodes, and then listens at an address such as
// a new node would get. A second probe, on the present platform, connects to that. So its success shows both
// directions. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Ends the operation with what came of it. Precondition: it rehearses a move to another platform.
void try_networks(const View& view, Draft& draft, const state::Operation& operation);

}  // namespace esaas::reconcile
