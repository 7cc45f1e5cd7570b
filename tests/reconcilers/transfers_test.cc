// Progress of long work, from the engine's answers to the sentences that people read.

#include "reconcilers/plan/facts/transfers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/transfers.h"
#include "reconcilers/engines/rest/progress_parser.h"
#include "reconcilers/engines/rest/shard_moves.h"
#include "reconcilers/engines/rest/watermark.h"
#include "reconcilers/fleet/campaigns/sizes.h"
#include "reconcilers/plan/facts/disk_room.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::uint64_t kOneGib = std::uint64_t{1} << 30;

/// Two shards of 100 GiB. One replica recovers on data-1, and the other waits.
class LongWork : public testing::Test {
 protected:
  LongWork() {
    seen.shards = {{"logs", 0, true, ShardState::kStarted, "data-0", ""},
                   {"logs", 0, false, ShardState::kInitializing, "data-1", ""},
                   {"logs", 1, true, ShardState::kStarted, "data-0", ""},
                   {"logs", 1, false, ShardState::kUnassigned, "", ""}};
    seen.shard_bytes = {{{"logs", 0}, 100 * kOneGib}, {{"logs", 1}, 100 * kOneGib}};
    seen.recoveries = {{{"logs", 0}, "data-1", "INDEX", 100 * kOneGib, 0, 0}};
    seen.health.set_initializing_shards(1);
    seen.asked.recoveries = true;
  }

  /// Returns whether it was logged.
  bool measure_after(Duration time, std::uint64_t bytes = 0) {
    seen.observed_at += time;
    for (reconcile::Recovery& one : seen.recoveries) one.done_bytes += bytes;
    const auto transfers = reconcile::measure_transfers(scene.cluster, seen);
    if (transfers) *scene.cluster.mutable_transfers() = *transfers;
    return transfers.has_value();
  }
  [[nodiscard]] std::vector<std::string> lines() const { return state::progress_lines(scene.cluster); }

  Scene scene = Scene::at_rest(3);
  reconcile::Observation& seen = scene.observation;
};

TEST_F(LongWork, ShowsBytesRateAndTimeLeftWithTheShardsThatWait) {
  measure_after({});
  measure_after(seconds{64}, kOneGib);
  EXPECT_THAT(lines(), ElementsAre("Copying shards: 1 GiB of 200 GiB done at 16 MiB/s, about 3h32m left."));
  seen.health.set_initializing_shards(0);
  measure_after(seconds{1});
  EXPECT_THAT(lines(), IsEmpty());
  EXPECT_EQ(state::time_to_move(scene.cluster, 10 * kOneGib), seconds{640});
}

TEST_F(LongWork, DoesNotCountAMergeInAWaitingShard) {
  measure_after({});
  seen.shard_bytes[{"logs", 1}] = 60 * kOneGib;
  measure_after(seconds{64}, kOneGib);
  EXPECT_THAT(lines(), ElementsAre(HasSubstr(" 1 GiB of 160 GiB done at 16 MiB/s")));
}

TEST_F(LongWork, IsLoggedEveryFewMinutesAndNeverStuckWhileItAdvances) {
  int logged = 0;
  for (int i = 0; i < 2'400; ++i) {
    logged += measure_after(seconds{15}, 1'000) ? 1 : 0;
    ASSERT_TRUE(state::is_advancing(scene.cluster, minutes{3}, seen.observed_at));
  }
  EXPECT_LT(logged, 350) << "in ten hours";
}

TEST_F(LongWork, NamesAMoveThatHangsWithoutARecovery) {
  seen.shards = {{"logs", 0, true, ShardState::kRelocating, "data-0", "data-1"}};
  seen.recoveries.clear();
  seen.health.set_relocating_shards(1);
  measure_after({});
  measure_after(minutes{2});
  EXPECT_THAT(lines(), ElementsAre(testing::ContainsRegex("shard 0 of logs to data-1 does not end.*close and open")));
}

TEST_F(LongWork, StallsOnceAndNamesTheRecovery) {
  measure_after({});
  EXPECT_FALSE(measure_after(minutes{1}));
  EXPECT_TRUE(measure_after(minutes{1}));
  EXPECT_THAT(
      lines(),
      ElementsAre(HasSubstr(
          "no progress at 0 bytes of 200 GiB. The recovery of shard 0 of logs on data-1 stays in stage INDEX.")));
  EXPECT_THAT(lines(), ElementsAre(HasSubstr("close and open its index")));
  EXPECT_FALSE(measure_after(minutes{60}));
  seen.recoveries[0].operations = 1;
  measure_after(minutes{1});
  EXPECT_FALSE(scene.cluster.transfers().shards().stalled());
}

TEST_F(LongWork, ThatStartsOverSaysSoAndKeepsItsTotal) {
  measure_after({});
  measure_after(minutes{1}, 50 * kOneGib);
  seen.recoveries[0].done_bytes = 0;
  measure_after(minutes{1}, kOneGib);
  measure_after(minutes{1}, kOneGib);
  EXPECT_THAT(lines(), ElementsAre(testing::AllOf(HasSubstr(" 2 GiB of 200 GiB"), HasSubstr("started over"))));
  seen.shards[1].state = ShardState::kStarted;
  seen.recoveries.clear();
  measure_after(minutes{1});
  EXPECT_THAT(lines(), ElementsAre(testing::AllOf(HasSubstr("100 GiB of 200 GiB"), testing::EndsWith("left."))));
}

TEST_F(LongWork, ThatKeepsStartingOverIsStalled) {
  measure_after({});
  for (int round = 0; round < 3; ++round) {
    measure_after(minutes{1}, 50 * kOneGib);
    EXPECT_TRUE(state::is_advancing(scene.cluster, minutes{10}, seen.observed_at));
    seen.recoveries[0].done_bytes = 0;
    measure_after(minutes{1}, kOneGib);
  }
  measure_after(minutes{1}, kOneGib);
  EXPECT_THAT(lines(), ElementsAre(testing::AllOf(HasSubstr("no progress"), HasSubstr("started over"),
                                                  HasSubstr("close and open"))));
  EXPECT_FALSE(state::is_advancing(scene.cluster, minutes{10}, seen.observed_at));
  seen.shards[1].state = ShardState::kStarted;
  seen.recoveries.clear();
  measure_after(minutes{1});
  EXPECT_TRUE(state::is_advancing(scene.cluster, minutes{10}, seen.observed_at));
}

TEST_F(LongWork, GoesOnBetweenTwoRecoveries) {
  measure_after({});
  measure_after(minutes{1}, 50 * kOneGib);
  seen.health.set_initializing_shards(0);
  seen.health.set_unassigned_shards(1);
  EXPECT_FALSE(measure_after(minutes{1}));
  EXPECT_TRUE(measure_after(minutes{2})) << "no node takes the other shard";
  EXPECT_FALSE(scene.cluster.transfers().has_shards());
}

TEST_F(LongWork, OfARestoreCountsReplicasAtTheirFullSize) {
  seen.shards = {{"logs", 0, true, ShardState::kInitializing, "data-1", ""},
                 {"logs", 0, false, ShardState::kUnassigned, "", ""}};
  seen.shard_bytes = {{{"logs", 0}, kOneGib}};
  measure_after({}, kOneGib);
  EXPECT_THAT(lines(), ElementsAre("Copying shards: 1 GiB of 200 GiB done."));
}

TEST_F(LongWork, IsNotStalledByAMissingAnswer) {
  measure_after({});
  seen.asked.recoveries = false;
  EXPECT_FALSE(measure_after(minutes{60}));
}

TEST_F(LongWork, OfADrainThatCannotBeginHasTheEnginesReason) {
  seen.shards.resize(1);
  seen.recoveries.clear();
  seen.health.set_initializing_shards(0);
  scene.node("data-0").set_removing(true);
  scene.node("data-0").set_drain(state::DRAIN_STATUS_BEGAN);
  reconcile::Questions questions;
  reconcile::ask_for_progress(scene.cluster, seen, questions);
  EXPECT_EQ(questions.move, (reconcile::ShardMove{{"logs", 0}, "data-0", "data-1"}));
  seen.move_refusal = es::parse_move_refusal(
      R"({"explanations":[{"parameters":{"index":"logs","shard":0,"to_node":"data-1"},"decisions":[)"
      R"({"decision":"YES","explanation":"fine"},{"decision":"NO","explanation":"too full"}]}]})");
  measure_after({});
  measure_after(std::chrono::seconds{15});
  EXPECT_THAT(
      lines(),
      ElementsAre(testing::EndsWith("100 GiB. Elasticsearch refuses to move shard 0 of logs to data-1: too full")));
}

TEST_F(LongWork, OfTheLastRestartIsTheEstimateForTheNext) {
  model::Request restart;
  restart.mutable_restart();
  scene.cluster.mutable_spec()->mutable_node_groups(0)->mutable_resources()->set_disk_mib(2 * 40 * 3'600);
  EXPECT_EQ(campaigns::time_for(scene.cluster, restart), 3 * minutes{62}) << "by the size of its disks";
  scene.node("data-1").set_attempt(2);
  scene.node("data-1").mutable_task()->set_launched_at_us(to_us(seen.observed_at));
  measure_after({});
  measure_after(minutes{20}, kOneGib);
  seen.health.set_initializing_shards(0);
  measure_after({});
  EXPECT_EQ(campaigns::time_for(scene.cluster, restart), 3 * minutes{22});
}

TEST(SnapshotStatus, IsReadInBothFormats) {
  for (const char* stats : {R"({"total_size_in_bytes":30,"processed_size_in_bytes":7})",
                            R"({"incremental":{"size_in_bytes":30},"processed":{"size_in_bytes":7}})"}) {
    const auto progress = es::parse_snapshot_progress(std::string(R"({"snapshots":[{"stats":)") + stats + "}]}");
    ASSERT_TRUE(progress);
    EXPECT_EQ(progress->total_bytes, 30U);
    EXPECT_EQ(progress->done_bytes, 7U);
  }
}

TEST(DiskRoom, FollowsTheLowWatermarkInForceAndNamesIt) {
  Scene scene = Scene::at_rest(3);
  reconcile::Observation& seen = scene.observation;
  seen.asked.nodes = true;
  seen.node_infos.clear();
  for (const std::string& name : seen.nodes) seen.node_infos.push_back({name, "2.3.3", {}, {}, 1'000'000, 280'000});
  const std::array<const state::Node*, 1> leaving{&scene.node("data-2")};
  EXPECT_FALSE(reconcile::refuse_drain_without_disk(scene.cluster, seen, leaving));
  model::Setting& low = seen.transient_settings.emplace().emplace_back();
  low.set_key(std::string(es::kLowWatermark));
  for (const std::string value : {"50%", "0.72", "300GB"}) {
    low.set_value(value);
    const auto refusal = reconcile::refuse_drain_without_disk(scene.cluster, seen, leaving);
    ASSERT_TRUE(refusal) << value;
    EXPECT_THAT(refusal->why, HasSubstr("watermark.low (" + value + ")"));
  }
}

}  // namespace
}  // namespace esaas::test
