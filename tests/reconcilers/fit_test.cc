// What a preview says about room, held against what the reconcilers then do; and the capacity of a fleet.

#include "reconcilers/fleet/preview/fit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/fleet/preview/capacity.h"
#include "tests/reconcilers/world.h"
#include "tests/support/prng.h"

namespace esaas::reconcile {
namespace {

using test::World;
using ::testing::HasSubstr;

/// Of the group "data", which is created if the world has no cluster.
struct WantedGroup {
  std::uint32_t count;
  std::uint32_t mem_mib;

  [[nodiscard]] model::NodeGroup group() const {
    model::NodeGroup made = World::group("data", count);
    made.mutable_resources()->set_mem_mib(mem_mib);
    return made;
  }

  [[nodiscard]] Fit preview(const World& world) const {
    state::Cluster after = world.exists() ? world.cluster() : state::Cluster();
    after.set_phase(state::CLUSTER_PHASE_RUNNING);
    after.mutable_spec()->clear_node_groups();
    *after.mutable_spec()->add_node_groups() = group();
    return fit_of(OfferSet(world.offers()), after, false, world.now);
  }

  [[nodiscard]] bool is_reached_in(World world) const {
    if (!world.exists()) {
      world.create({group()});
    } else if (count != world.cluster().spec().node_groups(0).count()) {
      world.scale("data", count);
    } else {
      world.resize("data", mem_mib);
    }
    return world.settle(80) && world.outcomes.back() == "succeeded";
  }
};

TEST(Fit, AgreesWithTheReconcilersAndOffersWhatTheyCanDo) {
  int fitting = 0;
  int offered = 0;
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    SCOPED_TRACE(seed);
    test::Prng dice(seed);
    const auto from = [&](std::uint64_t low, std::uint64_t high) {
      return static_cast<std::uint32_t>(dice.between(low, high));
    };
    World world(static_cast<int>(from(4, 6)));
    for (test::WorldAgent& agent : world.agents) agent.free.mem_mib = 1024 * std::int64_t{from(1, 5)};
    world.settings.growth_patience = std::chrono::seconds{3};
    WantedGroup wanted{from(3, 6), 1024 * from(1, 3)};
    if (seed % 3 != 0) {
      world.create({World::group("data", 3)});
      ASSERT_TRUE(world.settle());
      wanted = seed % 3 == 1 ? WantedGroup{from(4, 7), 1024} : WantedGroup{3, 1024 * from(2, 5)};
    }
    const Fit fit = wanted.preview(world);
    EXPECT_EQ(fit.fits, wanted.is_reached_in(world)) << fit.text;
    fitting += fit.fits ? 1 : 0;
    offered += fit.count || fit.resources ? 1 : 0;
    if (fit.count) {
      EXPECT_TRUE((WantedGroup{*fit.count, wanted.mem_mib}.is_reached_in(world))) << fit.text;
      EXPECT_FALSE((WantedGroup{*fit.count + 1, wanted.mem_mib}.preview(world).fits)) << fit.text;
    }
    if (fit.resources) {
      EXPECT_TRUE((WantedGroup{wanted.count, fit.resources->mem_mib()}.is_reached_in(world))) << fit.text;
      EXPECT_FALSE((WantedGroup{wanted.count, fit.resources->mem_mib() + 512}.preview(world).fits)) << fit.text;
    }
  }
  EXPECT_GT(fitting, 10);
  EXPECT_GT(offered, 10);
}

class FleetRoom : public ::testing::Test {
 protected:
  FleetRoom() {
    for (const Offer& whole : world_.offers()) stock_.agents.push_back({.room = whole, .total = whole.unreserved});
    world_.create({World::group("data", 3)});
    EXPECT_TRUE(world_.settle());
    clusters_.push_back(std::make_shared<state::Cluster>(world_.cluster()));
  }
  Capacity capacity(const model::Resources& node = {}) {
    return capacity_of(stock_, world_.state.head, clusters_, node, world_.now);
  }
  EvacuationFit evacuate(const std::string& agent) {
    world_.state.head.add_evacuations()->set_agent_id(agent);
    return fit_of_evacuation(OfferSet(free_room(stock_, world_.state.head, clusters_, "")), clusters_, agent,
                             world_.now, world_.settings.proxy_move_max);
  }
  [[nodiscard]] std::string agent_of(const std::string& node) const { return world_.node(node).place().agent_id(); }

  World world_{4};  // each with 8 cores, 16 GiB and 100,000 MiB
  Stock stock_;
  std::vector<std::shared_ptr<const state::Cluster>> clusters_;
};

TEST_F(FleetRoom, WhatIsFreeIsWhatTheAgentsWouldOffer) {
  const Capacity seen = capacity();
  ASSERT_EQ(seen.agents.size(), 4U);
  for (std::size_t i = 0; i < 4; ++i) {
    EXPECT_EQ(seen.agents[i].shares.free.mem_mib, world_.agents[i].free.mem_mib);
    EXPECT_EQ(seen.agents[i].shares.free.disk_mib, world_.agents[i].free.disk_mib);
  }
  EXPECT_EQ(seen.sum.reserved.cpus_milli, 3000);
  EXPECT_EQ(seen.node.disk_mib(), 2048U) << "the size that most nodes have";
  EXPECT_EQ(seen.sum.more_nodes, 4U * 8 - 3);
  EXPECT_EQ(seen.more_in_one_cluster, 4U);
  EXPECT_EQ(seen.largest_node.value_or(model::Resources()).mem_mib(), 16384U);
  model::Resources large;
  large.set_mem_mib(16'000);
  EXPECT_EQ(capacity(large).sum.more_nodes, 1U);
}

TEST_F(FleetRoom, AnEvacuatedAgentHasNoRoomAndItsNodesNeedAnother) {
  const EvacuationFit first = evacuate(agent_of("data-0"));
  EXPECT_TRUE(first.fit.fits);
  EXPECT_THAT(first.consequences.front(), HasSubstr("search/data-0 can move, for example to 127.0.1."));
  EXPECT_EQ(capacity().sum.more_nodes, 3U * 8 - 2);
  for (AgentStock& agent : stock_.agents) agent.room.unreserved.mem_mib = 1000;
  const EvacuationFit second = evacuate(agent_of("data-1"));
  EXPECT_FALSE(second.fit.fits);
  EXPECT_THAT(second.consequences.front(), HasSubstr("search/data-1 has to stay until there is room."));
}

TEST_F(FleetRoom, WhatIsReservedForOneTenantIsNoRoomForAnother) {
  stock_.agents[0].by_tenant["shop"].unreserved.mem_mib = 500;
  const auto free_for = [&](std::string_view tenant) {
    return free_room(stock_, world_.state.head, clusters_, tenant).front().unreserved.mem_mib;
  };
  EXPECT_EQ(free_for("shop"), free_for("other") + 500);
}

TEST(Forecast, NamesTheResourceThatIsUsedUpFirst) {
  const Shares now{.reserved = {2000, 4000, 9000}, .free = {10'000, 3000, 1}};
  const Forecast growing = forecast_of({1000, 1000, 9500}, std::chrono::days{10}, now);
  EXPECT_EQ(growing.resource, "memory");
  EXPECT_EQ(growing.lasts, Duration{std::chrono::days{10}});
  EXPECT_EQ(growing.growth.mem_mib, 9000);
  EXPECT_EQ(growing.growth.disk_mib, -1500);
  EXPECT_FALSE(forecast_of(now.reserved, std::chrono::days{10}, now).lasts);
}

}  // namespace
}  // namespace esaas::reconcile
