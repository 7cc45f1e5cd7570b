// A master of 2.x that starts from nothing counts data nodes: which are restarted for it, and which wait.

#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

/// The only master was placed after the data nodes started, and has waited for three of them for ten minutes.
Scene waiting_master(std::uint32_t data_nodes, std::vector<std::string> members) {
  World world(6);
  world.create({World::group("master", 1, {model::NODE_ROLE_MASTER}),
                World::group("data", data_nodes, {model::NODE_ROLE_DATA})});
  ESAAS_ASSERT(world.settle(), world.show());
  Scene scene{.cluster = world.cluster(), .observation = {}, .settings = world.settings, .now = world.now};
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.set_health_since_at_us(to_us(scene.now));
  state::Node& master = scene.node("master-0");
  master.set_place_seq(999);
  master.mutable_task()->set_joined(false);
  master.mutable_task()->mutable_inputs()->set_awaited_data_nodes(3);
  scene.now += std::chrono::minutes{10};
  scene.observation.observed_at = scene.now;
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.observation.unrecovered_members = std::move(members);
  return scene;
}

/// The same with data-3, which has a place and has never run.
Scene with_added_node(std::vector<std::string> members) {
  Scene scene = waiting_master(4, std::move(members));
  state::Node& added = scene.node("data-3");
  added.clear_task();
  added.clear_ever_joined();
  return scene;
}

std::vector<std::string> killed_by(const reconcile::Plan& plan) {
  std::vector<std::string> nodes;
  for (const auto& action : plan.actions) {
    for (const auto& event : action.events) {
      if (event.has_task_kill_intended()) nodes.push_back(event.task_kill_intended().node());
    }
  }
  return nodes;
}

TEST(ColdStart, WaitsForADataNodeUntilItIsGivenUp) {
  Scene scene = Scene::at_rest(3);
  scene.offers.clear();
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  for (state::Node& node : *scene.cluster.mutable_nodes()) {
    node.mutable_task()->set_joined(false);
    node.mutable_task()->mutable_inputs()->set_awaited_data_nodes(3);
  }
  state::Node& away = scene.node("data-2");
  away.mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  scene.now += std::chrono::hours{48};
  EXPECT_TRUE(scene.holds(rule::kWaitsForMaster, ""));
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
  away.clear_task();
  away.clear_place();
  away.clear_place_status();
  scene.observation.observed_at = scene.now;
  EXPECT_FALSE(scene.plans(action::kRestartStranger)) << "a cluster that is only silent may be serving";
  scene.observation.unrecovered_members = {"data-0", "data-1"};
  EXPECT_TRUE(scene.plans(action::kRestartStranger));
}

TEST(ColdStart, RestartsOnlyDataNodesThatHaveNotFoundTheMaster) {
  EXPECT_EQ(killed_by(waiting_master(3, {"master-0", "data-0", "data-2"}).plan()), std::vector<std::string>{"data-1"});
  EXPECT_TRUE(killed_by(waiting_master(3, {"master-0", "data-0", "data-1", "data-2"}).plan()).empty())
      << "the master is only slow to read its state";
}

TEST(ColdStart, StartsAnAddedNodeAfterAllOthersHaveJoined) {
  EXPECT_TRUE(with_added_node({"master-0", "data-0", "data-1"}).holds(rule::kWaitsForNewestCopy, "data-3"));
  EXPECT_FALSE(with_added_node({"master-0", "data-0", "data-1", "data-2"}).holds(rule::kWaitsForNewestCopy, "data-3"));
}

TEST(ColdStart, HoldsAnAddedNodeBeforeTheMasterAnswers) {
  Scene scene = with_added_node({});
  scene.observation.unrecovered_members.reset();
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, "data-3"));
  scene.node("master-0").clear_task();
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, "data-3"));
  scene.run_version("7.17.28");
  EXPECT_FALSE(scene.holds(rule::kWaitsForNewestCopy, "data-3")) << "it knows which copies are in sync";
}

TEST(ColdStart, IsNotRuledOutByAnAnswerFromBeforeTheMastersCrash) {
  Scene scene = with_added_node({});
  scene.observation.unrecovered_members.reset();
  scene.observation.health.set_status(model::HEALTH_STATUS_GREEN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_GREEN);
  scene.observation.nodes = {"data-0", "data-1", "data-2"};
  scene.observation.observed_at = scene.now - std::chrono::seconds{2};
  scene.node("master-0").mutable_task()->set_state_since_at_us(to_us(scene.now - std::chrono::seconds{1}));
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, "data-3"));
}

TEST(ColdStart, DoesNotHoldAnAddedNodeOfAClusterThatIsOnlySilent) {
  Scene scene = with_added_node({});
  scene.observation.unrecovered_members.reset();
  scene.node("master-0").mutable_task()->set_joined(true);
  EXPECT_FALSE(scene.holds(rule::kWaitsForNewestCopy, "data-3"));
}

TEST(ColdStart, DoesNotHoldAnAddedNodeForOneThatWasGivenUp) {
  Scene scene = with_added_node({"master-0", "data-0", "data-1"});
  state::Node& lost = scene.node("data-2");
  lost.clear_task();
  lost.clear_place();
  lost.clear_place_status();
  EXPECT_FALSE(scene.holds(rule::kWaitsForNewestCopy, "data-3"));
}

}  // namespace
}  // namespace esaas::test
