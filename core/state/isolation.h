#pragma once
// Isolation: how the configuration keeps tenants apart on the agents, and what it lets them supply. A plain value.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/state/state.pb.h"

namespace esaas::state {

/// Agents give this range of subordinate groups to the user of the tasks.
inline constexpr std::uint32_t kFirstNetworkGroup = 1'000'000'000;
inline constexpr std::uint32_t kNetworkGroups = 1'000'000'000;

/// In the environment of a task that runs an image: the group to run in.
inline constexpr char kNetworkGroupVariable[] = "ESAAS_NETWORK_GROUP";

/// Processes and threads of one confined task. Elasticsearch's bootstrap checks demand this many.
inline constexpr std::uint32_t kTaskProcessesMax = 4096;

inline std::uint32_t network_group_of(const Cluster& cluster) {
  return kFirstNetworkGroup + static_cast<std::uint32_t>(cluster.created_seq() % kNetworkGroups);
}

/// A name of its tenant that no deleted tenant had, for what outlives tenants: snapshot folders and consumer groups.
inline const std::string& unshared_tenant_name(const Cluster& cluster) {
  return cluster.has_snapshot_folder() ? cluster.snapshot_folder() : cluster.tenant();
}

/// The first event that a tenant may know of.
inline std::uint64_t first_own_seq(const Tenant* tenant) {
  return tenant != nullptr && tenant->has_predecessor() ? tenant->created_seq() : 0;
}

struct Isolation {
  std::optional<bool> confine = {};        ///< absent: by the age of the log
  std::vector<std::string> readable = {};  ///< normal absolute paths that confined tasks may read, besides the system's
  std::vector<std::string> hidden = {};    ///< what they may not, even below one of those
  bool firewall = false;         ///< confined tasks get the group of their cluster, for the firewalls of the agents
  std::string secrets_url = {};  ///< of the API, where agents fetch the secrets of tasks; empty: Mesos passes them on
  bool only_catalogue_plugins = false;
  /// Host names, "*.DOMAIN" and networks that tenants may make nodes connect to; absent: any.
  std::optional<std::vector<std::string>> destinations = {};

  /// Whether tasks that start now are confined (decision 0047).
  [[nodiscard]] bool confines(const Fleet& head) const { return confine.value_or(head.safe_defaults()); }
};

}  // namespace esaas::state
