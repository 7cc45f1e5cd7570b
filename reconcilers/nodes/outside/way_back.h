#pragma once
// A cluster that shall run outside: one node of ESaaS leaves for each that its owner starts. Pure.

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

void reconcile_way_back(const View& view, Draft& draft);

/// Before 7: the controller has stored a quorum, which rules over the nodes' own, and it is not that of the masters.
bool owes_quorum(const View& view);

/// The cluster is watched, and has nothing left that a move has set. Then nothing is sent to it unasked.
bool is_left_alone(const View& view);

}  // namespace esaas::reconcile
