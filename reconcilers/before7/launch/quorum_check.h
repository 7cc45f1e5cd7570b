#pragma once
// The launch rule of minimum_master_nodes. ../minimum_master_nodes.h has the reasoning. Pure.

#include <optional>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Refuses a launch after which two halves could each elect a master.
std::optional<Refusal> refuse_launch_under_quorum(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
