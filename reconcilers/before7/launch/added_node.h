#pragma once
// In a cold start the master only counts data nodes (before7/cold_start.h). A new, empty node would end its wait before
// the newest copies are back, so it starts last. Pure.

#include "reconcilers/plan/view.h"

namespace esaas::reconcile {

/// It holds data, has a volume, and has not been drained.
bool may_join_with_data(const View& view, const state::Node& node);

/// A data node that has to join before this one may start; null if there is none.
const state::Node* find_awaited_node(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
