#pragma once
// The policies that apply to a cluster. Pure.

#include <chrono>
#include <string_view>

#include "core/base/time.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// The purpose of the request by which a schedule deletes a snapshot.
inline constexpr std::string_view kDeleteScheduledSnapshot = "policy_delete_snapshot";

/// The cluster's own policies, or else its tenant's. `tenant` may be null.
inline const model::Policies& policies_in_force(const Cluster& cluster, const Tenant* tenant) {
  return cluster.spec().has_policies() || tenant == nullptr ? cluster.spec().policies() : tenant->policies();
}

/// How long a node may run outside its cluster before it counts as late.
inline Duration node_start_time(const Cluster& cluster, const Tenant* tenant) {
  const model::Policies& policies = policies_in_force(cluster, tenant);
  return std::chrono::seconds{policies.has_node_start_s() ? policies.node_start_s() : 600};
}

}  // namespace esaas::state
