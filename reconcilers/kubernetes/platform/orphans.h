#pragma once
// Our objects that are no node's: kept volumes, and what is left of places that were given up. Their fate follows the
// same rules as on Mesos (volumes/orphans.h). What this log did not make is only shown.

#include <set>

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

/// `cluster` is null if the log has none of that name.
std::set<std::string> places_without_node(const Cache& cache, const std::string& name, const state::Cluster* cluster);

/// Adds their ledger lines to the round. The events are complete but for their place in the log.
Events tend_orphans(Round& round);

}  // namespace esaas::kubernetes
