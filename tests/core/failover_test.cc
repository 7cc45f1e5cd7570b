// When a standby takes over by itself. No node of its source serves, and the test answers for the copier.
#include <gmock/gmock.h>

#include "reconcilers/loop/holds.h"
#include "tests/core/following_fixture.h"

namespace esaas::reconcile {
namespace {

using ::testing::HasSubstr;

class FailoverLagTest : public FollowingTest {
 protected:
  FailoverLagTest() {
    turn_takes_ = std::chrono::milliseconds{1};
    asks_gate_ = true;
    note_source_health(model::HEALTH_STATUS_GREEN);
  }

  void note_source_health(model::HealthStatus status) {
    event::Event event;
    event.set_cluster("search");
    event.mutable_cluster_health_changed()->mutable_after()->set_status(status);
    story_.fold(event);
  }

  void ask(const std::string& request) { story_.accept(on("next", request)); }

  /// `members` are further ones of the request, each after a comma.
  void stand_by(const std::string& members = R"(,"failover":true)") {
    ask(R"({"copy":{"source":"search","standby":true)" + members + "}}");
    settle();
    report_ = {story_.cluster("next").following().seq(), story_.now, CopyResult{}};
    settle();
    ASSERT_EQ(story_.cluster("next").following().stage(), model::COPY_STAGE_FOLLOWING);
  }

  /// The holds go into the log, as the controller would put them, and so much time passes.
  void wait(Duration time = std::chrono::seconds{10}) {
    const auto plan = settle();
    if (auto event = state::timer_changes(story_.state.clusters.at("next"), plan.timers)) {
      event->set_cluster("next");
      story_.fold(*event);
    }
    story_.now += time;
    settle();
  }

  void lag_by(int seconds) { report_.complete_at = story_.now - std::chrono::seconds{seconds}; }

  [[nodiscard]] bool has_taken_over() const {
    return !story_.cluster("next").has_following() && story_.cluster().following().source() == "next";
  }

  /// Empty: there is no such hold.
  std::string why_behind() {
    const Plan plan = settle();
    const auto hold = std::ranges::find(plan.holds, rule::kStandbyIsBehind, &Hold::rule);
    return hold == plan.holds.end() ? "" : hold->why;
  }
};

TEST_F(FailoverLagTest, AStandbyWithinTheLimitTakesOverAfterAMoment) {
  stand_by();
  lag_by(59);
  wait(std::chrono::seconds{1});
  EXPECT_FALSE(has_taken_over());
  EXPECT_EQ(why_behind(), "");
  wait();
  EXPECT_TRUE(has_taken_over()) << "the time since the source fell silent is no lag";
}

TEST_F(FailoverLagTest, AStandbyBeyondTheLimitWaitsForAPerson) {
  stand_by();
  lag_by(61);
  wait(std::chrono::hours{1});
  EXPECT_FALSE(has_taken_over());
  EXPECT_THAT(why_behind(), HasSubstr("esaas cluster follower switch next --force --confirm next"));
  ask(R"({"switch_over":{"force":true,"confirm":"next"}})");
  settle();
  EXPECT_TRUE(has_taken_over());
}

TEST_F(FailoverLagTest, AStandbyWhoseOwnNodeHasStoppedUnseenDoesNotTakeOver) {
  stand_by();
  lag_by(1);
  state::Node& node = *story_.state.clusters.at("next").add_nodes();
  node.set_name("data-0");
  node.set_group("data");
  node.mutable_task()->set_task_id("next.data-0.task-1");
  node.mutable_task()->set_state(model::TASK_STATE_KILLED);
  seen_.nodes = {"data-0"};
  wait();
  EXPECT_FALSE(has_taken_over()) << "the green health counts the node";
  seen_.nodes.clear();
  node.mutable_task()->set_state_since_at_us(to_us(story_.now + std::chrono::seconds{1}));
  settle();
  EXPECT_FALSE(has_taken_over()) << "the health was asked for before the node stopped";
  wait();
  EXPECT_TRUE(has_taken_over());
}

TEST_F(FailoverLagTest, ASourceWhoseNodeRunsAgainMayHaveTakenWritesUnseen) {
  stand_by();
  lag_by(1);
  note_source_health(model::HEALTH_STATUS_UNKNOWN);
  story_.now += std::chrono::seconds{100};
  state::Node& node = *story_.state.clusters.at("search").add_nodes();
  node.set_group("data");
  node.mutable_task()->set_state(model::TASK_STATE_RUNNING);
  node.mutable_task()->set_state_since_at_us(to_us(story_.now - std::chrono::seconds{9}));
  wait();
  EXPECT_FALSE(has_taken_over());
  node.mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  wait();
  EXPECT_TRUE(has_taken_over());
}

TEST_F(FailoverLagTest, AStandbyThatIsNotKnownToHaveBeenCompleteDoesNotTakeOver) {
  stand_by();
  wait();
  EXPECT_FALSE(has_taken_over());
  EXPECT_THAT(why_behind(), HasSubstr("is not known to have been complete"));
}

TEST_F(FailoverLagTest, TheConfiguredLimitHoldsForAStandbyThatExistsAlready) {
  stand_by();
  settings_.failover_lag_max = std::chrono::seconds{5};
  lag_by(10);
  wait();
  EXPECT_FALSE(has_taken_over());
  EXPECT_NE(why_behind(), "");
}

TEST_F(FailoverLagTest, AStandbysOwnLimitComesFirstAndOutlastsTheSwitch) {
  stand_by(R"(,"failover":true,"lag_max_s":600)");
  lag_by(500);
  wait();
  EXPECT_TRUE(has_taken_over());
  EXPECT_EQ(story_.cluster().following().lag_max_s(), 600U);
}

TEST_F(FailoverLagTest, TheTimeThatMesosTakesToNoticeIsNoLag) {
  stand_by();
  lag_by(2);
  note_source_health(model::HEALTH_STATUS_UNKNOWN);
  story_.now += std::chrono::seconds{75};
  wait();
  EXPECT_TRUE(has_taken_over());
}

TEST_F(FailoverLagTest, ARestartOfTheSourceExplainsItsSilenceUntilItsNodeFailsToStart) {
  stand_by();
  lag_by(1);
  state::Cluster& source = story_.state.clusters.at("search");
  state::Node& node = *source.add_nodes();
  node.set_group("data");
  node.mutable_restart();
  wait();
  EXPECT_FALSE(has_taken_over());
  node.set_failures(2);
  wait();
  EXPECT_TRUE(has_taken_over());
}

TEST_F(FailoverLagTest, WithoutFailoverNoStandbyTakesOver) {
  stand_by("");
  lag_by(0);
  wait();
  EXPECT_FALSE(has_taken_over());
}

TEST_F(FailoverLagTest, ARedStandbyDoesNotTakeOver) {
  stand_by();
  lag_by(0);
  seen_.health.set_status(model::HEALTH_STATUS_RED);
  wait();
  EXPECT_FALSE(has_taken_over());
}

}  // namespace
}  // namespace esaas::reconcile
