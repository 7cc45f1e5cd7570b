// How nodes leave when the world is not perfect.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/facts/returning.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// Four nodes with shards on all of them.
World full_world(std::uint32_t replicas = 1) {
  World world(6);
  world.create({World::group("data", 4)});
  EXPECT_TRUE(world.settle());
  world.index("logs", 4, replicas);
  return world;
}

/// Otherwise it is launched and killed for as long as the cluster is silent.
TEST(Leaving, AProxyThatHasStoppedIsNotStartedAgainForASilentCluster) {
  Scene scene = Scene::at_rest(1);
  *scene.cluster.mutable_spec()->add_node_groups() = World::group("proxy", 0, {model::NODE_ROLE_PROXY});
  state::Node proxy = scene.node("data-0");
  proxy.set_group("proxy");
  proxy.set_removing(true);
  proxy.mutable_task()->set_state(model::TASK_STATE_KILLED);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.now += std::chrono::hours{1};
  const reconcile::Input input = scene.input();
  EXPECT_FALSE(reconcile::must_start_again(reconcile::View(input), proxy));
  proxy.set_group("data");
  EXPECT_TRUE(reconcile::must_start_again(reconcile::View(input), proxy));
}

TEST(Leaving, NothingIsStoppedWhileElasticsearchIsSilent) {
  World world = full_world();
  world.scale("data", 3);
  world.elasticsearch_is_silent = true;
  EXPECT_FALSE(world.settle(60));
  EXPECT_TRUE(world.has_hold(rule::kHealthUnknown));
  EXPECT_THAT(world.events_of(event::Event::kTaskKillIntended), IsEmpty());
  world.elasticsearch_is_silent = false;
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_FALSE(world.has_node("data-3"));
  EXPECT_THAT(world.violations, IsEmpty());
}

/// It may have formed and have documents already, although it has not answered once.
TEST(Leaving, NothingIsStoppedOfAClusterThatWasNeverHeardOf) {
  World world(4);
  world.elasticsearch_is_silent = true;
  world.create({World::group("data", 3)});
  for (int i = 0; i < 10; ++i) world.round();
  ASSERT_EQ(world.node("data-2").task().state(), model::TASK_STATE_RUNNING) << world.show();
  world.give_up_operation();
  world.scale("data", 2);
  for (int i = 0; i < 120; ++i) world.round();
  EXPECT_TRUE(world.node("data-2").removing());
  EXPECT_THAT(world.events_of(event::Event::kTaskKillIntended), IsEmpty());
  world.elasticsearch_is_silent = false;
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_FALSE(world.has_node("data-2"));
}

TEST(Leaving, SilenceInTheMiddleOfADrainStopsNothing) {
  World world = full_world();
  world.scale("data", 3);
  world.round();
  ASSERT_EQ(world.node("data-3").drain(), state::DRAIN_STATUS_BEGAN);
  world.elasticsearch_is_silent = true;
  EXPECT_FALSE(world.settle(60));
  EXPECT_THAT(world.events_of(event::Event::kTaskKillIntended), IsEmpty());
}

TEST(Leaving, ADrainThatCanNotEndIsNotBegun) {
  World world = full_world(3);
  world.scale("data", 3);
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kTooFewNodesForReplicas));
  EXPECT_THAT(world.excluded, IsEmpty());
  world.indices["logs"].replicas = 1;  // as its hold asks for
  for (auto& copies : world.indices["logs"].shards) copies.resize(2);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, ClosedIndicesAreWaitedFor) {
  World world = full_world();
  world.closed_indices = {"old"};
  world.scale("data", 3);
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kClosedIndicesDoNotMove));
  world.closed_indices.clear();
  ASSERT_TRUE(world.settle()) << world.show();
}

TEST(Leaving, AnExclusionThatElasticsearchForgotIsPutAgain) {
  World world = full_world();
  world.scale("data", 3);
  world.round();
  ASSERT_THAT(world.excluded, ElementsAre("data-3"));
  world.excluded.clear();  // a full restart forgets transient settings
  world.round();
  EXPECT_THAT(world.excluded, ElementsAre("data-3"));
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, AnAnswerFromBeforeTheDrainDoesNotEndIt) {
  World world = full_world();
  world.scale("data", 3);
  world.round();
  ASSERT_EQ(world.node("data-3").drain(), state::DRAIN_STATUS_BEGAN);
  ASSERT_TRUE(world.has_hold(rule::kDrainWaitsForShards));
  reconcile::Observation early = world.observe_now();
  early.observed_at = world.now - std::chrono::microseconds{1};
  std::erase_if(early.shards, [](const auto& copy) { return copy.node == "data-3"; });
  const auto drains_with = [&](const reconcile::Observation& seen) {
    const auto plan = reconcile::reconcile({.cluster = world.cluster(),
                                            .operation = nullptr,
                                            .observation = &seen,
                                            .offers = {},
                                            .settings = world.settings,
                                            .now = world.now,
                                            .next_seq = 1});
    return std::ranges::any_of(plan.actions, [](const auto& action) { return action.name == action::kFinishDrain; });
  };
  EXPECT_FALSE(drains_with(early));
  reconcile::Observation late = early;
  late.observed_at = world.now + std::chrono::microseconds{1};
  EXPECT_TRUE(drains_with(late));
}

TEST(Leaving, AnAnswerFromBeforeAllNodesStoppedDoesNotEndADrain) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(2);
  state::Node& crashed = scene.node("data-2");
  crashed.set_removing(true);
  crashed.mutable_task()->set_state(model::TASK_STATE_FAILED);
  std::erase(scene.observation.nodes, "data-2");
  EXPECT_TRUE(scene.plans(action::kFinishDrain));
  for (const char* name : {"data-0", "data-1"}) scene.node(name).mutable_task()->set_state(model::TASK_STATE_KILLED);
  EXPECT_FALSE(scene.plans(action::kFinishDrain));
}

TEST(Leaving, ALeavingNodeThatCrashedIsNotNeededWhileNothingIsRed) {
  World world = full_world();
  world.scale("data", 3);
  world.round();
  world.end_task("data-3", model::TASK_STATE_FAILED);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.events_of(event::Event::kTaskLaunchIntended).size(), 4U);
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, ALeavingNodeThatCrashedWithTheOnlyCopyIsStartedAgainToHandItOver) {
  World world = full_world(0);
  world.scale("data", 3);
  world.round();
  world.end_task("data-3", model::TASK_STATE_FAILED);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.events_of(event::Event::kTaskLaunchIntended).size(), 5U);
  EXPECT_FALSE(world.has_node("data-3"));
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, ANodeThatWasAMemberBetweenTwoLooksHandsOverWhatItTook) {
  World world(14);
  world.create({World::group("data", 2)});
  ASSERT_TRUE(world.settle());
  world.scale("data", 3);
  world.round();
  ASSERT_EQ(world.node("data-2").task().state(), model::TASK_STATE_RUNNING);
  ASSERT_FALSE(world.node("data-2").ever_joined());
  world.index("taken", 3, 0);
  world.scale("data", 2);
  world.end_task("data-2", model::TASK_STATE_FAILED);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_FALSE(world.has_node("data-2"));
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, ANodeThatWasAMemberBetweenTwoLooksHandsOverAlsoWhenItsFailuresAreCountedAnew) {
  World world(14);
  world.create({World::group("data", 2)});
  ASSERT_TRUE(world.settle());
  world.scale("data", 3);
  world.round();
  ASSERT_FALSE(world.node("data-2").ever_joined());
  world.index("taken", 3, 0);
  world.give_up_operation();
  world.scale("data", 2);
  world.end_task("data-2", model::TASK_STATE_FAILED);
  state::Node& node = *state::find_node(world.state.clusters.at(World::kName), "data-2");
  node.set_removing(true);  // before it could be launched again as one that stays
  node.set_failures(0);     // as `configure` does
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_FALSE(world.has_node("data-2"));
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, AnUnseenNodeGetsAnotherStartIfItsAgentsDrainEndedTheSecond) {
  Scene scene = Scene::at_rest(3);
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  state::Node& node = scene.node("data-2");
  node.set_ever_joined(false);
  node.set_failures(2);
  node.mutable_task()->set_joined(false);
  const auto may_have_joined = [&] {
    const reconcile::Input input = scene.input();
    return reconcile::may_have_joined_unseen(reconcile::View(input), node);
  };
  EXPECT_TRUE(may_have_joined()) << "it runs";
  node.mutable_task()->set_state(model::TASK_STATE_KILLED);
  node.mutable_task()->set_state_since_at_us(to_us(scene.now));  // after the cluster turned red
  EXPECT_FALSE(may_have_joined());
  node.mutable_task()->set_reason("REASON_AGENT_DRAINING");
  EXPECT_TRUE(may_have_joined());
}

TEST(Leaving, AnUnseenNodeThatFailedDuringAnOutageGetsAnotherStartIfTheClusterReturnsRed) {
  Scene scene = Scene::at_rest(3);
  state::Node& node = scene.node("data-2");
  node.set_ever_joined(false);
  node.set_failures(3);
  node.mutable_task()->set_joined(false);
  node.mutable_task()->set_state(model::TASK_STATE_FAILED);
  const auto may_have_joined = [&](model::HealthStatus status, Duration failed_after_answer) {
    scene.observation.health.set_status(status);
    scene.cluster.mutable_health()->set_status(status);
    node.mutable_task()->set_state_since_at_us(
        to_us(from_us(scene.cluster.health_since_at_us()) + failed_after_answer));
    const reconcile::Input input = scene.input();
    return reconcile::may_have_joined_unseen(reconcile::View(input), node);
  };
  EXPECT_TRUE(may_have_joined(model::HEALTH_STATUS_RED, -std::chrono::seconds{1}));
  EXPECT_FALSE(may_have_joined(model::HEALTH_STATUS_RED, std::chrono::seconds{1})) << "that start has failed too";
}

TEST(Leaving, TheOnlyNodeIsReplacedThoughItsReplicasNeverHadRoom) {
  World world(4);
  world.create({World::group("data", 1)});
  ASSERT_TRUE(world.settle());
  world.index("logs", 2, 1);
  world.resize("data", 2048);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_FALSE(world.has_node("data-0"));
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, ANodeThatNeverGotAPlaceJustGoes) {
  World world(3);
  world.create({World::group("data", 3)});
  ASSERT_TRUE(world.settle());
  world.scale("data", 5);
  EXPECT_FALSE(world.settle(10));
  EXPECT_TRUE(world.has_hold(rule::kWaitsForOffer));
  world.give_up_operation();
  world.scale("data", 3);
  ASSERT_TRUE(world.settle(10)) << world.show();
  EXPECT_THAT(world.events_of(event::Event::kTaskKillIntended), IsEmpty());
}

TEST(Leaving, AKillWithoutAnAnswerIsRepeated) {
  World world = full_world();
  world.kills_are_lost = true;
  world.scale("data", 3);
  EXPECT_FALSE(world.settle(15));
  ASSERT_EQ(world.events_of(event::Event::kTaskKillIntended).size(), 1U);
  world.kills_are_lost = false;
  ASSERT_TRUE(world.settle(30)) << world.show();
  EXPECT_EQ(world.events_of(event::Event::kTaskKillIntended).size(), 1U);
}

/// data-1 leaves with a replica that has nowhere to go, and its kill is due to be repeated.
Scene leaving_with_a_replica() {
  Scene scene = Scene::at_rest(2);
  state::Node& node = scene.node("data-1");
  node.set_removing(true);
  node.set_drain(state::DRAIN_STATUS_FINISHED);
  node.mutable_task()->set_kill_intended(true);
  node.mutable_task()->set_kill_intended_at_us(to_us(scene.now));
  scene.cluster.set_minimum_master_nodes_intended(1);
  scene.cluster.set_minimum_master_nodes_applied(1);
  scene.observation.minimum_master_nodes = 1;
  scene.observation.excluded_nodes = {"data-1"};
  scene.observation.indices = {
      {.name = "books", .shards = 1, .replicas = 1, .auto_expand_replicas = "0-1", .initial_shards = "+9999"}};
  scene.observation.shards = {{.index = "books",
                               .shard = 0,
                               .primary = true,
                               .state = reconcile::ShardState::kStarted,
                               .node = "data-0",
                               .relocating_to = {}},
                              {.index = "books",
                               .shard = 0,
                               .primary = false,
                               .state = reconcile::ShardState::kStarted,
                               .node = "data-1",
                               .relocating_to = {}}};
  scene.observation.node_infos = {{.name = "data-0", .version = "2.3.3", .plugins = {}, .attributes = {}}};
  scene.now += scene.settings.kill_repeat;
  scene.observation.observed_at = scene.now;
  return scene;
}

TEST(Leaving, AMasterStaysUntilARaisedQuorumIsConfirmed) {
  Scene scene = leaving_with_a_replica();
  scene.node("data-1").mutable_task()->set_kill_intended(false);
  scene.cluster.set_minimum_master_nodes_intended(2);
  EXPECT_TRUE(scene.holds(rule::kKeepsQuorumOfMasters, "data-1"));
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
  scene.cluster.set_minimum_master_nodes_applied(2);
  EXPECT_FALSE(scene.plans(action::kStopNode));
  EXPECT_TRUE(scene.plans(action::kSetMinimumMasterNodes));
}

TEST(Leaving, ANodeThatKeepsReplicasOf2xIsGuardedFirst) {
  Scene scene = leaving_with_a_replica();
  scene.node("data-1").mutable_task()->set_kill_intended(false);
  scene.observation.indices[0].initial_shards.clear();
  EXPECT_FALSE(scene.plans(action::kStopNode));
  EXPECT_TRUE(scene.holds(rule::kWaitsForRecoveryGuard, "data-1"));
}

TEST(Leaving, ANodeThatKeepsReplicasStopsOnlyWhileTheOtherCopiesAnswer) {
  for (const bool is_repeated : {false, true}) {
    Scene scene = leaving_with_a_replica();
    scene.node("data-1").mutable_task()->set_kill_intended(is_repeated);
    const auto stops = [&] {
      const reconcile::Plan plan = scene.plan();
      return std::ranges::any_of(plan.repeats, &event::Event::has_task_kill_intended) ||
             std::ranges::any_of(plan.actions,
                                 [](const auto& one) { return one.events.at(0).has_task_kill_intended(); });
    };
    EXPECT_TRUE(stops());
    scene.observation.node_infos.clear();  // the master still lists it
    EXPECT_FALSE(stops());
    EXPECT_TRUE(scene.plan().holds.at(0).why.starts_with("data-0 does not answer"));
  }
}

TEST(Leaving, SeveralNodesDrainAtOnceAndStopOneAfterAnother) {
  World world(8);
  world.create({World::group("data", 6)});
  ASSERT_TRUE(world.settle());
  world.index("logs", 6, 1);
  world.scale("data", 3);
  world.round();
  EXPECT_THAT(world.excluded, ElementsAre("data-3", "data-4", "data-5"));
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.joined(), (std::set<std::string>{"data-0", "data-1", "data-2"}));
  EXPECT_EQ(world.minimum_master_nodes, 2U);
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Leaving, TheDiskOfANodeThatLeavesTooIsNoRoom) {
  World world;
  world.create({World::group("data", 5)});
  ASSERT_TRUE(world.settle()) << world.show();
  world.index("logs", 5, 1);
  // Below the low watermark, four disks have room for a volume and three have not.
  world.disk_available_mib = 15'000 + world.node("data-0").place().resources().disk_mib() * 2 / 7;
  world.scale("data", 3);
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kTooLittleDiskForShards)) << world.show();
  EXPECT_THAT(world.excluded, testing::IsEmpty());
}

TEST(Leaving, NobodyIsDrainedOntoDisksThatAreFull) {
  World world;
  world.create({World::group("data", 4)});
  ASSERT_TRUE(world.settle()) << world.show();
  world.index("logs", 4, 1);
  world.disk_available_mib =
      15'500;  // 500 MiB below the low watermark on each of three: less than the volume that leaves
  world.scale("data", 3);
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kTooLittleDiskForShards)) << world.show();
  EXPECT_THAT(world.excluded, testing::IsEmpty());
  world.disk_available_mib = 20'000;
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.joined().size(), 3U);
  EXPECT_THAT(world.violations, testing::IsEmpty());
}

}  // namespace
}  // namespace esaas::test
