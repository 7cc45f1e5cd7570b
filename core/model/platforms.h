#pragma once
// The platforms of an installation, what each can do, and which an agent or a cluster is on (decision 0057). Pure.
//
// Agents of Kubernetes are called MACHINE@PLATFORM, so the id in a place or a task tells whose it is. Mesos's ids have
// no @. Shared code asks for a capability, never for the name.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/model.pb.h"

namespace esaas::model {

inline constexpr std::string_view kMesos = "mesos";
/// Where the nodes are that a cluster's owner runs. Nothing can be started or stopped there (decision 0062).
inline constexpr std::string_view kOutside = "outside";

/// What differs between kinds of platforms.
struct PlatformKind {
  std::string_view name;
  std::string_view title;
  std::string_view disk_class;  ///< its word for what a group's disk type names
  /// It offers the resources of agents, and the controller chooses. Otherwise its own scheduler does, by labels that
  /// the log does not have, and it confirms each place before anything is launched there.
  bool makes_offers = false;
  /// A task has its own container and network, and an address that the platform routes to it. The controller's
  /// confinement and firewall do not apply.
  bool isolates_tasks = false;
  bool probes_nodes = false;    ///< it opens connections to their HTTP ports
  bool restarts_tasks = false;  ///< it can run a crashed task's command again
  bool tells_free_disk = false;
  bool has_lasting_folders = false;  ///< for companions
};

inline constexpr PlatformKind kMesosKind{.name = kMesos,
                                         .title = "Mesos",
                                         .disk_class = "disk profile",
                                         .makes_offers = true,
                                         .tells_free_disk = true,
                                         .has_lasting_folders = true};
inline constexpr PlatformKind kKubernetesKind{.name = "kubernetes",
                                              .title = "Kubernetes",
                                              .disk_class = "storage class",
                                              .isolates_tasks = true,
                                              .probes_nodes = true,
                                              .restarts_tasks = true};

inline constexpr PlatformKind kOutsideKind{
    .name = kOutside, .title = "The cluster", .disk_class = "disk", .isolates_tasks = true};

/// Of a task that has a network of its own.
inline constexpr std::uint32_t kHttpPort = 9200;
inline constexpr std::uint32_t kTransportPort = 9300;

/// One that makes no offers.
struct ScheduledPlatform {
  std::string name;
  bool has_snapshot_folder = false;       ///< nodes of a tenant share a file system there
  std::vector<std::string> reaches = {};  ///< platforms whose nodes and its own can connect to each other
  std::string namespace_prefix = "esaas";
};

struct Platforms {
  bool has_mesos = true;
  std::string default_name{kMesos};
  std::vector<ScheduledPlatform> scheduled = {};

  /// Null for Mesos, and for an unknown name.
  [[nodiscard]] const ScheduledPlatform* find(std::string_view name) const;
  [[nodiscard]] std::vector<std::string> names() const;
  [[nodiscard]] bool has_snapshot_folder(std::string_view name) const;
  [[nodiscard]] bool reach_each_other(std::string_view one, std::string_view other) const;
};

/// With an empty machine: of a place that is not scheduled yet.
std::string agent_id_on(std::string_view platform, std::string_view machine);

inline std::string_view platform_of_agent(std::string_view agent_id) {
  const std::size_t at = agent_id.find('@');
  return at == std::string_view::npos ? kMesos : agent_id.substr(at + 1);
}
inline std::string_view platform_of(const Place& place) { return platform_of_agent(place.agent_id()); }
inline std::string_view platform_of(const ClusterSpec& spec) { return spec.has_platform() ? spec.platform() : kMesos; }
/// Of its engine, which may differ from that of its companions.
inline std::string_view engine_platform_of(const ClusterSpec& spec) {
  return spec.outside() ? kOutside : platform_of(spec);
}

inline const PlatformKind& platform_kind(std::string_view platform) {
  if (platform == kOutside) return kOutsideKind;
  return platform == kMesos ? kMesosKind : kKubernetesKind;
}
inline const PlatformKind& platform_kind(const Place& place) { return platform_kind(platform_of(place)); }
inline const PlatformKind& platform_kind(const ClusterSpec& spec) { return platform_kind(platform_of(spec)); }
inline const PlatformKind& platform_kind_at(std::string_view agent_id) {
  return platform_kind(platform_of_agent(agent_id));
}

inline bool has_machine(const Place& place) { return !place.agent_id().starts_with('@'); }

/// What a platform that makes no offers is asked for: a size, without a machine.
Place unscheduled_place(std::string_view platform, const Resources& resources);

/// Twelve hexadecimal digits.
std::string short_digest(std::string_view text);
/// A DNS label: as much of the stem as fits, and a digest of `of`.
std::string label_with_digest(std::string stem, std::string_view of);
/// Of a tenant on a scheduled platform. `tenant` is state::unshared_tenant_name.
std::string namespace_of(std::string_view prefix, std::string_view tenant);

/// Mesos is stored as the absence of a name, as in logs from before there were platforms.
void set_platform(ClusterSpec& spec, std::string_view name);

}  // namespace esaas::model
