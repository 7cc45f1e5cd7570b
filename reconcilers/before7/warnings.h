#pragma once
// What a preview says of the losses that an engine before 7 can cause during a change (api/manual/guarantees.md). Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

std::vector<std::string> loss_warnings(const state::Cluster& cluster, const model::Request& request,
                                       const Observation* seen);

}  // namespace esaas::reconcile
