// Writes end before all nodes of 2.x stop, and are taken again when the stop is called off.

#include "reconcilers/before7/write_stop.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/engines/rest/request_answer.h"
#include "reconcilers/engines/rest/write_block.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;

void set_read_only(std::optional<std::vector<model::Setting>>& settings, std::string_view value) {
  model::Setting& setting = settings.emplace().emplace_back();
  setting.set_key(std::string(es::kClusterReadOnly));
  setting.set_value(std::string(value));
}

/// Two nodes of 2.3.3, each with a copy of "books", which is guarded.
Scene about_to_be_suspended() {
  Scene scene = Scene::at_rest(2);
  scene.cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  scene.observation.indices.push_back({.name = "books", .shards = 1, .replicas = 1, .auto_expand_replicas = {}});
  scene.observation.indices.back().initial_shards = "all";
  for (const char* node : {"data-0", "data-1"})
    scene.observation.shards.push_back({"books", 0, node[5] == '0', reconcile::ShardState::kStarted, node, ""});
  return scene;
}

Scene waiting_for(Duration time) {
  Scene scene = about_to_be_suspended();
  test::start_timer(scene.cluster, event::Timer::END_OF_WRITES, "", scene.now - time);
  return scene;
}

Scene flushed(Duration ago, bool accepted) {
  Scene scene = waiting_for(seconds{10});
  set_read_only(scene.observation.transient_settings, reconcile::kUntilTheStop);
  state::ElasticsearchRequest& flush = *scene.cluster.add_requests();
  flush.set_purpose("flush");
  flush.set_intended_at_us(to_us(scene.now - ago));
  flush.set_answered_at_us(flush.intended_at_us());
  flush.set_answered(true);
  flush.set_accepted(accepted);
  return scene;
}

/// The body of each request that is intended, or else its path; "stop" for each kill.
std::vector<std::string> steps_of(const Scene& scene) {
  std::vector<std::string> steps;
  for (const auto& action : scene.plan().actions) {
    for (const event::Event& event : action.events) {
      const auto& request = event.elasticsearch_request_intended();
      if (event.has_task_kill_intended()) steps.emplace_back("stop");
      if (event.has_elasticsearch_request_intended())
        steps.push_back(request.body().empty() ? request.path() : request.body());
    }
  }
  return steps;
}

auto puts_read_only(const std::string& value) {
  return testing::HasSubstr(R"("transient":{"cluster.blocks.read_only":")" + value + R"("})");
}

TEST(WriteStop, ComesBeforeEveryStopOfAllNodes) {
  Scene deleted = about_to_be_suspended();
  deleted.cluster.mutable_deleted()->set_until_at_us(to_us(deleted.now + seconds{3600}));
  Scene restarted = about_to_be_suspended();
  restarted.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  restarted.cluster.mutable_full_restart()->set_prepared(true);
  for (const Scene& scene : {about_to_be_suspended(), deleted, restarted})
    EXPECT_THAT(steps_of(scene), ElementsAre(puts_read_only("until_all_nodes_stop")));
}

TEST(WriteStop, StartsAFailedNodeWithoutTheSettingThatWasTakenBack) {
  for (const std::uint32_t failures : {1U, 2U}) {
    Scene scene = about_to_be_suspended();
    scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
    state::Node& failed = scene.node("data-1");
    failed.set_failures(failures);
    failed.mutable_task()->set_state(model::TASK_STATE_FAILED);
    model::Setting& setting = *failed.mutable_task()->mutable_inputs()->add_settings();
    setting.set_key("indices.fielddata.cache.size");
    setting.set_value("lots");
    std::ranges::find(scene.offers, failed.place().agent_id(), &reconcile::Offer::agent_id)
        ->reserved.push_back({.cluster = "search",
                              .node = failed.name(),
                              .place = failed.place().volume_id(),
                              .quantities = reconcile::to_quantities(failed.place().resources()),
                              .ports = {},
                              .has_volume = true});
    const auto actions = scene.plan().actions;
    const auto launch = std::ranges::find(actions, action::kLaunchNode, &reconcile::Action::name);
    ASSERT_NE(launch, actions.end());
    EXPECT_EQ(launch->events[0].task_launch_intended().inputs().settings_size(), failures == 1 ? 1 : 0);
  }
}

TEST(WriteStop, NeedsAFlushThatSucceededUnderTheBlock) {
  EXPECT_THAT(steps_of(flushed(seconds{5}, true)), ElementsAre("stop", "stop"));
  EXPECT_THAT(steps_of(flushed(seconds{11}, true)), ElementsAre("/_flush/synced"));
  EXPECT_THAT(steps_of(flushed(seconds{5}, false)), ElementsAre("/_flush/synced"));
  EXPECT_THAT(steps_of(flushed(seconds{0}, false)), IsEmpty());
}

TEST(WriteStop, AsksForOneFlushAtATime) {
  Scene scene = flushed(seconds{10}, false);
  scene.cluster.mutable_requests(0)->set_answered(false);
  EXPECT_THAT(steps_of(scene), IsEmpty());
}

TEST(WriteStop, RepeatsAFlushUntilItIsAnswered) {
  Scene scene = flushed(seconds{3'599}, false);
  scene.cluster.mutable_requests(0)->set_answered(false);
  scene.cluster.mutable_timers()->mutable_items(0)->set_since_at_us(to_us(scene.now - seconds{3'600}));
  EXPECT_THAT(steps_of(scene), IsEmpty());
  EXPECT_EQ(scene.plan().repeats.size(), 1U);
}

TEST(WriteStop, LastsWhileFlushesMeetRunningWrites) {
  Scene scene = flushed(seconds{200}, false);
  scene.cluster.mutable_timers()->mutable_items(0)->set_since_at_us(to_us(scene.now - seconds{3'600}));
  const auto verdict = es::judge({409, R"({"books":{"failures":[{"reason":"[1] ongoing operations on primary"}]}})"},
                                 scene.cluster.requests(0));
  scene.cluster.mutable_requests(0)->set_why(verdict.value().why);
  EXPECT_THAT(steps_of(scene), ElementsAre("/_flush/synced"));
}

TEST(WriteStop, IsWaitedForUntilAPersonOverridesIt) {
  Scene scene = waiting_for(seconds{36'000});
  EXPECT_THAT(steps_of(scene), ElementsAre(puts_read_only("until_all_nodes_stop")));
  scene.operation.set_id("op-9");
  scene.operation.mutable_request()->mutable_suspend();
  scene.operation.add_overrides()->set_rule(rule::kWaitsForWritesToEnd);
  EXPECT_THAT(steps_of(scene), ElementsAre("stop", "stop"));
}

TEST(WriteStop, TellsARefusalWithoutBeginningItsWaitAgain) {
  const auto sentence = [](const Scene& scene, std::string_view rule) {
    const auto holds = scene.plan().holds;
    const auto found = std::ranges::find(holds, rule, &reconcile::Hold::rule);
    return found == holds.end() ? "" : found->why;
  };
  Scene scene = waiting_for(seconds{5});
  const std::string before = sentence(scene, rule::kWaitsForWritesToEnd);
  state::ElasticsearchRequest& request = *scene.cluster.add_requests();
  request.set_purpose(std::string(reconcile::kStopWrites));
  request.set_answered(true);
  request.set_answered_at_us(to_us(scene.now - seconds{2}));
  request.set_why("not today");
  EXPECT_EQ(sentence(scene, rule::kWaitsForWritesToEnd), before);
  EXPECT_THAT(sentence(scene, rule::kWriteStopIsRefused), testing::EndsWith("not today"));
}

TEST(WriteStop, EndsWithALateFlushThatFailsUnderTheBlock) {
  Scene scene = flushed(seconds{9}, false);
  scene.cluster.mutable_timers()->mutable_items(0)->set_since_at_us(to_us(scene.now - seconds{60}));
  EXPECT_THAT(steps_of(scene), IsEmpty()) << "the block may have come only just before it";
  scene.now += seconds{1};
  EXPECT_THAT(steps_of(scene), ElementsAre("stop", "stop"));
  scene.observation.transient_settings.emplace();
  EXPECT_THAT(steps_of(scene), ElementsAre(puts_read_only("until_all_nodes_stop")));
}

TEST(WriteStop, IsOfReplicasOn2xAlone) {
  Scene single = about_to_be_suspended();
  single.observation.shards.pop_back();
  EXPECT_THAT(steps_of(single), ElementsAre("stop", "stop"));
  Scene newer = about_to_be_suspended();
  newer.cluster.mutable_spec()->set_version("5.6.16");
  for (auto& node : *newer.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_version("5.6.16");
  EXPECT_THAT(steps_of(newer), ElementsAre("stop", "stop"));
}

TEST(WriteStop, ComesBeforeTheOnlyCopyOfAnAsyncShardStops) {
  const auto blocks = ElementsAre(puts_read_only("until_all_nodes_stop"));
  Scene scene = about_to_be_suspended();
  scene.observation.shards.pop_back();
  scene.observation.indices.back().replicas = 0;
  scene.observation.indices.back().translog_durability = "ASYNC";
  EXPECT_THAT(steps_of(scene), blocks);
  scene.observation.indices.back().translog_durability.clear();
  model::Setting& setting = *scene.cluster.mutable_spec()->mutable_node_groups(0)->add_settings();
  setting.set_key("index.translog.durability");
  setting.set_value("async");
  EXPECT_THAT(steps_of(scene), blocks);

  const auto may_stop = [&](std::string_view node) {
    const reconcile::Input input = scene.input();
    reconcile::Draft draft(input);
    return reconcile::wait_for_writes_to_end(reconcile::View(input), draft, &scene.node(node), false);
  };
  EXPECT_FALSE(may_stop("data-0"));
  EXPECT_TRUE(may_stop("data-1"));
  scene.observation.shards.push_back({"books", 0, false, reconcile::ShardState::kStarted, "data-1", ""});
  EXPECT_TRUE(may_stop("data-0"));
  setting.set_key("action.write_consistency");
  setting.set_value("ALL");
  EXPECT_FALSE(may_stop("data-0")) << "the owner wants no write to miss a copy";
}

TEST(WriteStop, IsNotSkippedOnAnAnswerFromBeforeTheRequest) {
  Scene scene = about_to_be_suspended();
  scene.observation.shards.clear();
  scene.operation.set_id("op-9");
  scene.operation.mutable_request()->mutable_suspend();
  scene.operation.set_started_at_us(to_us(scene.observation.observed_at) + 1);
  EXPECT_THAT(steps_of(scene), IsEmpty());
  scene.observation.observed_at = scene.now += seconds{1};
  EXPECT_THAT(steps_of(scene), ElementsAre("stop", "stop"));
}

TEST(WriteStop, LeavesTheOwnersBlockAlone) {
  Scene scene = waiting_for(seconds{1});
  set_read_only(scene.observation.transient_settings, "true");
  EXPECT_THAT(steps_of(scene), ElementsAre("/_flush/synced"));
  scene.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  scene.observation.indices[0].initial_shards.clear();
  EXPECT_THAT(steps_of(scene), IsEmpty());
}

TEST(WriteStop, IsLiftedWhenTheStopIsCalledOff) {
  Scene scene = flushed(seconds{5}, true);
  scene.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  scene.observation.indices[0].initial_shards.clear();
  EXPECT_THAT(steps_of(scene), ElementsAre(puts_read_only("false")));
  set_read_only(scene.observation.persistent_settings, "true");
  EXPECT_THAT(steps_of(scene), ElementsAre(puts_read_only("true")));
}

TEST(WriteStop, IsLiftedBeforeAResumeEnds) {
  Scene scene = about_to_be_suspended();
  scene.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  scene.observation.indices[0].initial_shards.clear();
  scene.operation.set_id("op-1");
  scene.operation.mutable_request()->mutable_resume();
  ASSERT_TRUE(scene.plans(action::kFinishOperation));
  set_read_only(scene.observation.transient_settings, reconcile::kUntilTheStop);
  EXPECT_FALSE(scene.plans(action::kFinishOperation));
  scene.observation.transient_settings.reset();
  scene.observation.persistent_settings.reset();
  EXPECT_FALSE(scene.plans(action::kFinishOperation)) << "the answer may have been a refusal";
}

TEST(WriteStop, FailsNoOtherRequest) {
  constexpr std::string_view kWhy = "cluster_block_exception: blocked by: [FORBIDDEN/6/cluster read-only (api)];";
  state::Cluster cluster = Scene::at_rest(2).cluster;
  EXPECT_FALSE(reconcile::is_refused_by_write_stop(cluster, kWhy)) << "the block is the owner's";
  cluster.add_requests()->set_purpose(std::string(reconcile::kResumeWrites));
  EXPECT_TRUE(reconcile::is_refused_by_write_stop(cluster, kWhy));
  EXPECT_FALSE(reconcile::is_refused_by_write_stop(cluster, "no such index"));
}

TEST(WriteStop, ComesAgainBeforeALostKillIsRepeated) {
  const auto with_lost_kills = [](Scene scene) {
    for (auto& node : *scene.cluster.mutable_nodes()) {
      node.mutable_task()->set_kill_intended(true);
      node.mutable_task()->set_kill_intended_at_us(to_us(scene.now - seconds{60}));
    }
    return scene;
  };
  const Scene writable = with_lost_kills(about_to_be_suspended());
  EXPECT_THAT(steps_of(writable), ElementsAre(puts_read_only("until_all_nodes_stop")));
  EXPECT_THAT(writable.plan().repeats, IsEmpty());

  const Scene blocked = with_lost_kills(flushed(seconds{5}, true));
  EXPECT_THAT(steps_of(blocked), IsEmpty()) << "the block is not lifted";
  EXPECT_EQ(blocked.plan().repeats.size(), 2U);
  EXPECT_TRUE(blocked.plan().timers.contains({event::Timer::END_OF_WRITES, ""}));
}

TEST(WriteStop, StaysWhileTheNodesStop) {
  Scene scene = flushed(seconds{5}, true);
  for (auto& node : *scene.cluster.mutable_nodes()) node.mutable_task()->set_kill_intended(true);
  EXPECT_THAT(steps_of(scene), IsEmpty());
}

}  // namespace
}  // namespace esaas::test
