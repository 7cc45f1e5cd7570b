#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scaling/scaled_group.h"

namespace esaas::test {
namespace {

using namespace std::chrono_literals;
using enum signals::Signal;

const Load kBusy{{kCpuRatio, 0.8}};
const Load kIdle{{kCpuRatio, 0.05}};

/// Records the load, decides once, and keeps the decision: "ACTED 6 cpu", or "" for no news.
std::string after(ScaledGroup& scene, Duration length, const Load& load) {
  scene.record(length, load);
  const auto decision = scaling::decide(scene.input());
  if (!decision) return "";
  EXPECT_TRUE(decision->why().ends_with('.'));
  EXPECT_FALSE(decision->basis().empty());
  *scene.scaler.mutable_decision() = *decision;
  scene.scaler.set_decided_at_us(to_us(scene.now));
  if (decision->outcome() == model::SCALING_OUTCOME_ACTED) scene.group().set_count(decision->count_after());
  const std::string outcome = model::ScalingOutcome_Name(decision->outcome());
  return fmt::format("{} {} {}", outcome.substr(outcome.rfind('_') + 1), decision->count_after(), decision->rule());
}

TEST(Autoscaler, GrowsForLastingLoadAndThenLetsShardsMove) {
  ScaledGroup scene;
  scene.step = 30s;
  EXPECT_EQ(after(scene, 2min, kBusy), "");
  scene.record(10min, kIdle);
  EXPECT_EQ(after(scene, 30s, {{kCpuRatio, 9}}), "");
  EXPECT_EQ(after(scene, 5min, kBusy), "ACTED 6 cpu");
  EXPECT_EQ(after(scene, 10min, kBusy), "");
  EXPECT_EQ(after(scene, 5min, {{kCpuRatio, 9}}), "ACTED 12 cpu");
}

TEST(Autoscaler, TheTargetThatNeedsMostWins) {
  ScaledGroup scene;
  scene.policy().set_disk_percent(50);
  EXPECT_EQ(after(scene, 5min, {{kCpuRatio, 0.8}, {kDiskRatio, 0.75}}), "ACTED 7 disk");
}

TEST(Autoscaler, NodesThatEndedRejectionsStayWhileTheLoadDoes) {
  ScaledGroup scene;
  scene.policy().set_rejections_per_minute(0);
  EXPECT_EQ(after(scene, 5min, {{kCpuRatio, 0.25}, {kRejectionRate, 1}}), "ACTED 5 rejections");
  for (int i = 0; i < 8; ++i) EXPECT_EQ(after(scene, 7h, {{kCpuRatio, 0.2}, {kRejectionRate, 0}}), "");
}

TEST(Autoscaler, LeavesBusyAndSuspendedClustersAlone) {
  ScaledGroup scenes[3];
  scenes[0].cluster.set_active_operation("op-1");
  scenes[1].cluster.add_queued_operations("op-1");
  scenes[2].cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  for (ScaledGroup& scene : scenes) EXPECT_EQ(after(scene, 1h, kBusy), "");
}

TEST(Autoscaler, TheBudgetTrimsHoldsAndFailsClosed) {
  ScaledGroup scene;
  scene.policy().set_budget("3650");
  scene.has_prices = false;
  EXPECT_EQ(after(scene, 5min, kBusy), "HELD 6 budget_needs_prices");
  scene.has_prices = true;
  EXPECT_EQ(after(scene, 5min, kBusy), "ACTED 5 cpu");
  EXPECT_EQ(after(scene, 1h, kBusy), "HELD 8 budget");
  EXPECT_EQ(after(scene, 9h, kBusy), "");
}

TEST(Autoscaler, KeepsTheLimitsUnlessDisksWouldFill) {
  ScaledGroup scene;
  scene.policy().set_count_min(5);
  scene.policy().set_count_max(5);
  EXPECT_EQ(after(scene, 5min, kIdle), "ACTED 5 count_min");
  EXPECT_EQ(after(scene, 1h, kBusy), "HELD 8 count_max");
  scene.group().set_count(6);
  EXPECT_EQ(after(scene, 7h, {{kCpuRatio, 0.1}, {kDiskRatio, 0.8}}), "HELD 5 load_too_high");
  EXPECT_EQ(after(scene, 7h, kIdle), "ACTED 5 count_max");
}

TEST(Autoscaler, QuietHoursHoldAndItsOwnChangeIsNotTakenForAPersons) {
  ScaledGroup scene;
  model::QuietHours& quiet = *scene.policy().add_quiet_hours();
  quiet.set_from("06:10");
  quiet.set_until("06:30");
  EXPECT_EQ(after(scene, 6h, kIdle), "ACTED 2 low_load");
  EXPECT_EQ(after(scene, 20min, kBusy), "HELD 3 quiet_hours");
  EXPECT_EQ(after(scene, 10min, kBusy), "ACTED 3 cpu");
}

TEST(Autoscaler, DedicatedMastersStayOddAndAtLeastThree) {
  ScaledGroup scene(model::NODE_ROLE_MASTER, 3);
  EXPECT_EQ(after(scene, 5min, {{kCpuRatio, 0.65}}), "ACTED 5 cpu");
  EXPECT_EQ(after(scene, 7h, kIdle), "ACTED 3 low_load");
  EXPECT_EQ(after(scene, 7h, kIdle), "HELD 2 masters_min");
}

TEST(Autoscaler, KeepsANodeForEachCopyAndRoomOnTheDisks) {
  ScaledGroup scene;
  scene.cluster.mutable_spec()->mutable_policies()->set_replicas_min(2);
  EXPECT_EQ(after(scene, 7h, {{kCpuRatio, 0.05}, {kDiskRatio, 0.6}}), "");
  EXPECT_EQ(after(scene, 7h, kIdle), "ACTED 3 low_load");
  EXPECT_EQ(after(scene, 7h, kIdle), "HELD 2 replicas_min");
}

TEST(Autoscaler, WaitsAfterAFailureAndAfterAPersonsChange) {
  ScaledGroup scene;
  EXPECT_EQ(after(scene, 5min, kBusy), "ACTED 6 cpu");
  scene.group().set_count(4);
  EXPECT_EQ(after(scene, 5min, kBusy), "HELD 6 overruled");
  EXPECT_EQ(after(scene, 50min, kBusy), "");
  EXPECT_EQ(after(scene, 5min, kBusy), "ACTED 6 cpu");
  scene.record(2h, kIdle);
  scene.group().set_count(4);
  EXPECT_EQ(after(scene, 30min, kBusy), "HELD 6 overruled");
  scene.group().set_count(10);
  EXPECT_EQ(after(scene, 5h, kIdle), "WITHDRAWN 10 count_changed");
  EXPECT_EQ(after(scene, 1h, kIdle), "ACTED 5 low_load");
}

TEST(Autoscaler, ShrinksOnlyWhenGreenAndFullySampled) {
  ScaledGroup scene;
  EXPECT_EQ(after(scene, 5h, kIdle), "");
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_EQ(after(scene, 1h, kIdle), "HELD 2 health_unknown");
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_YELLOW);
  EXPECT_EQ(after(scene, 1h, kIdle), "HELD 2 health_not_green");
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_GREEN);
  scene.now += 20min;
  EXPECT_EQ(after(scene, 2h, kIdle), "HELD 2 samples_missing");
  EXPECT_EQ(after(scene, 4h, kIdle), "ACTED 2 low_load");
}

TEST(Autoscaler, DoesNotShrinkJustBeforeYesterdaysPeak) {
  ScaledGroup scene;
  scene.record(2h, {{kCpuRatio, 0.55}});
  EXPECT_EQ(after(scene, 21h, kIdle), "");
  EXPECT_EQ(after(scene, 3h, kIdle), "ACTED 2 low_load");
}

TEST(Autoscaler, AdviceToGrowStandsAndAdviceToShrinkEndsAtOnce) {
  ScaledGroup scene;
  scene.policy().set_mode(model::SCALING_MODE_ADVISE);
  EXPECT_EQ(after(scene, 5min, kBusy), "ADVISED 6 cpu");
  for (int i = 0; i < 20; ++i) EXPECT_EQ(after(scene, 10min, i % 2 == 0 ? kIdle : kBusy), "");
  EXPECT_EQ(after(scene, 1h, kIdle), "WITHDRAWN 4 targets_met");
  EXPECT_EQ(after(scene, 5h, kIdle), "ADVISED 2 low_load");
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_EQ(after(scene, 0s, {}), "HELD 2 health_unknown");
}

/// Two indexers that commit every 7 s, sampled every second. The first decision.
std::string with_lag(double produced, double consumed, Load besides = {},
                     model::HealthStatus health = model::HEALTH_STATUS_GREEN) {
  ScaledGroup scene(model::NODE_ROLE_KIBANA, 2);
  scene.step = 1s;
  scene.policy().set_out_after_s(20);
  scene.cluster.mutable_health()->set_status(health);
  double lag = 25'000;
  for (int second = 1; second < 50; ++second) {
    const double committed = second % 7 == 0 ? 7 * consumed : 0;
    lag += produced - committed;
    besides.insert(besides.end(), {{kLag, lag}, {kProduceRate, produced}, {kConsumeRate, committed}});
    if (std::string decision = after(scene, 1s, besides); !decision.empty()) return decision;
  }
  return "";
}

TEST(Autoscaler, AddsIndexersOnlyWhereTheyHelp) {
  EXPECT_EQ(with_lag(2000, 1000), "ACTED 4 lag");
  EXPECT_EQ(with_lag(600, 1000), "");
  EXPECT_EQ(with_lag(2000, 1000, {{kPartitions, 3}}), "ACTED 3 lag");
  EXPECT_EQ(with_lag(2000, 1000, {{kPartitions, 2}}), "HELD 4 partitions");
  EXPECT_EQ(with_lag(2000, 1000, {{kRejectionRate, 5}}), "HELD 4 cluster_rejects");
  EXPECT_EQ(with_lag(2000, 1000, {}, model::HEALTH_STATUS_UNKNOWN), "HELD 4 cluster_down");
  EXPECT_EQ(with_lag(2000, 0), "HELD 3 indexers_stalled");
}

TEST(Autoscaler, RemovesIndexersByTheRateThatTheyHaveShown) {
  ScaledGroup scene(model::NODE_ROLE_KIBANA, 4);
  EXPECT_EQ(after(scene, 7h, {{kLag, 0}, {kProduceRate, 400}, {kConsumeRate, 400}}), "");
  EXPECT_EQ(after(scene, 7h, {{kLag, 0}, {kProduceRate, 200}, {kConsumeRate, 200}}), "ACTED 3 low_load");
}

}  // namespace
}  // namespace esaas::test
