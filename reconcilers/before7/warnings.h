#pragma once
// What a preview says of the losses that an engine before 7 can cause during a change (api/manual/guarantees.md). Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// The change stops nodes that have no safe shutdown (decision 0018), so its warnings depend on the indices.
bool kills_nodes(const state::Cluster& cluster, const model::Request& request);

/// Without `seen`, any index may have an async translog.
std::vector<std::string> loss_warnings(const state::Cluster& cluster, const model::Request& request,
                                       const Observation* seen);

}  // namespace esaas::reconcile
