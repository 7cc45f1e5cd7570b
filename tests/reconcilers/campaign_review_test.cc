// A campaign does not go on past a canary that was harmed later, or that it could not change.

#include <gmock/gmock.h>

#include "core/commands/campaigns.h"
#include "core/events/event.pb.h"
#include "reconcilers/fleet/campaigns/plan.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

class CampaignReview : public testing::Test {
 protected:
  CampaignReview() {
    story.given_search();
    model::CreateCluster production = create_search();
    production.set_name("production");
    story.accept(submit(production));
    story.finish_active("production");
    for (const char* name : {"search", "production"}) turn(name, model::HEALTH_STATUS_GREEN);
  }

  void start(std::uint32_t watch_s = 0) {
    command::StartCampaign start;
    start.plan.mutable_request()->mutable_restart();
    start.plan.mutable_waves()->add_canaries("search");
    start.plan.mutable_waves()->set_watch_s(watch_s);
    story.accept(start);
    advance();
  }
  /// The canary passes its watch, and production is frozen for an hour.
  void pass_canary() {
    story.accept(command::DeclareFreeze{{.cluster = "production"}, {}, story.now + 1h, "sales"});
    start();
    story.finish_active("search");
    advance();
    ASSERT_EQ(campaign().counts().succeeded(), 1U);
  }
  void turn(const std::string& cluster, model::HealthStatus status) {
    event::Event event;
    event.set_cluster(cluster);
    event.mutable_cluster_health_changed()->mutable_after()->set_status(status);
    story.fold(event);
  }
  void advance(Duration by = {}) {
    story.now += by;
    const campaigns::Ground ground{.fleet = story.state,
                                   .now = story.now,
                                   .load_of = [](const auto&, Time) { return std::nullopt; },
                                   .check = [&](const auto& operation, const auto&) -> Result<void> {
                                     ESAAS_CHECK(story.when(operation));
                                     return {};
                                   },
                                   .awaits_health = [&](const auto&, Time) { return hangs; }};
    while (!story.state.head.campaigns().empty()) {
      const campaigns::Plan plan = campaigns::plan(campaign(), ground);
      if (plan.events.empty() && plan.starts.empty()) return;
      for (const event::Event& event : plan.events) story.fold(event);
      for (const campaigns::Start& step : plan.starts) {
        story.fold(step.events.front());
        story.accept(step.operations.front());
      }
    }
  }
  const model::Campaign& campaign() const { return story.state.head.campaigns(0); }
  bool changes_production() const { return !story.cluster("production").active_operation().empty(); }

  Story story;
  bool hangs = false;
};

TEST_F(CampaignReview, AWatchEndsOnlyWithAnAnswerOfTheCanary) {
  start(20);
  story.finish_active("search");
  advance();
  hangs = true;
  advance(50s);
  EXPECT_FALSE(changes_production());
  turn("search", model::HEALTH_STATUS_UNKNOWN);
  advance(10s);
  EXPECT_EQ(campaign().status(), model::CAMPAIGN_STATUS_PAUSED);
}

TEST_F(CampaignReview, PausesWhenTheCanaryTurnsRedAfterItsWatch) {
  pass_canary();
  turn("search", model::HEALTH_STATUS_RED);
  advance(1h);
  EXPECT_FALSE(changes_production());
  EXPECT_THAT(campaign().why(), HasSubstr("Cluster search is worse than before: Its health fell from green to red."));
  EXPECT_EQ(campaign().counts().succeeded(), 0U);
  EXPECT_EQ(campaign().counts().regressed(), 1U);
  story.accept(command::ControlCampaign{campaign().id(), command::CampaignVerb::kContinue});
  advance();
  EXPECT_TRUE(changes_production()) << "a person has accepted it";
}

TEST_F(CampaignReview, OnlyWaitsForACanaryThatIsRedForAMoment) {
  pass_canary();
  story.now += 1h;
  turn("search", model::HEALTH_STATUS_RED);
  advance(5s);
  EXPECT_FALSE(changes_production());
  turn("search", model::HEALTH_STATUS_GREEN);
  advance();
  EXPECT_TRUE(changes_production());
}

TEST_F(CampaignReview, PausesForYellowOnlyWhenItLasts) {
  pass_canary();
  turn("search", model::HEALTH_STATUS_YELLOW);
  advance(20min);
  EXPECT_EQ(campaign().status(), model::CAMPAIGN_STATUS_RUNNING);
  advance(20min);
  EXPECT_EQ(campaign().status(), model::CAMPAIGN_STATUS_PAUSED);
}

TEST_F(CampaignReview, WaitsForARedCanaryThatHasAnOperation) {
  pass_canary();
  story.now += 1h;
  command::SubmitOperation restart = submit_suspend();
  restart.request.mutable_restart();
  story.accept(restart);
  turn("search", model::HEALTH_STATUS_RED);
  advance(10min);
  EXPECT_FALSE(changes_production());
  EXPECT_THAT(campaign().waits(), HasSubstr("Cluster search is worse than before"));
  advance(21min);
  EXPECT_EQ(campaign().status(), model::CAMPAIGN_STATUS_PAUSED);
}

TEST_F(CampaignReview, WaitsAndThenPausesForAHealthThatFlaps) {
  pass_canary();
  story.now += 50min;
  for (int minute = 0; minute < 32; ++minute) {
    turn("search", model::HEALTH_STATUS_RED);
    advance(30s);
    turn("search", model::HEALTH_STATUS_GREEN);
    advance(30s);
  }
  EXPECT_FALSE(changes_production());
  EXPECT_EQ(campaign().counts().regressed(), 1U);
}

TEST_F(CampaignReview, ForgetsADoubtOnceTheClusterStaysWell) {
  pass_canary();
  for (int time = 0; time < 2; ++time) {
    turn("search", model::HEALTH_STATUS_RED);
    advance(5s);
    turn("search", model::HEALTH_STATUS_GREEN);
    advance(40min);
  }
  EXPECT_TRUE(changes_production());
}

TEST_F(CampaignReview, WaitsForAnAlertThatBeginsAfterTheWatch) {
  pass_canary();
  story.state.clusters.at("search").mutable_monitoring()->add_alerts()->set_name("HeapIsFull");
  advance(1h);
  EXPECT_FALSE(changes_production());
  advance(30min);
  EXPECT_THAT(campaign().why(), HasSubstr("Alert HeapIsFull has begun to fire."));
}

TEST_F(CampaignReview, GoesOnWhenAPersonSkipsAClusterThatIsInDoubt) {
  pass_canary();
  story.state.clusters.at("search").mutable_monitoring()->add_alerts()->set_name("HeapIsFull");
  advance(1h);
  story.accept(command::ControlCampaign{campaign().id(), command::CampaignVerb::kSkip, "search", "it is unrelated"});
  advance();
  EXPECT_TRUE(changes_production());
  EXPECT_EQ(campaign().counts().succeeded(), 1U);
}

TEST_F(CampaignReview, DeletesNothingWithoutAConfirmation) {
  command::StartCampaign start;
  start.plan.mutable_request()->mutable_delete_snapshot()->set_repository("nas");
  start.plan.mutable_request()->mutable_delete_snapshot()->set_snapshot("old");
  start.plan.mutable_waves()->add_canaries("search");
  start.plan.set_unconfirmed(true);
  story.accept(start);
  advance();
  EXPECT_TRUE(story.state.operations.empty());
  EXPECT_THAT(campaign().why(), HasSubstr("--confirm NUMBER"));
}

TEST_F(CampaignReview, PausesWhenANamedCanaryRefuses) {
  story.accept(submit_suspend());
  story.finish_active("search");
  start();
  EXPECT_FALSE(changes_production());
  EXPECT_THAT(campaign().why(), HasSubstr("Cluster search was not changed"));
}

}  // namespace
}  // namespace esaas::test
