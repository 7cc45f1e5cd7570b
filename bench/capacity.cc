// What a reading thread spends on room in a large fleet, with one cluster of 5 nodes for every two agents.
//
//   overview/N   the capacity of N agents
//   fitting/N    the dry run of a cluster of 100 nodes that fits
//   too_large/N  the same with nodes that fit nowhere, so that the nearest size is searched for
//
// The limit of each is 20 us an agent.

#include <benchmark/benchmark.h>

#include <memory>
#include <string>

#include "bench/smoke.h"
#include "core/base/assert.h"
#include "reconcilers/fleet/preview/capacity.h"
#include "reconcilers/fleet/preview/fit.h"

namespace esaas::bench {
namespace {

constexpr double kLimitMsPerAgent = 0.02;

state::Cluster cluster_of(std::uint32_t nodes, std::uint32_t mem_mib) {
  state::Cluster cluster;
  cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(nodes);
  group.mutable_resources()->set_cpus_milli(1000);
  group.mutable_resources()->set_mem_mib(mem_mib);
  group.mutable_resources()->set_disk_mib(10'240);
  return cluster;
}

struct Fleet {
  explicit Fleet(std::int64_t agents) {
    for (std::int64_t i = 0; i < agents; ++i) {
      reconcile::AgentStock& agent = stock.agents.emplace_back();
      agent.room.hostname = agent.room.agent_id = "agent-" + std::to_string(i);
      agent.room.ports = {{31000, 32000}};
      agent.total = agent.room.unreserved = {16'000, 16'384 + (i % 31) * 1024, 1'000'000};
    }
    for (std::int64_t first = 0; first < agents; first += 2) {
      state::Cluster cluster = cluster_of(5, 2048);
      for (std::int64_t i = first; i < first + 5; ++i) {
        state::Node& node = *cluster.add_nodes();
        node.set_place_status(state::PLACE_STATUS_RESERVED);
        node.mutable_place()->set_agent_id("agent-" + std::to_string(i % agents));
        *node.mutable_place()->mutable_resources() = cluster.spec().node_groups(0).resources();
      }
      clusters.push_back(std::make_shared<state::Cluster>(std::move(cluster)));
    }
  }

  reconcile::Stock stock;
  std::vector<std::shared_ptr<const state::Cluster>> clusters;
};

template <typename Read>
void measure(benchmark::State& state, const Read& read) {
  const Fleet fleet(state.range(0));
  for ([[maybe_unused]] auto iteration : state) ESAAS_ASSERT(read(fleet), "the answer is as expected");
  state.counters["limit_ms"] = kLimitMsPerAgent * static_cast<double>(state.range(0));
}

reconcile::Fit preview(const Fleet& fleet, std::uint32_t mem_mib) {
  const reconcile::OfferSet room(reconcile::free_room(fleet.stock, {}, fleet.clusters, "shop"));
  return reconcile::fit_of(room, cluster_of(100, mem_mib), false, Time{});
}

void overview(benchmark::State& state) {
  measure(state, [](const Fleet& fleet) {
    return reconcile::capacity_of(fleet.stock, {}, fleet.clusters, {}, Time{}).sum.more_nodes > 0;
  });
}
void fitting(benchmark::State& state) {
  measure(state, [](const Fleet& fleet) { return preview(fleet, 2048).fits; });
}
void too_large(benchmark::State& state) {
  measure(state, [](const Fleet& fleet) { return preview(fleet, 1U << 18U).resources.has_value(); });
}

void fleets(benchmark::internal::Benchmark* bench) {
  for (const std::size_t agents : {size_of_run(770, 200), size_of_run(7'700, 300), size_of_run(77'000, 400)})
    bench->Arg(static_cast<std::int64_t>(agents));
  bench->Unit(benchmark::kMillisecond)->Iterations(static_cast<std::int64_t>(size_of_run(5, 1)));
}

BENCHMARK(overview)->Apply(fleets);
BENCHMARK(fitting)->Apply(fleets);
BENCHMARK(too_large)->Apply(fleets);

}  // namespace
}  // namespace esaas::bench

BENCHMARK_MAIN();
