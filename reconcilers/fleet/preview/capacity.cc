#include "reconcilers/fleet/preview/capacity.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

#include "core/commands/validate.h"
#include "core/state/node_facts.h"
#include "reconcilers/plan/offers/offer_rules.h"

namespace esaas::reconcile {
namespace {

using Amounts = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>;  // memory, CPU, disk

/// Of `esaas cluster create`, for a fleet without data nodes.
constexpr Amounts kFirstSize{1024, 1000, 10'240};
constexpr std::chrono::days kHorizon{3'650};

model::Resources with_usual_size(model::Resources node, SharedClusters clusters) {
  std::map<Amounts, std::uint64_t> counted{{kFirstSize, 0}};
  for (const auto& cluster : clusters) {
    for (const model::NodeGroup& group : cluster->spec().node_groups()) {
      const model::Resources& size = group.resources();
      if (state::holds_data(group)) counted[{size.mem_mib(), size.cpus_milli(), size.disk_mib()}] += group.count();
    }
  }
  const auto [mem, cpus, disk] =
      std::ranges::max_element(counted, {}, [](const auto& one) { return one.second; })->first;
  if (node.mem_mib() == 0) node.set_mem_mib(mem);
  if (node.cpus_milli() == 0) node.set_cpus_milli(cpus);
  if (node.disk_mib() == 0) node.set_disk_mib(disk);
  return node;
}

std::uint64_t room_for_nodes(const Offer& agent, const model::Resources& node, Time now) {
  if (refusals_of({.resources = node,
                   .disk_type = {},
                   .region = {},
                   .any_region = true,
                   .now = now,
                   .offer = agent,
                   .platform = model::platform_of_agent(agent.agent_id)})
          .any())
    return 0;
  const Quantities& free = agent.unreserved;
  return static_cast<std::uint64_t>(
      std::min({free.cpus_milli / node.cpus_milli(), free.mem_mib / node.mem_mib(), free.disk_mib / node.disk_mib()}));
}

std::optional<model::Resources> largest_node_on(const Offer& agent) {
  std::int64_t disk = agent.unreserved.disk_mib;
  for (const OfferedDisk& one : agent.disks) disk = std::max(disk, one.mib);
  const Quantities& free = agent.unreserved;
  if (agent.is_evacuated || free.cpus_milli < command::kCpusMilliMin || free.mem_mib < command::kMemMibMin ||
      disk < command::kDiskMibMin)
    return std::nullopt;
  const auto narrow = [](std::int64_t amount) {
    return static_cast<std::uint32_t>(std::min<std::int64_t>(amount, UINT32_MAX));
  };
  model::Resources node;
  node.set_cpus_milli(narrow(free.cpus_milli));
  node.set_mem_mib(narrow(free.mem_mib));
  node.set_disk_mib(narrow(disk));
  return node;
}

bool is_larger(const model::Resources& one, const std::optional<model::Resources>& other) {
  const auto order = [](const model::Resources& of) { return Amounts{of.mem_mib(), of.cpus_milli(), of.disk_mib()}; };
  return !other || order(one) > order(*other);
}

void add_shares(Shares& sum, const Shares& one) {
  add(sum.total, one.total);
  add(sum.reserved, one.reserved);
  add(sum.free, one.free);
  sum.nodes += one.nodes;
  sum.more_nodes += one.more_nodes;
}

}  // namespace

Capacity capacity_of(const Stock& stock, const state::Fleet& head, SharedClusters clusters, model::Resources node,
                     Time now) {
  std::map<std::string, Shares> ours;
  for (const auto& cluster : clusters) {
    for (const model::Place& place : places_of(*cluster)) add(ours[place.agent_id()].reserved, quantities_of(place));
    for (const state::Node& one : cluster->nodes()) {
      if (state::has_place(one)) ++ours[one.place().agent_id()].nodes;
    }
  }
  Capacity capacity;
  capacity.node = with_usual_size(std::move(node), clusters);
  const std::vector<Offer> room = free_room(stock, head, clusters, {});
  for (std::size_t i = 0; i < room.size(); ++i) {
    const Offer& agent = room[i];
    Shares shares = ours[agent.agent_id];
    shares.total = stock.agents[i].total;
    if (!agent.is_evacuated) shares.free = free_of(agent);
    if (!model::platform_kind_at(agent.agent_id).tells_free_disk)
      shares.free.disk_mib = 0;  // a storage class does not tell its room
    shares.more_nodes = room_for_nodes(agent, capacity.node, now);
    add_shares(capacity.sum, shares);
    capacity.more_in_one_cluster += shares.more_nodes > 0 ? 1 : 0;
    if (const auto largest = largest_node_on(agent); largest && is_larger(*largest, capacity.largest_node))
      capacity.largest_node = largest;
    capacity.agents.push_back({agent.agent_id, agent.hostname, agent.zone, agent.is_evacuated, shares});
  }
  std::ranges::sort(capacity.agents, {}, [](const AgentCapacity& one) { return std::tie(one.hostname, one.agent_id); });
  return capacity;
}

Quantities reserved_in(const state::FleetState& state) {
  Quantities sum;
  for (const auto& [name, cluster] : state.clusters) {
    for (const model::Place& place : places_of(cluster)) add(sum, quantities_of(place));
  }
  return sum;
}

Forecast forecast_of(const Quantities& then, Duration span, const Shares& now) {
  using Days = std::chrono::duration<double, std::chrono::days::period>;
  constexpr std::array<std::pair<std::string_view, std::int64_t Quantities::*>, 3> kResources{
      {{"cpu", &Quantities::cpus_milli}, {"memory", &Quantities::mem_mib}, {"disk", &Quantities::disk_mib}}};
  Forecast forecast;
  Days shortest = kHorizon;
  for (const auto& [name, amount] : kResources) {
    const double daily = static_cast<double>(now.reserved.*amount - then.*amount) / Days(span).count();
    forecast.growth.*amount = std::llround(daily * Days(kForecastSpan).count());
    if (daily <= 0) continue;
    const Days lasts(static_cast<double>(now.free.*amount) / daily);
    if (lasts >= shortest) continue;
    shortest = lasts;
    forecast.lasts = std::chrono::duration_cast<Duration>(lasts);
    forecast.resource = name;
  }
  return forecast;
}

}  // namespace esaas::reconcile
