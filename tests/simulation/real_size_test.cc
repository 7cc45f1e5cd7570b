// Clusters whose master answers in 20 s, and whose shards recover for ten hours.

#include <gtest/gtest.h>

#include <algorithm>

#include "core/commands/corrections.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;

class LargeCluster {
 public:
  /// Three of the nodes are dedicated masters.
  LargeCluster(const std::string& version, std::uint32_t nodes)
      : simulation_({.is_slow = true, .recovery = 10h, .agents = nodes}), is_guarded_(version.starts_with("2.")) {
    simulation_.boot();
    simulation_.workload().ask(command::CreateTenant{"team"});
    simulation_.pass(1min);
    model::Request request;
    request.mutable_create()->set_name("c");
    request.mutable_create()->set_tenant("team");
    model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
    spec.set_version(version);
    add_group(spec, "master", model::NODE_ROLE_MASTER, 3);
    add_group(spec, "data", model::NODE_ROLE_DATA, nodes - 3);
    simulation_.workload().ask("c", std::move(request));
    EXPECT_TRUE(simulation_.until([&] { return simulation_.settled(); }, 1h));
    IndexMetadata settings;
    settings.shards = 1;
    settings.replicas = 1;
    EXPECT_TRUE(simulation_.elasticsearch().led_cluster("c")->create_index("books", settings));
    simulation_.pass(11h);
  }

  /// Under writes. Returns the virtual time that it took.
  Duration carry_out(model::Request request) {
    const Time began = simulation_.clock().now();
    simulation_.workload().ask("c", std::move(request));
    while (simulation_.clock().now() < began + 100h && !testing::Test::HasFailure()) {
      simulation_.pass(5min);
      simulation_.elasticsearch().write_document("c", "books");
      const state::Cluster& cluster = *simulation_.state().find_cluster("c");
      const state::Operation* operation = simulation_.state().find_operation(cluster.active_operation());
      if (operation == nullptr) break;
      EXPECT_EQ(command::why_stuck(simulation_.state(), cluster, *operation, simulation_.clock().now()), "");
      if (is_guarded_ && operation->request().has_restart()) expect_guard_while_stale();
    }
    EXPECT_TRUE(simulation_.settled());
    for (const std::string& violation : simulation_.report().violations) ADD_FAILURE() << violation;
    return simulation_.clock().now() - began;
  }

 private:
  static void add_group(model::ClusterSpec& spec, const std::string& name, model::NodeRole role, std::uint32_t count) {
    model::NodeGroup& group = *spec.add_node_groups();
    group.set_name(name);
    group.set_count(count);
    group.add_roles(role);
    group.mutable_resources()->set_cpus_milli(500);
    group.mutable_resources()->set_mem_mib(2048);
    group.mutable_resources()->set_disk_mib(1024);
  }

  void expect_guard_while_stale() {
    const model::Place& place = simulation_.state().find_cluster("c")->nodes(0).place();
    const auto seen = simulation_.elasticsearch().observe(place.hostname(), place.http_port(), "c");
    if (!seen || seen->health.status() == model::HEALTH_STATUS_GREEN) return;
    EXPECT_EQ(seen->indices.at(0).initial_shards, "+9999");
  }

  Simulation simulation_;
  bool is_guarded_;
};

void restart_and_shrink(const std::string& version, std::uint32_t nodes) {
  LargeCluster cluster(version, nodes);
  model::Request request;
  request.mutable_restart();
  EXPECT_GT(cluster.carry_out(request), 20h) << "both copies recover";
  request.mutable_scale()->set_group("data");
  request.mutable_scale()->set_count(2);
  cluster.carry_out(request);
}

TEST(LongRecoveries, AreGuardedAndNeverCountAsStuck) { restart_and_shrink("2.3.3", 5); }

TEST(Seeds, FiftyNodesRecoverForTenHours) {
  for (const char* version : {"2.3.3", "7.17.28"}) restart_and_shrink(version, 50);
}

}  // namespace
}  // namespace esaas::simulation
