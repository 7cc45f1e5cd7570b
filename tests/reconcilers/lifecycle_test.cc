// Lifecycle rules: what each index is due for, and the requests that follow.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/clusters/policies/index_series.h"
#include "reconcilers/clusters/policies/lifecycle_stages.h"
#include "reconcilers/clusters/policies/policy_lifecycle.h"
#include "reconcilers/runtime/clients/index_changes.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

using std::chrono::days;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::StartsWith;

TEST(IndexSeries, ReadsDatesAndNumbersFromNames) {
  for (const auto& [index, expected] :
       std::map<std::string, std::string>{{"logs-2026.01.15", "logs 2026-01-16"},
                                          {"logs-2026-01-31", "logs 2026-02-01"},
                                          {"a-b-20260115", "a-b 2026-01-16"},
                                          {"logs-2026.12", "logs 2027-01-01"},
                                          {"logs-2026.01.15-000003", "logs 2026-01-16 3"},
                                          {"logs-000012", "logs 12"},
                                          {"logs", "logs"}}) {
    const reconcile::SeriesName name = reconcile::series_name_of(index);
    EXPECT_EQ(std::string(name.stem) + (name.period_end ? " " + to_rfc3339(*name.period_end).substr(0, 10) : "") +
                  (name.number ? " " + std::to_string(*name.number) : ""),
              expected);
  }
  EXPECT_FALSE(reconcile::series_name_of("logs-2026.02.30").period_end);
}

class LifecycleRules : public testing::Test {
 protected:
  explicit LifecycleRules(const std::string& version = "7.17.28") : side_(3, version) {
    seen().asked.uses_in = version;
    seen().repositories = {"archive"};
    rule().set_indices("logs");
  }

  reconcile::Observation& seen() { return side_.scene.observation; }
  model::LifecycleRule& rule() {
    auto& rules = *side_.scene.cluster.mutable_spec()->mutable_lifecycle()->mutable_rules();
    return rules.empty() ? *rules.Add() : rules[0];
  }
  std::string dated(int days_ago) { return "logs-" + to_rfc3339(side_.scene.now - days{days_ago}).substr(0, 10); }
  reconcile::IndexInfo& index(const std::string& name, int days_old = 100, std::uint64_t mib = 1) {
    seen().uses[name] = {.bytes = mib << 20, .documents = 10, .segments = 5, .writes = 10};
    reconcile::IndexInfo& info = side_.index(name, 1);
    info.created_at_us = to_us(side_.scene.now - days{days_old});
    return info;
  }
  void keep_days(std::uint32_t count) { rule().set_delete_after_s(count * 86'400); }
  std::vector<std::string> requests(Duration engine_behind = {}) {
    side_.look();
    seen().engine_time = side_.scene.now - engine_behind;
    side_.reconcile();
    return side_.lines();
  }
  void snapshot_ends(const std::string& state, std::vector<std::string> indices) {
    side_.answer(true);
    const std::string& subject = side_.scene.cluster.policy_runs(0).subject();
    seen().snapshots = {{"archive", subject.substr(subject.find('/') + 1), state, "", 0}};
    seen().snapshots[0].indices = std::move(indices);
  }

  SideScene side_;
};

TEST_F(LifecycleRules, DeleteADatedIndexByItsNameWithAWarrant) {
  keep_days(30);
  const std::string old = index(dated(32), 2).name;
  index(dated(30));
  index("other-2001.01.01");
  index("logs-keys");
  ASSERT_THAT(requests(), ElementsAre("DELETE /" + old));
  EXPECT_THAT(side_.intended().front().DebugString(), HasSubstr("keeps indices for 30"));
}

TEST_F(LifecycleRules, SpareAnOldNameThatWasJustCreated) {
  keep_days(30);
  const std::string fresh = index(dated(365), 0).name;
  EXPECT_THAT(requests(), IsEmpty());
  side_.scene.now += days{1};
  EXPECT_THAT(requests(), ElementsAre("DELETE /" + fresh));
}

TEST_F(LifecycleRules, SpareWhatWasWrittenLateAlsoAfterThePollsHaveForgottenIt) {
  keep_days(30);
  const std::string old = index(dated(40)).name;
  seen().uses[old].changed_at = side_.scene.now;
  EXPECT_THAT(requests(), IsEmpty());
  seen().uses[old].changed_at = {};
  EXPECT_THAT(requests(), IsEmpty());
  side_.scene.now += days{1};
  EXPECT_THAT(requests(), ElementsAre("DELETE /" + old));
}

TEST_F(LifecycleRules, DeleteNoRealDayForAnIndexOfTheFuture) {
  rule().set_total_mib(5);
  for (const int days_ago : {4, 3, 2}) index(dated(days_ago));
  index(dated(-300), 0, 100);
  EXPECT_THAT(requests(), IsEmpty());
}

TEST(IndexChanges, AreArrivalsAndWritesAfterTheFirstPoll) {
  es::IndexChanges changes;
  reconcile::Observation seen;
  seen.asked.uses_in = "2.3.3";
  const auto poll = [&](const std::map<std::string, std::uint64_t>& writes) {
    seen.observed_at += std::chrono::seconds{30};
    seen.indices.clear();
    for (const auto& [name, count] : writes) {
      seen.indices.emplace_back().name = name;
      seen.uses[name] = {.writes = count};
    }
    changes.note(seen);
    std::string changed;
    for (const auto& [name, use] : seen.uses) changed += use.changed_at == seen.observed_at ? name : "";
    return changed;
  };
  EXPECT_EQ(poll({{"a", 5}, {"b", 5}}), "");
  EXPECT_EQ(poll({{"a", 6}, {"b", 0}, {"c", 0}}), "ac") << "a shard that restarts counts from 0";
  EXPECT_EQ(poll({{"a", 6}, {"b", 1}, {"c", 0}}), "b");
  EXPECT_NE(seen.uses["a"].changed_at, Time{});
}

TEST_F(LifecycleRules, GoByTheEarlierOfTwoClocks) {
  keep_days(30);
  index(dated(40));
  EXPECT_THAT(requests(days{20}), IsEmpty());
}

TEST_F(LifecycleRules, LeaveAloneWhatIsManagedClosedOrWrittenThroughAnAlias) {
  keep_days(1);
  rule().set_indices("*");
  index(dated(10)).has_engines_lifecycle = true;
  seen().uses[index(dated(11)).name].is_managed = true;
  index(dated(12)).open = false;
  index(dated(13)).aliases = {"current"};
  index(".monitoring-2001.01.01");
  index("shop-1");
  index("shop-2");
  EXPECT_THAT(requests(), IsEmpty());
}

TEST_F(LifecycleRules, RestInAFollowerAndWithoutStatistics) {
  keep_days(1);
  index(dated(10));
  seen().why_no_uses = "timed out";
  EXPECT_THAT(requests(), IsEmpty());
  EXPECT_THAT(side_.why(reconcile::kPolicyLifecycle), HasSubstr("timed out"));
  side_.scene.cluster.mutable_following()->set_source("old");
  EXPECT_THAT(reconcile::why_lifecycle_rests(side_.scene.cluster), HasSubstr("follows old"));
}

TEST_F(LifecycleRules, CountAgeFromTheRolloverAndNeverDeleteTheIndexThatTakesWrites) {
  keep_days(30);
  index("logs-000001", 200);
  index("logs-000002", 100);
  index("logs-000003", 29).aliases = {"logs"};
  EXPECT_THAT(requests(), ElementsAre("DELETE /logs-000001"));
}

TEST_F(LifecycleRules, CountTheAgeOfACopyFromTheRolloverOfItsOriginal) {
  keep_days(30);
  const auto copied = [&](const std::string& name, int days_old) {
    index(name, 1).origin_at_us = to_us(side_.scene.now - days{days_old});
  };
  copied("logs-000001", 200);
  copied("logs-000002", 100);
  copied("logs-000003", 300);  // it was copied late, so the one before it may have taken writes until then
  copied("logs-000004", 29);
  index("logs-000005", 0).aliases = {"logs"};
  EXPECT_THAT(requests(), ElementsAre("DELETE /logs-000001"));
}

TEST_F(LifecycleRules, ThatNameAnAliasSelectTheIndicesThatItHasLeft) {
  keep_days(30);
  rule().set_indices("logs-write");
  index("logs-000001", 200);
  index("logs-000002", 100).aliases = {"logs-write"};
  EXPECT_THAT(requests(), ElementsAre("DELETE /logs-000001"));
}

TEST_F(LifecycleRules, KeepATotalByDeletingTheOldestFirst) {
  rule().set_total_mib(250);
  const std::string oldest = index(dated(5), 5, 100).name;
  index(dated(4), 4, 100);
  index(dated(0), 0, 100);
  seen().uses[dated(4)].is_merging = true;
  EXPECT_THAT(requests(), IsEmpty()) << "a merge inflates the sizes";
  seen().uses[dated(4)].is_merging = false;
  EXPECT_THAT(requests(), ElementsAre("DELETE /" + oldest));
}

TEST_F(LifecycleRules, RollADataStreamOverByARequestThatMayBeRepeated) {
  rule().set_rollover_mib(50);
  reconcile::IndexInfo& newest = index(".ds-logs-000001", 1, 50);
  newest.data_stream = "logs";
  newest.aliases = {"logs"};
  newest.is_newest_in_stream = true;
  EXPECT_THAT(requests(), ElementsAre(R"(POST /logs/_rollover {"conditions":{"max_docs":10}})"));
}

TEST_F(LifecycleRules, MergeOneFinishedIndexAtATime) {
  rule().set_merge_after_s(1);
  for (const int days_ago : {3, 2, 0}) index(dated(days_ago));
  EXPECT_THAT(requests(), ElementsAre("POST /" + dated(3) + "/_forcemerge?max_num_segments=1"));
}

class LifecycleSnapshots : public LifecycleRules {
 protected:
  void SetUp() override {
    keep_days(1);
    rule().set_repository("archive");
    index(old_);
    ASSERT_THAT(requests(), ElementsAre(StartsWith("PUT /_snapshot/archive/esaas-index_logs-")));
  }
  const std::string old_ = dated(10);
};

TEST_F(LifecycleSnapshots, ComeBeforeTheDeletion) {
  snapshot_ends("IN_PROGRESS", {old_});
  EXPECT_THAT(requests(), SizeIs(1));
  seen().snapshots[0].state = "SUCCESS";
  EXPECT_EQ(requests().back(), "DELETE /" + old_);
}

TEST_F(LifecycleSnapshots, ThatArePartialDeleteNothing) {
  snapshot_ends("PARTIAL", {old_});
  EXPECT_THAT(requests(), SizeIs(1));
  EXPECT_THAT(side_.why(reconcile::kPolicyLifecycle), HasSubstr("is not deleted yet"));
}

TEST_F(LifecycleSnapshots, ThatLackALaterWriteAreTakenAgain) {
  snapshot_ends("SUCCESS", {old_});
  ++seen().uses[old_].writes;
  EXPECT_THAT(requests(), SizeIs(1));
  side_.wait(std::chrono::minutes{2});
  EXPECT_THAT(requests(), ElementsAre(StartsWith("PUT /_snapshot"), StartsWith("PUT /_snapshot")));
}

class LifecycleAndSchedule : public LifecycleRules {
 protected:
  LifecycleAndSchedule() : LifecycleRules("2.3.3") {
    keep_days(1);
    index(old_);
  }
  void schedule_hourly() {
    model::SnapshotSchedule& schedule = *side_.scene.cluster.mutable_spec()->mutable_policies()->mutable_snapshots();
    schedule.set_repository("archive");
    schedule.set_every_s(3600);
    schedule.set_keep(3);
  }
  static auto is_scheduled() { return StartsWith("PUT /_snapshot/archive/esaas-search-"); }

  const std::string old_ = dated(10);
};

TEST_F(LifecycleAndSchedule, ADeletionWaitsForTheSnapshot) {
  schedule_hourly();
  ASSERT_THAT(requests(), ElementsAre(is_scheduled()));
  snapshot_ends("IN_PROGRESS", {old_});
  EXPECT_THAT(requests(), SizeIs(1));
  seen().snapshots[0].state = "SUCCESS";
  requests();
  EXPECT_THAT(requests(), ElementsAre(is_scheduled(), "DELETE /" + old_));
}

TEST_F(LifecycleAndSchedule, ADeletionWaitsForOneIntervalAtMost) {
  schedule_hourly();
  ASSERT_THAT(requests(), ElementsAre(is_scheduled()));
  snapshot_ends("IN_PROGRESS", {old_});
  side_.wait(std::chrono::hours{1});
  EXPECT_THAT(requests(), ElementsAre(is_scheduled(), "DELETE /" + old_));
}

TEST_F(LifecycleAndSchedule, TheSnapshotWaitsForADeletion) {
  ASSERT_THAT(requests(), ElementsAre("DELETE /" + old_));
  schedule_hourly();
  EXPECT_THAT(requests(), SizeIs(1));
  side_.answer(true);
  EXPECT_THAT(requests(), ElementsAre("DELETE /" + old_, is_scheduled()));
}

TEST_F(LifecycleAndSchedule, TheSnapshotWaitsForThatOfAnIndexForOneIntervalAtMost) {
  rule().set_repository("archive");
  ASSERT_THAT(requests(), ElementsAre(StartsWith("PUT /_snapshot/archive/esaas-index_")));
  snapshot_ends("IN_PROGRESS", {old_});
  schedule_hourly();
  EXPECT_THAT(requests(), SizeIs(1));
  side_.wait(std::chrono::hours{1});
  EXPECT_THAT(requests(), ElementsAre(testing::_, is_scheduled()));
}

class LifecycleOn23 : public LifecycleRules {
 protected:
  LifecycleOn23() : LifecycleRules("2.3.3") {}
};

TEST_F(LifecycleOn23, RollsOverByMovingTheAliasAndDeletesNothingInBetween) {
  rule().set_rollover_after_s(3600);
  keep_days(1);
  index("logs-000009").aliases = {"logs"};
  EXPECT_THAT(requests(), ElementsAre("PUT /logs-000010"));
  side_.answer(true);
  index("logs-000010", 5);
  EXPECT_THAT(requests(),
              ElementsAre(testing::_, StartsWith(R"(POST /_aliases {"actions":[{"remove":{"index":"logs-000009")")));
}

}  // namespace
}  // namespace esaas::test
