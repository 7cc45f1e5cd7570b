// Nodes that hang or start slowly, the restart of one node, and the times that a cluster sets for them.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/commands/corrections.h"
#include "core/commands/drills.h"
#include "core/commands/validate.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

class SickNodes : public testing::Test {
 protected:
  void create(std::uint32_t nodes, std::uint32_t replicas) {
    world_.create({World::group("data", nodes)});
    ASSERT_TRUE(world_.settle()) << world_.show();
    world_.index("books", 3, replicas);
    pass_minutes(1);
  }
  void pass_minutes(int count) {
    for (int i = 0; i < count * 6; ++i) {
      world_.now += std::chrono::seconds{9};
      world_.round();
    }
  }
  void restart_node(const std::string& name) {
    model::Request request;
    request.mutable_restart()->set_node(name);
    world_.submit(request);
  }
  [[nodiscard]] std::string killed() const {
    std::string names;
    for (const auto& event : world_.events_of(event::Event::kTaskKillIntended))
      names += event.task_kill_intended().node();
    return names;
  }
  [[nodiscard]] std::string advice() const {
    std::string text;
    for (const state::Hold& hold : world_.cluster().holds()) text += hold.why();
    return text;
  }

  World world_;
};

TEST_F(SickNodes, OnlyTheNamedOneRestarts) {
  create(3, 1);
  restart_node("data-1");
  ASSERT_TRUE(world_.settle()) << world_.show();
  EXPECT_EQ(killed(), "data-1");
  EXPECT_EQ(world_.outcomes.back(), "succeeded");
  world_.restart();
  ASSERT_TRUE(world_.settle()) << world_.show();
  EXPECT_EQ(world_.node("data-1").attempt(), 3U);
  EXPECT_THAT(world_.violations, testing::IsEmpty());
}

TEST_F(SickNodes, AHungOneIsRestartedOnceAndItsSlowStartIsLeftAlone) {
  create(3, 1);
  world_.strangers = {"data-2"};
  pass_minutes(9);
  EXPECT_EQ(killed(), "");
  pass_minutes(30);
  EXPECT_EQ(killed(), "data-2");
}

TEST_F(SickNodes, AHungOneWithTheOnlyCopyWaitsForAPerson) {
  create(3, 0);
  world_.strangers = {"data-2"};
  pass_minutes(30);
  EXPECT_EQ(killed(), "");
  EXPECT_THAT(advice(), testing::HasSubstr("esaas cluster restart search --node data-2"));
  restart_node("data-2");
  pass_minutes(1);
  EXPECT_EQ(killed(), "data-2");
}

TEST_F(SickNodes, OneThatHangsWhileItLeavesCanBeRestarted) {
  create(3, 0);
  world_.scale("data", 2);
  world_.strangers = {"data-2"};
  pass_minutes(3);
  ASSERT_TRUE(world_.node("data-2").removing()) << world_.show();
  EXPECT_EQ(killed(), "");
  EXPECT_THAT(advice(), testing::HasSubstr("esaas cluster restart search --node data-2"));
  restart_node("data-2");
  pass_minutes(1);
  EXPECT_EQ(killed(), "data-2") << world_.show();
  world_.strangers.clear();
  ASSERT_TRUE(world_.settle()) << world_.show();
  EXPECT_EQ(world_.cluster().nodes_size(), 2);
  EXPECT_THAT(world_.violations, testing::ElementsAre("data-2 is killed with the last copy of books")) << "as asked";
}

TEST_F(SickNodes, OneThatIsAwayStaysWhenItsRemovalIsCancelled) {
  create(3, 2);
  world_.scale("data", 2);
  pass_minutes(1);
  world_.strangers = {"data-2"};
  pass_minutes(1);
  ASSERT_TRUE(world_.node("data-2").removing());
  world_.control(command::OperationVerb::kCancel);
  pass_minutes(1);
  EXPECT_FALSE(world_.node("data-2").removing());
  EXPECT_EQ(world_.cluster().nodes_size(), 3) << "a replacement would need a spare machine";
}

TEST_F(SickNodes, TheOnlyMasterOfASilentClusterNeedsNoOverride) {
  create(1, 0);
  world_.elasticsearch_is_silent = true;
  pass_minutes(11);
  EXPECT_THAT(advice(), testing::AllOf(testing::HasSubstr("--node data-0"), testing::Not(testing::HasSubstr("vote"))));
  restart_node("data-0");
  pass_minutes(1);
  EXPECT_EQ(killed(), "data-0");
}

TEST_F(SickNodes, OneOfASilentClusterThatMayStillServeWaitsAndCanBeCancelled) {
  create(3, 1);
  world_.elasticsearch_is_silent = true;
  restart_node("data-0");
  pass_minutes(20);
  EXPECT_TRUE(world_.has_hold(rule::kHealthUnknown));
  world_.control(command::OperationVerb::kCancel);
  world_.elasticsearch_is_silent = false;
  pass_minutes(2);
  EXPECT_EQ(killed(), "");
}

TEST_F(SickNodes, AStartIsStuckOnlyAfterTheClustersOwnTime) {
  create(3, 1);
  model::Request request;
  request.mutable_policies()->mutable_policies()->set_node_start_s(0);
  EXPECT_FALSE(command::validate(request.policies()));
  request.mutable_policies()->mutable_policies()->set_node_start_s(1800);
  world_.submit(request);
  world_.strangers = {"data-2"};
  restart_node("data-2");
  const auto why_stuck = [&] {
    return command::why_stuck(world_.state, world_.cluster(),
                              *world_.state.find_operation(world_.cluster().active_operation()), world_.now);
  };
  pass_minutes(29);
  EXPECT_EQ(why_stuck(), "");
  pass_minutes(3);
  EXPECT_EQ(why_stuck(), "because data-2 does not start");
}

TEST(LongDrill, GoesOnWhileShardsAreRestored) {
  state::Cluster twin;
  twin.set_bootstrapped(true);
  twin.mutable_health()->set_status(model::HEALTH_STATUS_RED);
  EXPECT_FALSE(command::is_drill_overdue(twin, Time{} + std::chrono::hours{23}));
  EXPECT_TRUE(command::is_drill_overdue(twin, Time{} + std::chrono::hours{25}));
  model::Health seen = twin.health();
  EXPECT_FALSE(command::is_restoring(twin, seen));
  seen.set_initializing_shards(1);
  EXPECT_TRUE(command::is_restoring(twin, seen));
  seen.Clear();
  seen.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_TRUE(command::is_restoring(twin, seen)) << "one missed answer";
}

}  // namespace
}  // namespace esaas::test
