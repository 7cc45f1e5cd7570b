#pragma once
// Zone awareness during drains. Part of policies.h. Pure.
//
// Elasticsearch divides the copies of a shard among the zones of all data nodes, also of those that are excluded, and
// puts none on a node without a zone. So the last node of a zone could never be drained, and no cluster could move to a
// platform with fewer zones. Awareness is then turned off by a transient setting, until no node leaves and all have a
// zone again. The run of this name says that the setting is ours.

#include <string_view>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// Rule: The engine refused to turn zone awareness off for a drain, or on again after it.
inline constexpr std::string_view kPolicyZoneAwareness = "policy_zone_awareness";

bool drains_among_zones(const state::Cluster& cluster);

/// Precondition: `sees_all_answers(view)`.
void keep_zone_awareness(const View& view, Draft& draft);

}  // namespace esaas::reconcile
