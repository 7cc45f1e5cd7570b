#pragma once
// What the reconcilers may use of a Kubernetes, in their own terms: room without a machine for each new node, and each
// place that a node could be launched on, grown, or released. Pure.

#include "reconcilers/kubernetes/platform/round.h"
#include "reconcilers/plan/offers/offer_set.h"

namespace esaas::kubernetes {

/// Disks are provisioned on demand, so nothing limits them here.
inline constexpr std::int64_t kUnlimited = std::int64_t{1} << 32;

/// With both ports, and without amounts.
reconcile::Offer offer_on(const Options& options, std::string_view machine);

void fill_offers(const Options& options, const Cache& cache, const loop::Failures& failures,
                 const state::Cluster& cluster, reconcile::OfferSet& offers);

}  // namespace esaas::kubernetes
