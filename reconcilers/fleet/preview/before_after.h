#pragma once
// Sentences of a dry run that compare what a cluster has with what a request would make of it. Pure.

#include <string>
#include <vector>

#include "core/state/state.pb.h"
#include "reconcilers/plan/observation.h"

namespace esaas::reconcile {

/// One for each value that differs.
std::vector<std::string> policy_changes(const model::Policies& before, const model::Policies& after);

/// Which snapshots go after the schedule's next success. `seen` lists its repository; null: the cluster is silent.
std::string snapshots_that_go(const std::string& cluster, const model::SnapshotSchedule& schedule,
                              const Observation* seen, Time now);

/// Of the users and networks that the proxies admit.
std::vector<std::string> access_changes(const model::ProxyAccess& before, const model::ProxyAccess& after);

/// One for each group that a create, resize or upgrade leaves with too little memory. `before` is null for a create.
std::vector<std::string> memory_warnings(const state::Cluster* before, const model::Request& request);

}  // namespace esaas::reconcile
