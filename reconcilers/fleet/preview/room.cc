#include "reconcilers/fleet/preview/room.h"

#include <algorithm>
#include <unordered_map>

#include "core/state/node_facts.h"

namespace esaas::reconcile {

std::vector<model::Place> places_of(const state::Cluster& cluster) {
  std::vector<model::Place> places;
  const auto add_node = [&](const state::Node& node) {
    if (!state::has_place(node)) return;
    model::Place& place = places.emplace_back(node.place());
    if (node.has_growth()) *place.mutable_resources() = node.growth().after();
  };
  for (const state::Node& node : cluster.nodes()) add_node(node);
  for (const state::Rehearsal& rehearsal : cluster.rehearsals()) add_node(rehearsal.node());
  for (const model::Kept& kept : cluster.kept().items()) {
    // It is still listed while a node starts on it.
    if (!kept.has_volume() || std::ranges::count(places, kept.name(), &model::Place::volume_id) > 0) continue;
    places.push_back(only_its_disk(kept.volume()));
  }
  return places;
}

model::Place only_its_disk(model::Place place) {
  place.mutable_resources()->clear_cpus_milli();
  place.mutable_resources()->clear_mem_mib();
  return place;
}

Quantities quantities_of(const model::Place& place) {
  Quantities own = to_quantities(place.resources());
  own.cpus_milli -= place.revocable().cpus_milli();
  own.mem_mib -= place.revocable().mem_mib();
  return own;
}

void occupy(Offer& agent, const model::Place& place, int sign) {
  const auto taken = [sign](const Quantities& of) {
    return Quantities{-sign * of.cpus_milli, -sign * of.mem_mib, -sign * of.disk_mib};
  };
  add_free(agent, taken(quantities_of(place)), place.has_disk_source() ? &place.disk_source() : nullptr);
  add(agent.revocable, taken(to_quantities(place.revocable())));
}

std::vector<Offer> free_room(const Stock& stock, const state::Fleet& head, SharedClusters clusters,
                             std::string_view tenant) {
  std::vector<Offer> agents;
  std::unordered_map<std::string_view, std::size_t> by_id;
  for (const AgentStock& one : stock.agents) {
    by_id.emplace(one.room.agent_id, agents.size());
    Offer& agent = agents.emplace_back(one.room);
    for (const auto& [owner, fixed] : one.by_tenant) {
      if (tenant.empty() || owner == tenant) add_free(agent, fixed, 1);
    }
  }
  for (const auto& cluster : clusters) {
    for (const model::Place& place : places_of(*cluster)) {
      if (const auto found = by_id.find(place.agent_id()); found != by_id.end()) occupy(agents[found->second], place);
    }
  }
  for (const state::Evacuation& one : head.evacuations()) {
    if (const auto found = by_id.find(one.agent_id()); found != by_id.end()) agents[found->second].is_evacuated = true;
  }
  return agents;
}

}  // namespace esaas::reconcile
