#include "reconcilers/fleet/campaigns/ground.h"

#include "core/state/node_facts.h"

namespace esaas::campaigns {

Tenancy tenancy_of(std::span<const state::Cluster* const> clusters) {
  Tenancy tenancy;
  for (const state::Cluster* cluster : clusters) {
    for (const state::Node& node : cluster->nodes()) {
      if (!state::has_place(node)) continue;
      auto& there = tenancy[node.place().agent_id()];
      if (there.empty() || there.back() != cluster) there.push_back(cluster);
    }
  }
  return tenancy;
}

std::span<const state::Cluster* const> clusters_on(const Tenancy& tenancy, std::string_view agent_id) {
  const auto found = tenancy.find(agent_id);
  if (found == tenancy.end()) return {};
  return found->second;
}

}  // namespace esaas::campaigns
