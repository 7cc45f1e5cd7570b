#pragma once
// Places that the log does not know: those of an installation that was taken over, and those that were made after the
// backup from which the log was restored. They become nodes of their cluster under their old names, so that their Pods
// can go on running (decision 0028).

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

/// Empty: the cluster has no such place.
Events adoptions(const Options& options, const Cache& cache, const loop::Journal& journal,
                 const state::Cluster& cluster);

/// The volumes of other installations.
std::vector<reconcile::LedgerLine> foreign_lines(const Options& options, const Cache& cache);

}  // namespace esaas::kubernetes
