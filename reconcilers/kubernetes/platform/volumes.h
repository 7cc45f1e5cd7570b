#pragma once
// Claims and their volumes. A volume gets the reclaim policy Retain before anything is written to it, so no deletion of
// its claim or namespace takes the data. It gets its own policy back only for a release that has passed the gate.

#include "reconcilers/kubernetes/platform/round.h"

namespace esaas::kubernetes {

/// The claim is bound, to a volume that is retained.
bool has_safe_claim(const Site& site);

/// Brings that about, and returns the obstacle. A claim that was deleted is made again for the same volume. Without a
/// volume one is made only if `may_be_empty`.
std::string tend_claim(Round& round, const Site& site, boost::json::object manifest, bool may_be_empty);

/// Of a claim that is bound.
std::string retain_volume(Round& round, const Site& site);

/// So that the log outlives the deletion of its claim or namespace.
void retain_controller_volumes(const Options& options, const Cache& cache, Writes& writes);

/// Deletes all objects of a place, and its data with them. Returns the obstacle.
std::string destroy_site(Round& round, const Site& site);

/// The volume stays reserved for that name, so that no other claim can take it meanwhile.
std::string free_for_new_claim(Round& round, const Site& site, const std::string& space, const std::string& name);

}  // namespace esaas::kubernetes
