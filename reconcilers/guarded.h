#pragma once
// `reconcile` for callers that serve all clusters, so that one cluster cannot stop the others (decision 0046). Pure.

#include <string_view>

#include "reconcilers/plan/input.h"
#include "reconcilers/plan/plan.h"

namespace esaas::reconcile {

using Planner = Plan (*)(const Input&);

/// The plan of `planner`, or else of `reconcile`, unless it throws or fails an assertion: then the plan is `set_aside`.
/// A cluster whose planning has hung is not planned.
Plan reconcile_guarded(const Input& input, Planner planner = nullptr);

/// No action, and the hold `planning_failed`.
Plan set_aside(std::string_view cause, Time now);

}  // namespace esaas::reconcile
