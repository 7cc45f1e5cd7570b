// Requests to Elasticsearch from the loop: when they are sent, what their answers become, and whose all of it is.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "core/model/rule_ids.h"
#include "reconcilers/fleet/reports/explain.h"
#include "reconcilers/loop/attribution.h"
#include "reconcilers/loop/repeats.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

namespace wire = mesos::wire;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

class RequestsTest : public ControllerFixture {
 protected:
  RequestsTest() {
    place_search();
    report(wire::TASK_RUNNING);
    settle();
    look();
    look();
    EXPECT_EQ(search().active_operation(), "") << "it is created";
  }

  [[nodiscard]] const state::Cluster& search() const { return *controller_->state().find_cluster("search"); }

  static model::Setting quorum() {
    model::Setting setting;
    setting.set_key("discovery.zen.minimum_master_nodes");
    setting.set_value("1");
    return setting;
  }

  [[nodiscard]] reconcile::Observation observation() const {
    reconcile::Observation seen;
    seen.observed_at = now_;
    seen.health.set_status(model::HEALTH_STATUS_GREEN);
    seen.health.set_nodes(1);
    seen.health.set_data_nodes(1);
    seen.master = seen.nodes.emplace_back(search_node().name());
    seen.minimum_master_nodes = 1;
    seen.excluded_nodes.emplace();
    seen.persistent_settings = {quorum()};
    seen.transient_settings.emplace();
    return seen;
  }

  /// Time goes on, and the cluster answers what it was asked; settings that are to be put are in force.
  void look() {
    now_ += seconds{1};
    settle();
    controller_->polls().answered("search", observation(), now_);
    settle();
    for (const event::Event& put : std::exchange(ports_.puts, {})) {
      controller_->requests().setting_answered("search", put, {}, now_);
    }
    settle();
  }

  /// The request is out.
  std::string take_snapshot() {
    command::SubmitOperation operation;
    operation.cluster = "search";
    operation.request.mutable_take_snapshot()->set_repository("backup");
    operation.request.mutable_take_snapshot()->set_snapshot("s1");
    const auto accepted = submit(std::move(operation));
    EXPECT_TRUE(accepted) << accepted.error().detail;
    look();  // whether there is one of that name
    return accepted ? accepted->operation_id : std::string{};
  }

  void answer(unsigned status, const std::string& body) {
    controller_->requests().answered("search", ports_.requests.back().seq(), es::RequestAnswer{status, body}, now_);
    settle();
  }
};

TEST_F(RequestsTest, ARequestIsSentWhenItsIntentIsDurableAndNotTwiceWhileItIsUnderWay) {
  const std::string id = take_snapshot();
  ASSERT_THAT(ports_.requests, SizeIs(1));
  const auto intents = logged(event::Event::kElasticsearchRequestIntended);
  ASSERT_THAT(intents, SizeIs(1));
  EXPECT_EQ(ports_.requests[0].seq(), intents[0].seq());
  EXPECT_EQ(intents[0].operation_id(), id);
  for (int i = 0; i < 20; ++i) look();
  EXPECT_THAT(ports_.requests, SizeIs(1));
}

/// To these parts, a cluster that was forgotten and is there is a new one of the same name.
TEST_F(RequestsTest, LateAnswersOfADeletedClusterSayNothingOfItsNamesake) {
  event::Event hold;
  hold.mutable_allocation_intended()->set_enable("primaries");
  controller_->requests().put(search(), hold);
  controller_->requests().put(search(), hold);
  const std::size_t polls = ports_.observed.size();
  now_ += seconds{30};
  settle();
  ASSERT_THAT(ports_.observed, SizeIs(polls + 1));
  controller_->polls().forget("search");
  controller_->requests().forget("search");
  ports_.puts.clear();

  const auto last = log_.last_seq();
  reconcile::Observation late = observation();
  late.health.set_status(model::HEALTH_STATUS_RED);
  controller_->polls().answered("search", late, now_);
  controller_->requests().setting_answered("search", hold, {}, now_);
  settle();
  EXPECT_EQ(log_.last_seq(), last);
  EXPECT_THAT(ports_.puts, IsEmpty());
  now_ += seconds{30};
  settle();
  ASSERT_THAT(ports_.observed, SizeIs(polls + 2)) << "the new one is asked";
  late.observed_at = now_;
  controller_->polls().answered("search", late, now_);
  EXPECT_EQ(search().health().status(), model::HEALTH_STATUS_RED);
}

TEST_F(RequestsTest, OneThatNobodyAnsweredIsSentAgainAndLogsNothing) {
  take_snapshot();
  const std::uint64_t seq = ports_.requests[0].seq();
  const auto last = log_.last_seq();
  controller_->requests().answered("search", seq, fail(ErrorCode::kUnavailable, "nobody is there"), now_);
  settle();
  EXPECT_EQ(log_.last_seq(), last);
  for (int i = 0; i < 7; ++i) look();
  ASSERT_THAT(ports_.requests, SizeIs(2));
  EXPECT_EQ(ports_.requests[1].seq(), seq);
  EXPECT_EQ(ports_.requests[1].elasticsearch_request_intended().path(),
            ports_.requests[0].elasticsearch_request_intended().path());
  answer(503, "{}");
  EXPECT_THAT(logged(event::Event::kElasticsearchRequestAnswered), IsEmpty());
}

TEST_F(RequestsTest, AnAnswerIsAnEventOfItsOperationCausedByItsIntent) {
  const std::string id = take_snapshot();
  answer(404, R"({"error":{"type":"repository_missing_exception","reason":"[backup] missing"},"status":404})");
  const auto answered = logged(event::Event::kElasticsearchRequestAnswered);
  ASSERT_THAT(answered, SizeIs(1));
  EXPECT_EQ(answered[0].operation_id(), id);
  EXPECT_EQ(answered[0].cause_seq(), ports_.requests[0].seq());
  EXPECT_EQ(answered[0].elasticsearch_request_answered().status(), 404U);
  const auto finished = logged(event::Event::kOperationFinished);
  EXPECT_EQ(finished.back().operation_finished().id(), id);
  EXPECT_EQ(finished.back().operation_id(), id);
  EXPECT_EQ(finished.back().operation_finished().detail(), "repository_missing_exception: [backup] missing");
  answer(200, "{}");  // a late one
  EXPECT_THAT(logged(event::Event::kElasticsearchRequestAnswered), SizeIs(1));
}

TEST_F(RequestsTest, ARestartSendsAgainWhatWasNotAnswered) {
  take_snapshot();
  const std::uint64_t seq = ports_.requests[0].seq();
  ports_.requests.clear();
  restart();
  look();
  ASSERT_THAT(ports_.requests, SizeIs(1));
  EXPECT_EQ(ports_.requests[0].seq(), seq);
}

TEST_F(RequestsTest, ASideOperationRunsBesideTheActiveOneAndKeepsItsEvents) {
  command::SubmitOperation scale;
  scale.cluster = "search";
  scale.request.mutable_scale()->set_group("data");
  scale.request.mutable_scale()->set_count(2);
  const auto active = submit(std::move(scale));
  ASSERT_TRUE(active) << active.error().detail;
  const std::string side = take_snapshot();
  EXPECT_EQ(search().active_operation(), active->operation_id);
  ASSERT_THAT(ports_.requests, SizeIs(1));
  EXPECT_EQ(logged(event::Event::kElasticsearchRequestIntended)[0].operation_id(), side);
  answer(200, R"({"accepted":true})");
  EXPECT_EQ(logged(event::Event::kElasticsearchRequestAnswered)[0].operation_id(), side);
}

TEST_F(RequestsTest, WhatAPolicyDoesIsOfNoOperationEvenWhileOneRuns) {
  command::SubmitOperation policies;
  policies.cluster = "search";
  policies.request.mutable_policies()->mutable_policies()->set_shards_per_node_max(100);
  policies.request.mutable_policies()->mutable_policies()->set_correct(true);
  ASSERT_TRUE(submit(std::move(policies)));
  command::SubmitOperation scale;
  scale.cluster = "search";
  scale.request.mutable_scale()->set_group("data");
  scale.request.mutable_scale()->set_count(2);
  ASSERT_TRUE(submit(std::move(scale)));
  look();
  const auto intents = logged(event::Event::kElasticsearchRequestIntended);
  ASSERT_THAT(intents, SizeIs(1));
  EXPECT_EQ(intents[0].operation_id(), "");
  const auto holds = logged(event::Event::kHoldBegan);
  const auto hold = std::ranges::find_if(
      holds, [](const event::Event& event) { return event.hold_began().rule() == "policy_shards_per_node_max"; });
  ASSERT_NE(hold, holds.end());
  EXPECT_EQ(hold->operation_id(), "");
  answer(200, R"({"acknowledged":true,"persistent":{"cluster.routing.allocation.total_shards_per_node":"100"}})");
  EXPECT_EQ(logged(event::Event::kElasticsearchRequestAnswered)[0].operation_id(), "");
}

TEST_F(RequestsTest, AnObservationThatAnAnswerHasOvertakenCorrectsNothing) {
  command::SubmitOperation policies;
  policies.cluster = "search";
  policies.request.mutable_policies()->mutable_policies()->set_shards_per_node_max(100);
  policies.request.mutable_policies()->mutable_policies()->set_correct(true);
  ASSERT_TRUE(submit(std::move(policies)));
  look();
  ASSERT_THAT(ports_.requests, SizeIs(1));
  const reconcile::Observation asked_before = observation();
  now_ += milliseconds{100};
  answer(200, R"({"acknowledged":true,"persistent":{"cluster.routing.allocation.total_shards_per_node":"100"}})");
  controller_->polls().answered("search", asked_before, now_);
  settle();
  EXPECT_THAT(ports_.requests, SizeIs(1));
}

TEST_F(RequestsTest, AsksAgainAtOnceWhenAnAnswerHasOvertakenWhatWasSeen) {
  take_snapshot();
  ASSERT_THAT(ports_.requests, SizeIs(1));
  const std::size_t asked = ports_.questions_asked.size();
  answer(200, R"({"accepted":true})");
  now_ += milliseconds{1};
  settle();
  EXPECT_EQ(ports_.questions_asked.size(), asked + 1) << "a step that waits to see the answer's effect waits no longer";
}

TEST_F(RequestsTest, ASlowClusterIsLeftAloneForTwiceAsLongAsItTookToAnswer) {
  take_snapshot();
  now_ += seconds{1};
  settle();  // it is asked
  now_ += seconds{3};
  controller_->polls().answered("search", observation(), now_);
  settle();
  const std::size_t asked = ports_.questions_asked.size();
  now_ += milliseconds{5900};
  settle();
  EXPECT_EQ(ports_.questions_asked.size(), asked);
  now_ += milliseconds{100};
  settle();
  EXPECT_EQ(ports_.questions_asked.size(), asked + 1);
}

TEST_F(RequestsTest, AFleetThatIsAskedByItsThousandsIsAskedLessOften) {
  take_snapshot();
  state::FleetState fleet = controller_->state();
  for (int i = 0; i < 40; ++i) {
    state::Cluster other = fleet.clusters.at("search");
    other.set_name("other-" + std::to_string(i));
    fleet.clusters.emplace(other.name(), other);
  }
  begin(std::move(fleet));
  settle();  // each is asked, and only one answers
  controller_->polls().answered("search", observation(), now_);
  settle();
  const std::size_t asked = ports_.questions_asked.size();
  now_ += milliseconds{190};
  settle();
  EXPECT_EQ(ports_.questions_asked.size(), asked);
  now_ += milliseconds{20};
  settle();
  EXPECT_EQ(ports_.questions_asked.size(), asked + 1);
}

TEST_F(RequestsTest, AsksBesidesWhatAnOperationWaitsFor) {
  take_snapshot();
  ports_.questions_asked.clear();
  look();
  ASSERT_FALSE(ports_.questions_asked.empty());
  EXPECT_THAT(ports_.questions_asked.back().snapshots, testing::ElementsAre(testing::Pair("backup", "s1")));
}

TEST_F(RequestsTest, AHoldOfASideOperationIsItsOwn) {
  const std::string id = take_snapshot();
  reconcile::Observation unknown;
  unknown.observed_at = now_ += seconds{1};
  unknown.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  controller_->polls().answered("search", unknown, now_);
  settle();
  const auto holds = logged(event::Event::kHoldBegan);
  const auto hold = std::ranges::find_if(
      holds, [](const event::Event& event) { return event.hold_began().rule() == rule::kSideOperationWaitsForHealth; });
  ASSERT_NE(hold, holds.end());
  EXPECT_EQ(hold->operation_id(), id);
  EXPECT_THAT(hold->hold_began().why(), HasSubstr(id));
}

TEST_F(RequestsTest, ARefusedSettingHoldsUntilItIsTaken) {
  const auto look_at = [this](const std::string& enable) {
    reconcile::Observation seen = observation();
    seen.observed_at = now_ += seconds{10};
    seen.allocation_enable = enable;
    controller_->polls().answered("search", seen, now_);
    settle();
  };
  look_at("primaries");  // left behind by a request that came late
  ASSERT_THAT(ports_.puts, SizeIs(testing::Ge(1U)));
  const event::Event put = ports_.puts.back();
  controller_->requests().setting_answered("search", put, fail(ErrorCode::kUnavailable, "nobody is there"), now_);
  settle();
  EXPECT_THAT(search().holds(), IsEmpty()) << "that decides nothing";
  controller_->requests().setting_answered(
      "search", put, fail(ErrorCode::kInvalidArgument, "Elasticsearch answered 403: blocked"), now_);
  look_at("primaries");
  ASSERT_THAT(search().holds(), SizeIs(1));
  EXPECT_EQ(search().holds(0).rule(), rule::kElasticsearchRefusesSetting);
  EXPECT_THAT(search().holds(0).why(), HasSubstr("cluster.routing.allocation.enable"));
  EXPECT_THAT(search().holds(0).why(), HasSubstr("403: blocked"));
  controller_->requests().setting_answered("search", put, {}, now_);
  settle();
  EXPECT_THAT(search().holds(), IsEmpty());
}

/// On 2.x. Were the newer request lost, the older value would pass for the owner's own and stay for good.
TEST_F(RequestsTest, TheAnswerToAnOlderValueOfTheOwnerDoesNotConfirmTheNewer) {
  state::FleetState state = controller_->state();
  state.clusters.at("search").set_allocation_left("all");
  state.clusters.at("search").set_allocation_applied("none");
  begin(std::move(state));
  event::Event put;
  put.mutable_allocation_intended()->set_owners("none");
  controller_->requests().setting_answered("search", put, {}, now_);
  EXPECT_EQ(search().allocation_applied(), "none");
  put.mutable_allocation_intended()->clear_owners();
  controller_->requests().setting_answered("search", put, {}, now_);
  EXPECT_EQ(search().allocation_applied(), "");
}

/// The earlier one could come later, and its value would stay.
TEST_F(RequestsTest, ASettingIsNotPutWhileAnotherValueIsOnItsWay) {
  const auto look_at = [this](const std::string& enable) {
    reconcile::Observation seen = observation();
    seen.observed_at = now_ += seconds{10};
    seen.allocation_enable = enable;
    controller_->polls().answered("search", seen, now_);
    settle();
  };
  look_at("primaries");
  ASSERT_THAT(ports_.puts, SizeIs(1));
  const event::Event put = ports_.puts.front();
  look_at("primaries");
  look_at("primaries");
  EXPECT_THAT(ports_.puts, SizeIs(1));
  controller_->requests().setting_answered("search", put, fail(ErrorCode::kUnavailable, "nobody answered in time"),
                                           now_);
  EXPECT_THAT(ports_.puts, SizeIs(2));
}

/// The cluster's owner may have changed it since the first one came through.
TEST_F(RequestsTest, ASettingInForceIsNotPutOnceMore) {
  reconcile::Observation seen = observation();
  for (int look = 0; look < 3; ++look) {
    seen.observed_at = now_ += seconds{10};
    seen.allocation_enable = "primaries";
    controller_->polls().answered("search", seen, now_);
    settle();
  }
  ASSERT_THAT(ports_.puts, SizeIs(1));
  controller_->requests().setting_answered("search", ports_.puts.front(), {}, now_);
  EXPECT_THAT(ports_.puts, SizeIs(1));
}

TEST(Repeats, AreGivenTheirTimeAndForgottenAfterIt) {
  Repeats repeats;
  Time now = from_us(1'000'000);
  EXPECT_TRUE(repeats.take("c/exclusions", seconds{5}, now));
  EXPECT_FALSE(repeats.take("c/exclusions", seconds{5}, now + seconds{4}));
  EXPECT_TRUE(repeats.take("c/exclusions", seconds{5}, now + seconds{5}));
  for (int i = 0; i < 10'000; ++i) {
    now += seconds{1};
    EXPECT_TRUE(repeats.take("c/request/" + std::to_string(i), seconds{5}, now));
    EXPECT_LE(repeats.size(), 66U);
  }
  EXPECT_FALSE(repeats.take("c/request/9999", seconds{5}, now)) << "what is not over is not forgotten";
  repeats.forget("c/request/9999");
  EXPECT_TRUE(repeats.take("c/request/9999", seconds{5}, now));
  repeats.forget_all("c/");
  EXPECT_EQ(repeats.size(), 0U);
}

TEST_F(RequestsTest, AreWrittenForTheOldestVersionThatRuns) {
  state::Cluster cluster = search();
  cluster.mutable_spec()->set_version("7.17.28");
  cluster.mutable_nodes(0)->mutable_task()->mutable_inputs()->set_version("7.17.28");
  state::Node& second = *cluster.add_nodes() = cluster.nodes(0);
  second.mutable_task()->mutable_inputs()->set_version("7.0.1");
  EXPECT_EQ(address_of(cluster).version, "7.0.1") << "it may be the master that is to understand them";
  second.mutable_task()->set_state(model::TASK_STATE_KILLED);
  EXPECT_EQ(address_of(cluster).version, "7.17.28");
}

TEST_F(RequestsTest, DoNotGoToARestoredVolumeThatMayHaveElectedItself) {
  state::Cluster cluster = search();
  cluster.mutable_spec()->set_version("7.17.28");
  state::Node& restored = *cluster.add_nodes() = cluster.nodes(0);
  restored.mutable_task()->set_joined(false);
  restored.set_kept_volume("search.data-0.volume-9");
  state::Node& master = *cluster.mutable_nodes(0);
  master.mutable_task()->set_state(model::TASK_STATE_FAILED);
  EXPECT_TRUE(address_of(cluster).nodes.empty()) << "its answer would pass for the cluster's";
  master.set_kept_volume(master.place().volume_id());
  EXPECT_EQ(address_of(cluster).nodes.size(), 1U) << "after an undelete, all start on kept volumes";
  master.clear_kept_volume();
  master.set_declared_lost(true);
  EXPECT_EQ(address_of(cluster).nodes.size(), 1U) << "no other master is left";
}

TEST(Repeats, EachEffectHasAKeyOfItsOwn) {
  event::Event request;
  request.set_seq(17);
  request.mutable_elasticsearch_request_intended();
  EXPECT_EQ(effect_key(request), "request/17");
  event::Event allocation;
  allocation.mutable_allocation_intended();
  EXPECT_EQ(effect_key(allocation), "allocation");
  event::Event votes;
  votes.mutable_voting_exclusions_intended();
  EXPECT_EQ(effect_key(votes), "voting_exclusions");
}

TEST(Attribution, GoesByTheNamesOfPolicies) {
  event::Event event;
  event.mutable_elasticsearch_request_intended()->set_purpose("policy_set_replicas");
  EXPECT_TRUE(is_of_a_policy(event));
  event.mutable_elasticsearch_request_intended()->set_purpose("set_replicas");
  EXPECT_FALSE(is_of_a_policy(event));
  event.mutable_hold_ended()->set_rule("policy_snapshots");
  EXPECT_TRUE(is_of_a_policy(event));
}

TEST_F(RequestsTest, AnAnswerThatIsTooLargeIsExplainedUntilOneIsUsedAgain) {
  reconcile::Observation unused;
  unused.observed_at = now_;
  unused.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  unused.excess = "more than 1000 repositories";
  controller_->polls().answered("search", unused, now_);
  settle();
  const auto why = [&] {
    const reports::Situation situation{
        .fleet = {0, std::make_shared<state::Fleet>(), {std::make_shared<state::Cluster>(search())}, {}},
        .now = now_ + seconds{10}};
    return reports::to_text(reports::explain_cluster({situation}));
  };
  EXPECT_THAT(why(), HasSubstr("Elasticsearch reports more than 1000 repositories."));
  look();
  EXPECT_THAT(why(), testing::Not(HasSubstr("repositories")));
}

TEST_F(RequestsTest, ABatchHasTheShardsOfAClusterCheckedFortyTimesAtMost) {
  command::SubmitOperation operation;
  operation.cluster = "search";
  operation.request.mutable_scale()->set_group("data");
  operation.request.mutable_scale()->set_count(1);
  for (int i = 0; i < 40; ++i) ASSERT_TRUE(controller_->polls().check(operation, now_));
  EXPECT_EQ(controller_->polls().check(operation, now_).error().rule, "scale_checks_max");
  EXPECT_TRUE(controller_->polls().check(operation, now_ + milliseconds{1}));
}

}  // namespace
}  // namespace esaas::loop
