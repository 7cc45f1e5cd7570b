// The gate for the steps of a node's life, asked as a planner with a fault would ask it.

#include "core/gate/node_steps.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/gate/warrants.h"
#include "reconcilers/before7/launch/drained_return.h"
#include "reconcilers/before7/warnings.h"
#include "reconcilers/nodes/recovery.h"
#include "reconcilers/nodes/rules/checks.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/reconcile.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

/// data-2 has left, and data-0 has the only shard.
class NodeSteps : public testing::Test {
 protected:
  void SetUp() override {
    state::Node& node = scene_.node("data-2");
    node.set_removing(true);
    node.set_drain(state::DRAIN_STATUS_FINISHED);
    end("data-2");
    scene_.observation.shards = {{"books", 0, true, model::ShardState::kStarted, "data-0", {}}};
    scene_.observation.observed_at = scene_.now += std::chrono::seconds{1};
    destruction_.mutable_place_release_intended()->set_node(node.name());
    destruction_.mutable_place_release_intended()->set_volume_id(node.place().volume_id());
    *destruction_.mutable_warrant() = gate::by_evidence({}, scene_.now, "The caller says so.");
    ASSERT_EQ(refusal_of(destruction_), "");
  }

  void end(const std::string& node) {
    scene_.node(node).mutable_task()->set_state(model::TASK_STATE_KILLED);
    scene_.node(node).mutable_task()->set_joined(false);
    std::erase(scene_.observation.nodes, node);
  }

  std::string refusal_of(const event::Event& event) {
    const reconcile::Input input = scene_.input();
    const auto passed = gate::check_step(scene_.cluster, reconcile::View(input).evidence(), event, scene_.now);
    return passed ? "" : passed.error().detail;
  }

  Scene scene_ = Scene::at_rest(3);
  event::Event destruction_;
};

TEST_F(NodeSteps, AVolumeIsNotDestroyedInAnyDoubt) {
  const Scene proven = scene_;
  const auto expect_refusal = [&](const char* doubt) {
    EXPECT_EQ(refusal_of(destruction_), "the volume is not proven spare") << doubt;
    EXPECT_FALSE(scene_.plans(action::kReleasePlace)) << doubt;
    scene_ = proven;
  };
  scene_.node("data-0").mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  expect_refusal("the holder's machine was lost since");
  scene_.node("data-0").set_start_id("later");
  expect_refusal("the holder has restarted since");
  scene_.cluster.set_joined_state_version(scene_.observation.state_version + 1);
  expect_refusal("a deposed master has answered");
  scene_.observation.node_infos.clear();
  expect_refusal("the holder is only listed");
  scene_.observation.shards[0].state = model::ShardState::kInitializing;
  expect_refusal("the primary has not started");
  scene_.observation.closed_indices = {"old"};
  expect_refusal("a closed index hides its shards");
  scene_.observation.nodes.emplace_back("data-2");
  expect_refusal("the state is from before the stop");
  scene_.cluster.set_metadata_lost_seq(1'000'000);
  expect_refusal("the masters have started empty since");
}

TEST_F(NodeSteps, AJoinOfTheWrongProcessIsCorrectedByALaterState) {
  scene_.node("data-0").set_start_id("crashed");
  scene_.observation.starts["data-0"] = "running";
  const auto joins = [&] {
    return std::ranges::count_if(reconcile::observe(scene_.cluster, scene_.observation, scene_.now),
                                 [](const event::Event& event) { return event.node_joined().start_id() == "running"; });
  };
  EXPECT_EQ(joins(), 1);
  scene_.cluster.set_joined_state_version(scene_.observation.state_version + 1);
  EXPECT_EQ(joins(), 0);
}

TEST_F(NodeSteps, MetadataGoesWithAMajorityOfMasters) {
  Scene scene = Scene::at_rest(3);
  EXPECT_FALSE(gate::loses_metadata(scene.cluster, scene.node("data-0")));
  scene.node("data-1").set_declared_lost(true);
  EXPECT_TRUE(gate::loses_metadata(scene.cluster, scene.node("data-0")));
}

TEST_F(NodeSteps, AStepNeedsItsPhase) {
  event::Event launch;
  launch.mutable_task_launch_intended()->set_node("data-0");
  EXPECT_EQ(refusal_of(launch), "the node's phase does not allow it");
}

TEST_F(NodeSteps, AnOldVolumeOf2xStartsOnlyAfterNewerOnes) {
  event::Event launch;
  launch.mutable_task_launch_intended()->set_node("data-2");
  EXPECT_EQ(refusal_of(launch), "");
  end("data-0");
  scene_.observation = {};
  EXPECT_EQ(refusal_of(launch), "another node may have newer writes");
}

TEST_F(NodeSteps, TheQuorumOfTwoIsLoweredOnlyForADrainedMaster) {
  event::Event quorum;
  quorum.mutable_minimum_master_nodes_intended()->set_value(1);
  scene_.node("data-1").set_removing(true);
  EXPECT_EQ(refusal_of(quorum), "two masters could be elected");
  scene_.node("data-1").set_drain(state::DRAIN_STATUS_FINISHED);
  EXPECT_EQ(refusal_of(quorum), "");
}

TEST(DrainedReturn, WaitsForAnAnswerUnlessItsVoteIsNeeded) {
  const auto waits = [](std::uint32_t nodes, bool answers) {
    Scene scene = Scene::at_rest(nodes);
    state::Task& task = *scene.node("data-0").mutable_task();
    task.set_state(model::TASK_STATE_KILLED);
    task.set_reason("REASON_AGENT_DRAINING");
    task.set_joined(false);
    task.set_state_since_at_us(to_us(scene.observation.observed_at) - 1);
    std::erase(scene.observation.nodes, "data-0");
    if (!answers) scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
    return reconcile::refuse_return_in_silence(reconcile::View(scene.input()), scene.node("data-0")).has_value();
  };
  EXPECT_TRUE(waits(3, false));
  EXPECT_FALSE(waits(3, true));
  EXPECT_FALSE(waits(2, false));
}

TEST(DrainedReturn, WaitsForAMasterThatStartsAgainUnlessItKeepsFailing) {
  Scene scene = Scene::at_rest(3);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  for (const char* name : {"data-0", "data-1"}) {
    scene.node(name).mutable_task()->set_state(model::TASK_STATE_FAILED);
    scene.node(name).mutable_task()->set_joined(false);
  }
  scene.node("data-0").mutable_task()->set_reason("REASON_AGENT_DRAINING");
  for (const std::uint32_t failures : {1U, 2U}) {
    scene.node("data-1").set_failures(failures);
    EXPECT_EQ(reconcile::refuse_return_in_silence(reconcile::View(scene.input()), scene.node("data-0")).has_value(),
              failures == 1);
  }
}

TEST(Budget, AGrowthThatWasGivenUpGoesBeforeNoOtherRestart) {
  Scene scene = Scene::at_rest(3);
  scene.node("data-1").mutable_restart();
  scene.node("data-1").mutable_task()->set_state(model::TASK_STATE_KILLED);
  const auto is_refused = [&] {
    return reconcile::checks::within_budget(reconcile::View(scene.input()), scene.node("data-0")).has_value();
  };
  state::Growth& growth = *scene.node("data-0").mutable_growth();
  growth.set_status(state::GROWTH_STATUS_RESERVED);
  EXPECT_FALSE(is_refused());
  growth.set_status(state::GROWTH_STATUS_REFUSED);
  growth.set_unreserve_operation("search.data-0.unreserve-9");
  EXPECT_TRUE(is_refused());
}

TEST(Rejoin, IsNotHeldByAStopThatWaitsForTheClusterToAnswer) {
  Scene scene = Scene::at_rest(2);
  scene.node("data-1").mutable_task()->set_kill_intended(true);
  const auto is_refused = [&] {
    return reconcile::checks::none_is_stopping(reconcile::View(scene.input()), scene.node("data-0")).has_value();
  };
  EXPECT_TRUE(is_refused());
  state::Hold& hold = *scene.cluster.add_holds();
  hold.set_rule(rule::kHealthUnknown);
  hold.set_node("data-1");
  EXPECT_FALSE(is_refused());
}

TEST(Restart, OfANodeThatNeverJoinedWaitsForTheControllersFirstQuestion) {
  Scene scene = Scene::at_rest(3);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.node("data-0").set_ever_joined(false);
  reconcile::Input input = scene.input();
  EXPECT_FALSE(reconcile::checks::health_known_unless_new(reconcile::View(input), scene.node("data-0")));
  input.observation = nullptr;
  EXPECT_TRUE(reconcile::checks::health_known_unless_new(reconcile::View(input), scene.node("data-0")));
}

TEST(LostPlace, OfANewClustersUnstartedNodeCannotBeAdoptedLater) {
  World world(2);
  world.create({World::group("data", 3)});
  for (int i = 0; i < 5; ++i) world.round();
  Scene scene{.cluster = world.cluster(), .observation = {}, .now = world.now};
  const reconcile::Input input = scene.input();
  reconcile::Draft draft(input);
  reconcile::give_up_lost_place(reconcile::View(input), draft, scene.node("data-0"), "Its agent is drained.");
  const auto events = draft.take().actions.at(0).events;
  EXPECT_TRUE(events.front().place_failed().data_lost());
  EXPECT_EQ(events.back().node_removal_began().node(), "data-0");
}

TEST(StopNodes, KillsANodeOnceWhateverThePlansReasons) {
  Scene scene = Scene::at_rest(1);
  const reconcile::Input input = scene.input();
  reconcile::Draft draft(input);
  for (const char* why : {"It leaves.", "It hangs."})
    reconcile::stop_nodes(reconcile::View(input), draft, {&scene.node("data-0")},
                          {reconcile::Before::kHarmlessStop, why});
  EXPECT_EQ(draft.take().actions.size(), 1U);
}

TEST(LossWarnings, AreGivenOnlyWhereTheEngineCanLose) {
  state::Cluster cluster = Scene::at_rest(2).cluster;
  model::Request restart;
  restart.mutable_restart();
  model::Request shrink;
  shrink.mutable_scale()->set_group("data");
  shrink.mutable_scale()->set_count(1);
  const reconcile::Observation seen;
  const auto counts = [&](const char* version) {
    cluster.mutable_spec()->set_version(version);
    return std::pair(std::ssize(reconcile::loss_warnings(cluster, restart, &seen)),
                     std::ssize(reconcile::loss_warnings(cluster, shrink, &seen)));
  };
  EXPECT_EQ(counts("2.3.3"), std::pair(1L, 1L));
  EXPECT_EQ(counts("6.8.23"), std::pair(0L, 1L));
  EXPECT_EQ(counts("7.17.28"), std::pair(0L, 0L));
}

TEST(LossWarnings, NameAsyncIndicesAndNodesThatShutDownBefore67) {
  Scene scene = Scene::at_rest(3);
  model::Request suspend;
  suspend.mutable_suspend();
  const auto warnings = [&](const char* version, bool ignores_sigterm) {
    scene.cluster.mutable_spec()->set_version(version);
    for (state::Node& node : *scene.cluster.mutable_nodes()) {
      node.mutable_task()->mutable_inputs()->set_version(version);
      node.mutable_task()->mutable_inputs()->set_ignores_sigterm(ignores_sigterm);
    }
    return reconcile::loss_warnings(scene.cluster, suspend, &scene.observation);
  };
  EXPECT_THAT(warnings("5.6.16", false), testing::ElementsAre(testing::HasSubstr("pause the writers")));
  EXPECT_THAT(warnings("5.6.16", true), testing::IsEmpty());
  EXPECT_THAT(warnings("2.3.3", false), testing::IsEmpty());
  scene.observation.indices.emplace_back().translog_durability = "ASYNC";
  EXPECT_THAT(warnings("6.6.2", true), testing::ElementsAre(testing::HasSubstr("async translog")));
  EXPECT_THAT(warnings("6.7.0", false), testing::IsEmpty());
}

}  // namespace
}  // namespace esaas::test
