#pragma once
// How long a switch would block writes, and which clients it would not move, for the dry run. Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/copy_meter.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

bool switch_blocks_writes(const state::Cluster& cluster, const model::Request& request);

/// No sentences if the request blocks no writes. `meter` is that of the cluster's copy, or null.
std::vector<std::string> write_block_outlook(const state::Cluster& cluster, const model::Request& request,
                                             const copy::Meter* meter);

/// For a switch that blocks the writes of `source`. No sentence if all proxies can defer bulk requests.
std::vector<std::string> older_proxies_outlook(const state::Cluster& cluster, const state::Cluster& source);

/// The cluster whose direct clients the request concerns; empty: none.
std::string cluster_with_direct_clients(const state::Cluster& cluster, const model::Request& request);
Questions questions_about_clients();
/// `used` is that cluster, and `seen` its answer to those questions, or null.
std::string direct_clients_outlook(const state::Cluster& cluster, const state::Cluster& used, const Observation* seen);

}  // namespace esaas::reconcile
