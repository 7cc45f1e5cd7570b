// A large fleet is taken in by and by, and what rests costs nothing.

#include <algorithm>

#include "bench/converged_cluster.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

using namespace std::chrono_literals;

class LargeFleet : public ControllerFixture {
 protected:
  state::FleetState fleet_of(std::size_t clusters) {
    state::FleetState fleet = controller_->state();
    fleet.head.add_tenants()->set_name("shop");
    for (std::size_t i = 0; i < clusters; ++i) {
      const std::string name = "c" + std::to_string(i);
      fleet.clusters.emplace(name, bench::converged_cluster(name, 1));
    }
    return fleet;
  }
  void pass(Duration time) {
    now_ += time;
    settle();
  }
  [[nodiscard]] std::size_t polls_of(const std::string& cluster) const {
    return static_cast<std::size_t>(std::ranges::count(ports_.observed, cluster, &ClusterAddress::cluster));
  }
};

TEST_F(LargeFleet, AStartAsksTheTroubledFirstAndTheOthersByAndBy) {
  state::FleetState fleet = fleet_of(2'000);
  fleet.clusters.at("c999").mutable_health()->set_status(model::HEALTH_STATUS_RED);
  begin(std::move(fleet));
  EXPECT_EQ(polls_of("c999"), 1U);
  EXPECT_LT(ports_.observed.size(), 200U);
  pass(2s);
  EXPECT_EQ(ports_.observed.size(), 2'000U);
}

TEST_F(LargeFleet, AtRestItIsAskedLessOftenButBeforeObservationsAreTooOld) {
  options_.poll_idle = 100ms;
  options_.settings.observation_age_max = 900ms;
  begin(fleet_of(1'000));
  reconcile::Observation seen;
  seen.observed_at = now_;
  seen.health = controller_->state().find_cluster("c0")->health();
  seen.nodes = {"data-0"};
  controller_->polls().answered("c0", seen, now_);
  pass(500ms);
  EXPECT_EQ(polls_of("c0"), 1U);
  pass(100ms);
  EXPECT_EQ(polls_of("c0"), 2U);
}

TEST_F(LargeFleet, AStartLooksAtEveryClusterThoughNotInOneTurn) {
  state::FleetState fleet = fleet_of(2'000);
  // The last by name. It looks as if it rested.
  fleet.clusters.at("c999").mutable_spec()->mutable_node_groups(0)->set_count(2);
  begin(std::move(fleet));
  EXPECT_EQ(controller_->state().find_cluster("c999")->nodes_size(), 1);
  pass(1s);
  EXPECT_EQ(controller_->state().find_cluster("c999")->nodes_size(), 2);
}

TEST_F(LargeFleet, ARoleThatHasRestedIsRevivedAndSuppressedAgain) {
  for (const char* tenant : {"shop", "bank"}) ASSERT_TRUE(submit(command::CreateTenant{tenant}));
  subscribe();
  pass(options_.suppress_after);
  EXPECT_EQ(ports_.calls_of(Call::SUPPRESS).size(), 2U);
  pass(1min);
  ports_.calls.clear();
  ASSERT_TRUE(submit(create("search")));
  ASSERT_EQ(ports_.calls_of(Call::REVIVE).size(), 1U);
  offer("offer-1");
  pass(options_.suppress_after);
  ASSERT_EQ(ports_.calls_of(Call::SUPPRESS).size(), 1U);
  EXPECT_EQ(ports_.calls_of(Call::SUPPRESS)[0].suppress().roles(0), "es-shop");
}

}  // namespace
}  // namespace esaas::loop
