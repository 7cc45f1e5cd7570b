#pragma once
// How a cluster is before a campaign changes it, and whether it is worse afterwards. Pure.

#include <string>

#include "reconcilers/fleet/campaigns/ground.h"

namespace esaas::campaigns {

model::Vitals health_and_alerts(const state::Cluster& cluster, Time now);
/// With the load since `since`.
model::Vitals vitals_of(const Ground& ground, const state::Cluster& cluster, Time since);

/// One sentence for each thing that is worse; empty: nothing is.
std::string regression(const model::Vitals& before, const model::Vitals& after, const model::Waves& limits);

}  // namespace esaas::campaigns
