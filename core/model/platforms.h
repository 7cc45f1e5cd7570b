#pragma once
// The platforms of an installation, and which of them an agent or a cluster is on (decision 0057). Pure.
//
// A scheduled platform chooses machines itself, as Kubernetes does. Its agents are called MACHINE@PLATFORM, so the id
// in a place, a task or an offer tells whose it is. Mesos's ids have no @.

#include <string>
#include <string_view>
#include <vector>

#include "core/model/model.pb.h"

namespace esaas::model {

inline constexpr std::string_view kMesos = "mesos";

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

inline bool is_scheduled(std::string_view agent_id) { return agent_id.contains('@'); }
inline bool is_scheduled(const Place& place) { return is_scheduled(place.agent_id()); }
inline bool has_machine(const Place& place) { return !place.agent_id().starts_with('@'); }

/// Twelve hexadecimal digits.
std::string short_digest(std::string_view text);
/// A DNS label: as much of the stem as fits, and a digest of `of`.
std::string label_with_digest(std::string stem, std::string_view of);
/// Of a tenant on a scheduled platform. `tenant` is state::unshared_tenant_name.
std::string namespace_of(std::string_view prefix, std::string_view tenant);

/// Mesos is stored as the absence of a name, as in logs from before there were platforms.
void set_platform(ClusterSpec& spec, std::string_view name);

}  // namespace esaas::model
