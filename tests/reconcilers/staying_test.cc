// A node that is wanted again while it is being drained.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using testing::IsEmpty;

World without_spare_agent(std::uint32_t replicas) {
  World world(4);
  world.create({World::group("data", 4)});
  EXPECT_TRUE(world.settle());
  world.index("logs", 4, replicas);
  return world;
}

TEST(Staying, ABlockedDrainEndsWithoutASpareAgent) {
  World world = without_spare_agent(3);
  world.scale("data", 2);
  ASSERT_FALSE(world.settle(20));
  world.give_up_operation();
  world.scale("data", 4);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.events_of(event::Event::kNodeRemovalCancelled).size(), 2U);
  EXPECT_THAT(world.events_of(event::Event::kTaskKillIntended), IsEmpty());
}

TEST(Staying, IsSafeAtEveryStepOfTheRemoval) {
  for (int rounds = 1; rounds < 12; ++rounds) {
    SCOPED_TRACE(rounds);
    World world = without_spare_agent(1);
    world.scale("data", 3);
    for (int i = 0; i < rounds; ++i) world.round();
    const bool is_draining = world.has_node("data-3") && world.node("data-3").drain() != state::DRAIN_STATUS_FINISHED;
    if (!world.cluster().active_operation().empty()) world.give_up_operation();
    world.scale("data", 4);
    ASSERT_TRUE(world.settle()) << world.show();
    EXPECT_EQ(world.has_node("data-3"), is_draining);
    for (const state::Node& node : world.cluster().nodes()) EXPECT_EQ(node.drain(), state::DRAIN_STATUS_NONE);
    EXPECT_THAT(world.excluded, IsEmpty());
    EXPECT_THAT(world.violations, IsEmpty());
  }
}

TEST(Staying, TheReplacementLeavesWhenAResizeIsTakenBack) {
  World world(4);
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle());
  world.index("logs", 4, 1);
  world.resize("data", 768);
  for (int i = 0; i < 60 && !world.node("data-0").removing(); ++i) world.round();
  ASSERT_TRUE(world.node("data-0").removing()) << world.show();
  world.give_up_operation();
  world.resize("data", 1024);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.joined(), testing::ElementsAre("data-0", "data-1", "data-2"));
  EXPECT_THAT(world.violations, IsEmpty());
}

}  // namespace
}  // namespace esaas::test
