#pragma once
// A cluster's disruption budget allows one eviction while the cluster can spare any of its nodes, and otherwise none
// (decision 0057). The API server gives that one to whoever asks first, a drain or the controller.

#include "reconcilers/kubernetes/platform/tenants.h"

namespace esaas::kubernetes {

reconcile::Spare judge_spare(const loop::PlatformContext& context, const state::Cluster& cluster, BudgetMemory& memory,
                             Time now);

/// The ground is not ready until the budget is as wanted: a new Pod would count before its node has recovered.
void tend_budget(Round& round, const state::Cluster& cluster, Ground& ground);

/// Of a cluster that has no place here any more.
void drop_budget(Round& round);

/// How the controller stops a node now. It deletes the Pod only while the budget lets nobody else stop one.
/// `is_repeated`: the stop was decided before, and the cache has had time to show an eviction by others.
Writes::By way_to_stop(const Round& round, const state::Cluster& cluster, bool is_repeated);

}  // namespace esaas::kubernetes
