// Which nodes a master of 7.x without votes on its volume needs for its first election.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

TEST(FirstMasters, IncludeALeavingMemberThatStillRuns) {
  World world;
  world.create({World::group("data", 2)});
  ASSERT_TRUE(world.settle()) << world.show();
  world.end_task("data-0", model::TASK_STATE_KILLED);
  Scene scene{.cluster = world.cluster(), .observation = {}, .now = world.now + std::chrono::minutes{10}};
  scene.settings = world.settings;
  scene.offers = world.offers();
  scene.run_version("7.17.28");
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(1);
  scene.node("data-0").mutable_task()->set_joined(false);
  scene.node("data-1").set_removing(true);
  std::string command;
  for (const auto& action : scene.plan().actions) {
    for (const auto& event : action.events) command += event.task_launch_intended().launch().command();
  }
  EXPECT_THAT(command, testing::HasSubstr("cluster.initial_master_nodes='data-0,data-1'"))
      << "alone, it would found an empty cluster beside the one that has the data";
}

TEST(FirstMasters, AreToldToTheSuccessorOfALostMasterOnlyIfMostAreLost) {
  World world;
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle()) << world.show();
  world.end_task("data-0", model::TASK_STATE_KILLED);
  Scene scene{.cluster = world.cluster(), .observation = {}, .now = world.now + std::chrono::minutes{10}};
  scene.settings = world.settings;
  scene.offers = world.offers();
  scene.run_version("7.17.28");
  const auto command_after_loss_of = [&](const std::string& name) {
    scene.node(name).set_lost_volume_id("former");
    scene.node(name).mutable_task()->set_joined(false);
    std::string command;
    for (const auto& action : scene.plan().actions) {
      for (const auto& event : action.events) command += event.task_launch_intended().launch().command();
    }
    EXPECT_THAT(command, testing::HasSubstr("discovery.seed_hosts"));
    return command;
  };
  EXPECT_THAT(command_after_loss_of("data-0"), testing::Not(testing::HasSubstr("initial_master_nodes")));
  EXPECT_THAT(command_after_loss_of("data-1"), testing::HasSubstr("initial_master_nodes"));
}

}  // namespace
}  // namespace esaas::test
