// What a restore waits for, what it asks for, and when it counts as complete.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/steps/side_operation.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

model::Request restore_from_shared(const std::string& index = {}) {
  model::Request request;
  if (!index.empty()) request.mutable_restore_snapshot()->add_indices(index);
  request.mutable_restore_snapshot()->set_repository("shared");
  request.mutable_restore_snapshot()->set_snapshot("s1");
  return request;
}

bool restores(const SideScene& side) {
  return std::ranges::any_of(side.lines(), [](const std::string& line) { return line.contains("_restore"); });
}

TEST(Restore, WaitsUntilAllNodesOfANewClusterHaveJoined) {
  SideScene side;
  side.scene.cluster.set_bootstrapped(false);
  side.scene.cluster.set_active_operation("op-0");
  side.start(restore_from_shared());
  side.reconcile();
  EXPECT_THAT(side.why(rule::kSideOperationWaitsForAnother), ::testing::HasSubstr("all nodes"));
  EXPECT_FALSE(restores(side));
  side.scene.cluster.set_bootstrapped(true);
  side.scene.cluster.clear_active_operation();
  side.look();
  side.reconcile();
  EXPECT_TRUE(restores(side));
}

TEST(Restore, WaitsOnlyForARegistrationThatWasAskedForEarlier) {
  for (const bool is_earlier : {true, false}) {
    SideScene side;
    model::Request registration;
    registration.mutable_register_repository()->set_repository("shared");
    state::Operation& paused = side.start(registration);
    paused.set_paused(true);
    paused.set_requested_seq(is_earlier ? 5 : 15);
    side.start(restore_from_shared()).set_requested_seq(10);
    side.reconcile();
    EXPECT_EQ(side.holds(rule::kSideOperationWaitsForAnother), is_earlier);
    EXPECT_EQ(restores(side), !is_earlier);
  }
}

TEST(Restore, NamesEverythingByAStarAndNeverTakesTheUsersOfAnotherCluster) {
  const std::string users = ",-.opendistro_security*,-.security-6*,-.security-7*\"";
  for (const auto& [asked, sent] :
       {std::pair{"", "*" + users}, {"_all", "*" + users}, {".*", ".*" + users}, {"a*", "a*\""}}) {
    SideScene side;
    side.start(restore_from_shared(asked));
    side.reconcile();
    EXPECT_THAT(side.lines(), ::testing::ElementsAre(::testing::HasSubstr("\"indices\":\"" + sent))) << asked;
  }
}

TEST(Restore, LeavesOutTheEnginesOwnStreamsAndTakesNoFeatureUnasked) {
  SideScene side(3, "8.19.0");
  side.index(".ds-ilm-history-7-2026.01.15-000001", 0).data_stream = "ilm-history-7";
  side.index(".ds-logs-2026.01.15-000001", 0).data_stream = "logs";
  model::Request request = restore_from_shared();
  request.mutable_restore_snapshot()->set_global_state(true);
  side.start(request);
  side.reconcile();
  using ::testing::HasSubstr;
  EXPECT_THAT(side.lines(),
              ::testing::ElementsAre(::testing::AllOf(HasSubstr(",-ilm-history-7"), ::testing::Not(HasSubstr("-logs")),
                                                      HasSubstr(R"("include_global_state":true)"),
                                                      HasSubstr(R"("feature_states":["none"])"))));
}

TEST(Restore, OfAFormerWriteIndexLeavesItsAliasesOut) {
  SideScene side(3, "7.17.28");
  side.start(restore_from_shared("logs-000001"));
  side.reconcile();
  side.answer(false, "illegal_state_exception: alias [logs] has more than one write index [logs-000001,logs-000002]");
  side.look();
  side.reconcile();
  EXPECT_THAT(side.lines(), ::testing::ElementsAre(::testing::_, ::testing::HasSubstr(R"("include_aliases":false)")));
}

/// The outcome when the cluster has only the data stream "logs" afterwards, and the snapshot has "books" too.
std::string outcome_of(const std::string& asked, int more_patterns = 0) {
  SideScene side;
  model::Request request = restore_from_shared(asked);
  for (int i = 0; i < more_patterns; ++i) request.mutable_restore_snapshot()->add_indices(std::to_string(i) + "*");
  side.start(request);
  side.reconcile();
  side.answer(true);
  side.index(".ds-logs-000001", 0).aliases = {"logs"};
  reconcile::Observation& seen = side.scene.observation;
  seen.shards = {{".ds-logs-000001", 0, true, reconcile::ShardState::kStarted, "data-0", ""}};
  seen.asked.snapshots = {{"shared", "s1"}};
  seen.snapshots = {{.repository = "shared",
                     .name = "s1",
                     .state = "SUCCESS",
                     .reason = "",
                     .indices = {".ds-logs-000001", ".tasks", "books"}}};
  side.look();
  side.reconcile();
  return side.outcome();
}

TEST(Restore, WithAPrefixIsFollowedUnderTheNewNames) {
  SideScene side;
  model::Request request = restore_from_shared("logs");
  request.mutable_restore_snapshot()->set_prefix("old-");
  side.start(request);
  side.reconcile();
  EXPECT_THAT(side.lines(), ::testing::ElementsAre(::testing::HasSubstr(R"("old-$1","include_aliases":false)")));
  side.answer(true);
  reconcile::Observation& seen = side.scene.observation;
  side.index(".ds-logs-000001", 0).aliases = {"logs"};
  side.index(".ds-old-logs-000001", 0).aliases = {"old-logs"};
  seen.shards = {{".ds-logs-000001", 0, true, reconcile::ShardState::kStarted, "data-0", ""},
                 {".ds-old-logs-000001", 0, true, reconcile::ShardState::kInitializing, "data-0", ""}};
  for (const bool is_started : {false, true}) {
    if (is_started) seen.shards.back().state = reconcile::ShardState::kStarted;
    side.look();
    side.reconcile();
    EXPECT_EQ(side.outcome().starts_with("succeeded"), is_started) << side.outcome();
  }
}

TEST(Restore, FindsADataStreamByItsName) {
  EXPECT_EQ(outcome_of("logs"), "succeeded: shared/s1 is restored: 1 primary shard is started.");
}

TEST(Restore, TriesAtMostEightPatternsOnTheIndicesOfTheSnapshot) {
  EXPECT_THAT(outcome_of("*", 7), ::testing::StartsWith("failed"));
  EXPECT_THAT(outcome_of("*", 8), ::testing::StartsWith("succeeded"));
}

TEST(Restore, HasFailedWhenAnIndexOfTheSnapshotIsMissing) {
  EXPECT_EQ(outcome_of(""), "failed: shared/s1 is restored only in part: the cluster lacks books.");
}

}  // namespace
}  // namespace esaas::test
