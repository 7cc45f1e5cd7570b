#pragma once
// How long a switch would block writes, for the dry run. Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/copy_meter.h"

namespace esaas::reconcile {

bool switch_blocks_writes(const state::Cluster& cluster, const model::Request& request);

/// No sentences if the request blocks no writes. `meter` is that of the cluster's copy, or null.
std::vector<std::string> write_block_outlook(const state::Cluster& cluster, const model::Request& request,
                                             const copy::Meter* meter);

}  // namespace esaas::reconcile
