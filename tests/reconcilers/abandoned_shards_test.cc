// When a shard that Elasticsearch 2 has given up on is started empty.

#include "reconcilers/before7/abandoned_shards.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/evolve_cluster.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/outage.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/reconcile.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using std::chrono::minutes;
using testing::ElementsAre;
using testing::IsEmpty;

/// Index "new" was created ten seconds before the cluster turned red, and no node has files of it. It has its block.
struct Abandoned : Scene {
  Abandoned() : Scene(at_rest(2)) {
    observation.indices = {
        {.name = "new", .shards = 1, .auto_expand_replicas = {}, .blocks_writes = true, .awaits_commit = true}};
    created(-std::chrono::seconds{10});
    observation.shards = {{.index = "new", .primary = true, .node = {}, .relocating_to = {}}};
    observation.shards_without_files = {{"new", 0}};
    turn(model::HEALTH_STATUS_RED);
  }

  void created(Duration from_now) { observation.indices[0].created_at_us = to_us(now + from_now); }

  void turn(model::HealthStatus status) {
    observation.health.set_status(status);
    for (event::Event& event : reconcile::observe(cluster, observation, now)) {
      event.set_time_at_us(to_us(now));
      if (event.has_cluster_health_changed()) state::apply(cluster, event.cluster_health_changed(), event);
    }
  }

  /// The minutes at which a request is made. None of them helps.
  std::vector<int> tries_in(int count, bool are_answered = true) {
    std::vector<int> tries;
    for (int minute = 0; minute <= count; ++minute, now += minutes{1}) {
      observation.observed_at = now;
      const reconcile::Input given = input();
      reconcile::Draft draft(given);
      reconcile::reconcile_abandoned_shards(reconcile::View(given), draft);
      reconcile::Plan made = draft.take();
      EXPECT_THAT(made.repeats, IsEmpty());
      if (!made.holds.empty()) why = made.holds.front().why;
      if (made.actions.empty()) continue;
      event::Event& intent = made.actions.front().events.front();
      intent.set_seq(static_cast<std::uint64_t>(1000 + minute));
      intent.set_time_at_us(to_us(now));
      body = intent.elasticsearch_request_intended().body();
      state::apply(cluster, intent.elasticsearch_request_intended(), intent);
      event::ElasticsearchRequestAnswered answer;
      answer.set_request_seq(intent.seq());
      answer.set_accepted(true);
      if (are_answered) state::apply(cluster, answer, intent);
      tries.push_back(minute);
    }
    return tries;
  }

  std::string body;  ///< of the last request
  std::string why;   ///< of the last hold
};

TEST(AbandonedShards, AreStartedEmptyAtGrowingIntervalsUntilTheOutageEnds) {
  Abandoned scene;
  EXPECT_THAT(scene.tries_in(30), ElementsAre(0, 1, 2, 3, 5, 8, 12, 18, 27));
  ASSERT_EQ(scene.cluster.requests_size(), 1);
  EXPECT_EQ(scene.body, R"({"commands":[{"allocate":{"index":"new","shard":0,"node":"data-0","allow_primary":true}},)"
                        R"({"allocate":{"index":"new","shard":0,"node":"data-1","allow_primary":true}}]})");
  scene.turn(model::HEALTH_STATUS_YELLOW);
  EXPECT_FALSE(scene.cluster.has_outage());
  EXPECT_EQ(scene.cluster.requests_size(), 0);
}

TEST(AbandonedShards, ARequestWithoutAnAnswerIsNotSentAgainOnceTheShardHasFiles) {
  Abandoned scene;
  EXPECT_THAT(scene.tries_in(0, false), ElementsAre(0));
  scene.observation.shards_without_files.clear();
  EXPECT_THAT(scene.tries_in(5), IsEmpty());
}

TEST(AbandonedShards, AreCommittedEvenIfTheOutageEndsBeforeTheAnswer) {
  Abandoned scene;
  const auto plan = [&] {
    const reconcile::Input given = scene.input();
    reconcile::Draft draft(given);
    reconcile::reconcile_abandoned_shards(reconcile::View(given), draft);
    return draft.take();
  };
  scene.observation.observed_at = scene.now;
  reconcile::Plan made = plan();
  ASSERT_EQ(made.actions.size(), 2U);
  event::Event& flush = made.actions.back().events.front();
  EXPECT_THAT(flush.elasticsearch_request_intended().path(), testing::StartsWith("/new/_flush?force=true"));
  flush.set_seq(1000);
  flush.set_time_at_us(to_us(scene.now));
  state::apply(scene.cluster, flush.elasticsearch_request_intended(), flush);
  scene.turn(model::HEALTH_STATUS_GREEN);
  EXPECT_EQ(plan().repeats.size(), 1U);
}

TEST(AbandonedShards, AreNotStartedWhileTheirIndexTakesWrites) {
  Abandoned scene;
  scene.observation.indices[0].blocks_writes = scene.observation.indices[0].awaits_commit = false;
  EXPECT_THAT(scene.tries_in(2), ElementsAre(0, 1, 2));
  EXPECT_EQ(scene.body, R"({"index.blocks.write":"until_committed"})");
}

TEST(AbandonedShards, AShardThatWasNeverTriedIsLeftToTheEngineAndItsIndexIsNotBlocked) {
  Abandoned scene;
  scene.observation.indices[0].blocks_writes = scene.observation.indices[0].awaits_commit = false;
  scene.observation.shards[0].is_new = true;
  EXPECT_THAT(scene.tries_in(5), IsEmpty());
}

TEST(AbandonedShards, AnOwnersBlockIsNamedAndHoldsOnlyItsOwnIndex) {
  for (const auto block : {&reconcile::IndexInfo::blocks_writes, &reconcile::IndexInfo::is_read_only}) {
    Abandoned scene;
    reconcile::IndexInfo other = scene.observation.indices[0];
    other.name = "other";
    other.blocks_writes = other.awaits_commit = false;
    other.*block = true;
    scene.observation.indices.push_back(other);
    scene.observation.shards.push_back({.index = "other", .primary = true, .node = {}, .relocating_to = {}});
    scene.observation.shards_without_files.push_back({"other", 0});
    EXPECT_THAT(scene.tries_in(0), ElementsAre(0));
    EXPECT_THAT(scene.body, testing::AllOf(testing::HasSubstr("new"), testing::Not(testing::HasSubstr("other"))));
    EXPECT_THAT(scene.why, testing::StartsWith("Shards of other are not started empty"));
  }
}

TEST(AbandonedShards, AnOutageLastsThroughSilence) {
  Abandoned scene;
  scene.now += minutes{10};
  scene.turn(model::HEALTH_STATUS_UNKNOWN);
  scene.now += minutes{10};
  scene.turn(model::HEALTH_STATUS_RED);
  EXPECT_THAT(scene.tries_in(0), ElementsAre(0));
}

TEST(AbandonedShards, AVolumeThatWasGivenUpBeforeTheClusterTurnedRedMayHaveThem) {
  for (const bool is_replaced : {true, false}) {
    Abandoned scene;
    scene.observation.health.set_data_nodes(2);
    scene.turn(model::HEALTH_STATUS_GREEN);
    scene.node("data-1").set_lost_volume_id("the one before");
    scene.node("data-1").mutable_task()->set_joined(false);
    if (!is_replaced) scene.cluster.mutable_nodes()->RemoveLast();
    std::erase(scene.observation.nodes, "data-1");
    scene.observation.health.set_data_nodes(1);
    scene.turn(model::HEALTH_STATUS_RED);
    if (is_replaced) scene.observation.nodes.emplace_back("data-1");
    EXPECT_THAT(scene.tries_in(5), IsEmpty());
  }
}

TEST(AbandonedShards, ThatAreLeftToAPersonAreNamedOnceEveryNodeHasLooked) {
  Abandoned scene;
  const auto advice = [&] {
    const reconcile::Input input = scene.input();
    return reconcile::why_unassigned(reconcile::View(input));
  };
  EXPECT_THAT(advice(), testing::HasSubstr("No node has files of some shards of new."));
  std::erase(scene.observation.nodes, "data-1");
  EXPECT_THAT(advice(), IsEmpty());
}

TEST(AbandonedShards, NothingIsStartedThatMayHaveHadDocuments) {
  state::Operation restore;
  restore.mutable_request()->mutable_restore_snapshot();
  const std::map<std::string, std::function<void(Abandoned&)>> doubts{
      {"older than the outage", [](Abandoned& scene) { scene.created(-minutes{3}); }},
      {"dated in the future", [](Abandoned& scene) { scene.created(minutes{30}); }},
      {"without a date", [](Abandoned& scene) { scene.observation.indices[0].created_at_us = 0; }},
      {"a day old", [](Abandoned& scene) { scene.now += std::chrono::hours{24}; }},
      {"a node is away", [](Abandoned& scene) { std::erase(scene.observation.nodes, "data-1"); }},
      {"a node has no volume",
       [](Abandoned& scene) { scene.node("data-1").set_place_status(state::PLACE_STATUS_TRANSIENT); }},
      {"a volume was given up",
       [](Abandoned& scene) { state::note_volume_left(scene.cluster, scene.node("data-1"), to_us(scene.now)); }},
  };
  for (const auto& [name, doubt] : doubts) {
    Abandoned scene;
    doubt(scene);
    EXPECT_THAT(scene.tries_in(5), IsEmpty()) << name;
  }

  const Abandoned scene;
  reconcile::Input input = scene.input();
  input.side_operations = {&restore};
  reconcile::Draft draft(input);
  reconcile::reconcile_abandoned_shards(reconcile::View(input), draft);
  EXPECT_THAT(draft.take().actions, IsEmpty()) << "a restore is under way";
}

}  // namespace
}  // namespace esaas::test
