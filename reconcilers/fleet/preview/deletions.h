#pragma once
// What a request deletes by its own words. Rules that delete are in contents_outlook.h and before_after.h. Pure.

#include "core/state/state.pb.h"
#include "reconcilers/fleet/preview/impact.h"

namespace esaas::reconcile {

void add_deletions(const state::Cluster& cluster, const model::Request& request, Impact& impact);

/// By the state alone, so that a campaign can ask as each step begins. `tenant` may be null.
bool may_delete(const state::Cluster& cluster, const model::Request& request, const state::Tenant* tenant);

}  // namespace esaas::reconcile
