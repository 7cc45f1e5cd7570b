#pragma once
// Machines: what operators do to them, and what they have free. A cordon is taken for a request to leave, since the
// eviction that a drain asks for next is always refused (manifests/place.h).

#include <functional>
#include <map>
#include <memory>

#include "reconcilers/kubernetes/platform/round.h"
#include "reconcilers/plan/offers/stock.h"

namespace esaas::kubernetes {

/// An evacuation for each cordoned machine that has a node of the cluster.
Events evacuations_to_begin(const Options& options, const Cache& cache, const state::Fleet& head,
                            const state::Cluster& cluster);
/// Of machines that are uncordoned, or removed and without a node.
Events evacuations_to_end(const Options& options, const Cache& cache, const state::FleetState& fleet);

/// By machine: what Pods that are not ours have requested.
using OthersUse = std::map<std::string, reconcile::Quantities, std::less<>>;

/// Those Pods are not watched: they are listed when a person asks for a preview.
void list_others_use(Link& link, const std::string& installation, std::function<void(Result<OthersUse>, Time)> answer);

std::shared_ptr<const reconcile::Stock> stock_of(const Options& options, const Cache& cache, const OthersUse& others,
                                                 Time asked_at);

}  // namespace esaas::kubernetes
