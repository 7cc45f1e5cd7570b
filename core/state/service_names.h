#pragma once
// The Services that lead to a cluster's proxies on Kubernetes, and what clients call them (decision 0057). Pure.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/platforms.h"
#include "core/state/fleet_state.h"

namespace esaas::state {

inline constexpr std::uint32_t kServicePort = 9200;

/// Its own name, and then those of deleted clusters whose addresses it has inherited. Empty unless it has proxies on
/// that platform, or shall have.
std::vector<std::string> services_wanted_by(const Cluster& cluster, std::string_view platform);

/// The cluster to whose proxies the Service leads, or null. One of that name goes before an heir, unless it is deleted.
/// `tenant` is the name of the tenant, and `space` its namespace.
const Cluster* holder_of_service(const FleetState& state, const model::ScheduledPlatform& platform,
                                 std::string_view tenant, std::string_view space, const std::string& name);

/// The DNS names of all Services that it wants. The first works in every namespace, whatever the cluster domain is.
std::vector<std::string> service_names(const Cluster& cluster, const model::Platforms& platforms);

}  // namespace esaas::state
