// From 5.0 to 6.6, async translogs are synced before their last copy is killed.

#include "reconcilers/before7/translog_sync.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr char kMark[] = R"(books {"index.translog.durability":"reQuest"})";
constexpr char kFlushPath[] = "/books/_flush?wait_if_ongoing=true&ignore_unavailable=true";
constexpr char kRestore[] = R"(books {"index.translog.durability":"async"})";

/// Two nodes that are to be suspended, each with a copy of "books".
Scene suspended(std::string_view durability, const std::string& version = "5.6.16") {
  Scene scene = Scene::at_rest(2);
  scene.cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  scene.cluster.mutable_spec()->set_version(version);
  for (auto& node : *scene.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_version(version);
  scene.observation.indices.push_back({.name = "books", .shards = 1, .replicas = 1, .auto_expand_replicas = {}});
  scene.observation.indices.back().translog_durability = durability;
  for (const char* node : {"data-0", "data-1"})
    scene.observation.shards.push_back({"books", 0, node[5] == '0', reconcile::ShardState::kStarted, node, ""});
  return scene;
}

/// The index has been marked for ten seconds.
Scene flushed(Duration ago) {
  Scene scene = suspended(reconcile::kSyncedForStop);
  start_timer(scene.cluster, event::Timer::END_OF_WRITES, "", scene.now - seconds{10});
  state::ElasticsearchRequest& flush = *scene.cluster.add_requests();
  flush.set_purpose("flush");
  flush.set_intended_at_us(to_us(scene.now - ago));
  flush.set_path(kFlushPath);
  flush.set_answered(true);
  flush.set_answered_at_us(to_us(scene.now));
  flush.set_accepted(true);
  return scene;
}

std::vector<std::string> steps_of(const Scene& scene) {
  std::vector<std::string> steps;
  for (const auto& action : scene.plan().actions) {
    for (const event::Event& event : action.events) {
      const auto& request = event.elasticsearch_request_intended();
      if (event.has_task_kill_intended()) steps.emplace_back("stop");
      if (event.has_elasticsearch_request_intended())
        steps.push_back(request.body().empty() ? request.path() : request.subject() + " " + request.body());
    }
  }
  return steps;
}

TEST(TranslogSync, MarksAndFlushesBeforeTheKill) {
  EXPECT_THAT(steps_of(suspended("ASYNC")), ElementsAre(kMark));
  EXPECT_THAT(steps_of(suspended(reconcile::kSyncedForStop)), ElementsAre(kFlushPath));
  EXPECT_THAT(steps_of(flushed(seconds{5})), ElementsAre("stop", "stop"));
}

TEST(TranslogSync, IsOnlyForAsyncIndicesBefore67) {
  EXPECT_THAT(steps_of(suspended("request")), ElementsAre("stop", "stop"));
  EXPECT_THAT(steps_of(suspended("async", "6.6.2")), ElementsAre(kMark));
  EXPECT_THAT(steps_of(suspended("async", "6.7.0")), ElementsAre("stop", "stop"));
}

TEST(TranslogSync, DoesNotCountAFlushFromBeforeTheMark) {
  EXPECT_THAT(steps_of(flushed(seconds{11})), ElementsAre(kFlushPath));
  Scene scene = flushed(seconds{5});
  scene.observation.indices.back().translog_durability = "async";
  EXPECT_THAT(steps_of(scene), ElementsAre(kMark));
  EXPECT_FALSE(scene.plan().timers.contains({event::Timer::END_OF_WRITES, ""}));
}

TEST(TranslogSync, RepeatsAFlushThatFailedOnAnyCopy) {
  for (const bool accepted : {false, true}) {
    Scene scene = flushed(seconds{5});
    state::ElasticsearchRequest& flush = *scene.cluster.mutable_requests(0);
    flush.set_accepted(accepted);
    flush.set_why("1 shard copies failed.");
    EXPECT_THAT(steps_of(scene), IsEmpty());
    EXPECT_THAT(scene.plan().holds,
                testing::Contains(testing::Field(&reconcile::Hold::rule, rule::kWriteStopIsRefused)));
    flush.set_answered_at_us(to_us(scene.now - seconds{30}));
    EXPECT_THAT(steps_of(scene), ElementsAre(kFlushPath));
  }
}

TEST(TranslogSync, DoesNotCountAFlushOfOtherIndices) {
  Scene scene = flushed(seconds{5});
  scene.cluster.mutable_requests(0)->set_path("/films/_flush");
  EXPECT_THAT(steps_of(scene), ElementsAre(kFlushPath));
}

TEST(TranslogSync, WaitsForAChangeThatIsStillOnItsWay) {
  Scene scene = flushed(seconds{5});
  state::ElasticsearchRequest& restore = *scene.cluster.add_requests();
  restore.set_purpose(std::string(reconcile::kSetDurability));
  restore.set_intended_at_us(to_us(scene.now));
  EXPECT_THAT(steps_of(scene), IsEmpty());
  EXPECT_FALSE(scene.plan().timers.contains({event::Timer::END_OF_WRITES, ""})) << "it needs a new flush";
}

TEST(TranslogSync, OnlyFlushesAReadOnlyIndex) {
  Scene scene = suspended("async");
  scene.observation.indices.back().is_read_only = true;
  EXPECT_THAT(steps_of(scene), ElementsAre(kFlushPath));
}

TEST(TranslogSync, IsNeedlessWhileAnotherCopyStays) {
  Scene scene = suspended("async");
  const auto may_stop = [&](std::string_view node) {
    const reconcile::Input input = scene.input();
    reconcile::Draft draft(input);
    return reconcile::wait_for_synced_translogs(reconcile::View(input), draft, &scene.node(node));
  };
  EXPECT_TRUE(may_stop("data-0"));
  scene.observation.shards.pop_back();
  EXPECT_FALSE(may_stop("data-0"));
  EXPECT_TRUE(may_stop("data-1"));
}

TEST(TranslogSync, EndsWhenNoStopIsUnderWayAlsoAfterAnUpgrade) {
  for (const char* version : {"5.6.16", "6.8.23"}) {
    Scene scene = suspended(reconcile::kSyncedForStop, version);
    scene.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
    EXPECT_THAT(steps_of(scene), ElementsAre(kRestore));
    scene.observation.indices.back().translog_durability = "request";
    EXPECT_THAT(steps_of(scene), IsEmpty()) << "the owner's value";
  }
}

}  // namespace
}  // namespace esaas::test
