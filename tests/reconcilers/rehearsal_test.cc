// A new configuration is tried by a throwaway node, or else by the first node, before all run with it.

#include "reconcilers/nodes/restarts/rehearsal.h"

#include <gtest/gtest.h>

#include "core/state/launch_inputs.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using event::Event;

constexpr const char* kKey = "thread_pool.bulk.queue_size";

/// Three nodes at rest, with an index that has a replica.
World made() {
  World world;
  world.create({World::group("data", 3)});
  EXPECT_TRUE(world.settle()) << world.show();
  world.index("logs", 2, 1);
  world.settings.rehearsal_patience = std::chrono::seconds{5};
  return world;
}

std::size_t kills(const World& world) { return world.events_of(Event::kTaskKillIntended).size(); }

std::string detail_of_last(const World& world) {
  return world.events_of(Event::kOperationFinished).back().operation_finished().detail();
}

TEST(Rehearsal, PassesBeforeTheFirstNodeIsStopped) {
  World world = made();
  world.configure("data", kKey, "500");
  ASSERT_TRUE(world.settle()) << world.show();
  ASSERT_EQ(world.events_of(Event::kRehearsalEnded).size(), 1U);
  const Event ended = world.events_of(Event::kRehearsalEnded).front();
  EXPECT_EQ(ended.rehearsal_ended().outcome(), event::REHEARSAL_OUTCOME_PASSED);
  EXPECT_LT(ended.seq(), world.events_of(Event::kTaskKillIntended).front().seq());
  EXPECT_EQ(world.outcomes.back(), "succeeded");
  EXPECT_EQ(kills(world), 3U);
  EXPECT_TRUE(world.cluster().rehearsals().empty());
}

TEST(Rehearsal, ThatEndsWithItsAgentSaysNothingOfTheConfiguration) {
  World world = made();
  world.agents_fail_rehearsals = true;
  world.configure("data", kKey, "500");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.events_of(Event::kRehearsalEnded).front().rehearsal_ended().outcome(),
            event::REHEARSAL_OUTCOME_UNKNOWN);
  EXPECT_EQ(world.outcomes.back(), "succeeded");
}

TEST(Rehearsal, ThatFailsEndsTheOperationWithElasticsearchsWordsAndStopsNothing) {
  World world = made();
  world.bad_settings = {kKey};
  world.configure("data", kKey, "500");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_NE(detail_of_last(world).find("unknown setting [thread_pool.bulk.queue_size]"), std::string::npos)
      << detail_of_last(world);
  EXPECT_EQ(kills(world), 0U);
  EXPECT_TRUE(world.cluster().spec().node_groups(0).settings().empty()) << "what was wanted before is wanted again";
  EXPECT_TRUE(world.violations.empty());
}

TEST(Rehearsal, OfWhatANodeRunsAlreadyIsNotNeeded) {
  World world = made();
  world.restart();
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_TRUE(world.events_of(Event::kRehearsalIntended).empty());
  EXPECT_EQ(kills(world), 3U);
}

/// The configuration file names another Java since the nodes were started.
World with_another_java() {
  World world = made();
  world.settings.catalogue.artifacts["2.3.3"].java_home = "/opt/java-7";
  world.bad_java_homes = {"/opt/java-7"};
  return world;
}

void expect_restart_was_refused(const World& world) {
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_NE(detail_of_last(world).find("UnsupportedClassVersionError"), std::string::npos) << detail_of_last(world);
  EXPECT_EQ(kills(world), 0U);
  EXPECT_FALSE(world.cluster().has_full_restart());
  for (const state::Node& node : world.cluster().nodes()) {
    EXPECT_TRUE(state::runs_as_wanted(world.cluster(), node)) << node.name() << " is not restarted later either";
  }
}

TEST(Rehearsal, OfAnotherJavaEndsARestartBeforeItStopsANode) {
  World world = with_another_java();
  world.restart();
  ASSERT_TRUE(world.settle()) << world.show();
  for (int i = 0; i < 20; ++i) world.round();
  expect_restart_was_refused(world);
}

TEST(Rehearsal, OfAnotherJavaEndsARestartOfAllBeforeItStopsThem) {
  World world = with_another_java();
  world.restart_all_at_once();
  ASSERT_TRUE(world.settle()) << world.show();
  for (int i = 0; i < 20; ++i) world.round();
  expect_restart_was_refused(world);
}

TEST(Rehearsal, WithoutRoomLeavesTheTrialToTheFirstNode) {
  World world = made();
  for (WorldAgent& agent : world.agents) agent.free = {100, 100, 100};
  world.bad_settings = {kKey};
  world.configure("data", kKey, "500");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_TRUE(world.events_of(Event::kRehearsalIntended).empty());
  EXPECT_EQ(world.events_of(Event::kRehearsalEnded).front().rehearsal_ended().outcome(),
            event::REHEARSAL_OUTCOME_UNKNOWN);
  EXPECT_EQ(kills(world), 1U) << "only the first was stopped";
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_NE(detail_of_last(world).find("unknown setting"), std::string::npos) << detail_of_last(world);
  EXPECT_EQ(world.joined().size(), 3U) << "it is back with what it had";
  for (const state::Node& node : world.cluster().nodes()) {
    EXPECT_TRUE(node.task().inputs().settings().empty()) << node.name();
  }
}

TEST(Rehearsal, IsLeftOutWhenTheRequestSaysSo) {
  World world = made();
  model::Request request;
  request.set_rehearsal(model::REHEARSAL_NONE);
  request.mutable_configure()->set_group("data");
  model::Setting& setting = *request.mutable_configure()->add_settings();
  setting.set_key(kKey);
  setting.set_value("500");
  world.submit(request);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_TRUE(world.events_of(Event::kRehearsalEnded).empty());
  EXPECT_EQ(world.outcomes.back(), "succeeded");
}

}  // namespace
}  // namespace esaas::test
