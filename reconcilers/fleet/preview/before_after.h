#pragma once
// Sentences of a dry run that compare what a cluster has with what a request would make of it. Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/fleet/preview/impact.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// One for each value that differs.
std::vector<std::string> policy_changes(const model::Policies& before, const model::Policies& after);

/// A cluster without policies of its own has its tenant's. `tenant` may be null.
const model::Policies& policies_after(const model::SetPolicies& request, const state::Tenant* tenant);
/// The new schedule may delete snapshots that the old one keeps.
bool may_expire_more(const model::Policies& before, const model::Policies& after);
/// Which snapshots go after the schedule's next success; they are added to `impact`. `seen` may be null.
std::string snapshots_that_go(const std::string& cluster, const model::SnapshotSchedule& schedule,
                              const Observation* seen, Time now, Impact& impact);

/// Somebody can reach the cluster, or do something in it, who could not.
bool widens_access(const state::Cluster& before, const state::Cluster& after);

/// Of the users and networks that the proxies admit.
std::vector<std::string> access_changes(const model::ProxyAccess& before, const model::ProxyAccess& after);

/// One for each group that a create, resize or upgrade leaves with too little memory. `before` is null for a create.
std::vector<std::string> memory_warnings(const state::Cluster* before, const model::Request& request);

}  // namespace esaas::reconcile
