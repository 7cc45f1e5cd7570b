// What a standby reports of a cluster at rest whose nodes are to be restarted.

#include "reconcilers/fleet/preview/plan_watch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using reconcile::PlanWatch;

std::vector<PlanWatch::Difference> reported_of(const World& world) {
  PlanWatch watch(world.settings);
  watch.begin(world.state, world.now);
  EXPECT_THAT(watch.look(world.state, world.now + PlanWatch::kGrace), testing::IsEmpty());
  return watch.look(world.state, world.now + 2 * PlanWatch::kGrace);
}

TEST(StandbysPlan, DiffersOnlyWhileTheLeaderGivesNoReasonToWait) {
  World world;
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle()) << world.show();
  state::Cluster& cluster = world.state.clusters.at(World::kName);
  model::Setting& setting = *cluster.mutable_spec()->mutable_node_groups(0)->add_settings();
  setting.set_key("indices.fielddata.cache.size");
  setting.set_value("10%");
  const auto reported = reported_of(world);
  ASSERT_EQ(reported.size(), 1U);
  EXPECT_THAT(reported.front().what, testing::HasSubstr(action::kBeginRestart));
  state::Hold& hold = *cluster.add_holds();
  hold.set_rule(rule::kShardsAreAssignedAgain);
  hold.set_node("data-2");
  EXPECT_THAT(reported_of(world), testing::IsEmpty());
}

TEST(StandbysPlan, DoesNotFinishAnOperationThatWaitsForASettingOfIndices) {
  World world;
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle()) << world.show();
  world.scale("data", 4);
  state::Cluster& cluster = world.state.clusters.at(World::kName);
  cluster.mutable_spec()->mutable_node_groups(0)->set_count(3);
  // One that has nothing left to do, and needs no answer of Elasticsearch to end.
  world.state.operations.at(cluster.active_operation()).mutable_request()->mutable_proxies()->set_count(0);
  const auto reported = reported_of(world);
  ASSERT_EQ(reported.size(), 1U);
  EXPECT_THAT(reported.front().what, testing::HasSubstr(action::kFinishOperation));
  cluster.add_holds()->set_rule(rule::kWaitsForRecoveryGuard);
  EXPECT_THAT(reported_of(world), testing::IsEmpty());
}

}  // namespace
}  // namespace esaas::test
