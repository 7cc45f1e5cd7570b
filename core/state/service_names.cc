#include "core/state/service_names.h"

#include <algorithm>

#include "core/state/isolation.h"
#include "core/state/node_facts.h"

namespace esaas::state {
namespace {

bool wants_service_on(const Cluster& cluster, std::string_view platform) {
  return std::ranges::any_of(cluster.spec().node_groups(), [&](const model::NodeGroup& group) {
    if (!is_proxy(group)) return false;
    const auto is_there = [&](const Node& node) {
      return node.group() == group.name() && has_place(node) && model::platform_of(node.place()) == platform;
    };
    return (group.count() > 0 && model::platform_of(cluster.spec()) == platform) ||
           std::ranges::any_of(cluster.nodes(), is_there);
  });
}

bool gives_up_its_service(const Cluster& cluster) {
  return cluster.phase() == CLUSTER_PHASE_DELETING || cluster.has_deleted();
}

}  // namespace

std::vector<std::string> services_wanted_by(const Cluster& cluster, std::string_view platform) {
  if (!wants_service_on(cluster, platform)) return {};
  std::vector<std::string> names{cluster.name()};
  for (const model::Address& address : cluster.addresses().items()) {
    if (address.inherited() && !std::ranges::contains(names, address.name())) names.push_back(address.name());
  }
  return names;
}

const Cluster* holder_of_service(const FleetState& state, const model::ScheduledPlatform& platform,
                                 std::string_view tenant, std::string_view space, const std::string& name) {
  const auto wants_it = [&](const Cluster& one) {
    return std::ranges::contains(services_wanted_by(one, platform.name), name) &&
           model::namespace_of(platform.namespace_prefix, unshared_tenant_name(one)) == space;
  };
  const Cluster* holder = state.find_cluster(name);
  if (holder != nullptr && !wants_it(*holder)) holder = nullptr;
  if (holder != nullptr && !gives_up_its_service(*holder)) return holder;
  // Clients of a name that was used twice expect the cluster that had it last.
  std::uint64_t newest = 0;
  for (const Cluster* heir : state.clusters_of_tenant(tenant)) {
    for (const model::Address& address : heir->addresses().items()) {
      if (!address.inherited() || address.name() != name || address.since_seq() < newest || !wants_it(*heir)) continue;
      newest = address.since_seq();
      holder = heir;
    }
  }
  return holder;
}

std::vector<std::string> service_names(const Cluster& cluster, const model::Platforms& platforms) {
  std::vector<std::string> all;
  const auto add_those_on = [&](const model::ScheduledPlatform& platform) {
    for (const std::string& name : services_wanted_by(cluster, platform.name)) {
      const std::string in_space =
          name + "." + model::namespace_of(platform.namespace_prefix, unshared_tenant_name(cluster));
      for (const std::string& one : {in_space + ".svc", name, in_space, in_space + ".svc.cluster.local"}) {
        if (!std::ranges::contains(all, one)) all.push_back(one);
      }
    }
  };
  if (const model::ScheduledPlatform* own = platforms.find(model::platform_of(cluster.spec()))) add_those_on(*own);
  std::ranges::for_each(platforms.scheduled, add_those_on);
  return all;
}

}  // namespace esaas::state
