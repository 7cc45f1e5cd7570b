// A correction takes the place of what it corrects; what makes progress is replaced by nothing else.

#include "core/commands/corrections.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/model/request.h"
#include "core/model/rule_ids.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas {
namespace {

using std::chrono::hours;
using std::chrono::minutes;
using test::Story;
using test::submit_json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

event::Event of_search() {
  event::Event event;
  event.set_cluster("search");
  return event;
}

/// data-0 runs with what is wanted at that moment.
void launch(Story& story, const std::string& node = "data-0", std::uint32_t disk_mib = 2048) {
  event::Event added = of_search();
  added.mutable_node_added()->set_node(node);
  added.mutable_node_added()->set_group("data");
  added.mutable_node_added()->mutable_resources()->set_disk_mib(disk_mib);
  story.fold(added);
  event::Event launched = of_search();
  launched.mutable_task_launch_intended()->set_node(node);
  launched.mutable_task_launch_intended()->set_task_id(node + ".1");
  story.fold(launched);
}

void join(Story& story, const std::string& node = "data-0") {
  event::Event event = of_search();
  event.mutable_node_joined()->set_node(node);
  event.mutable_node_joined()->set_task_id(state::find_node(story.cluster(), node)->task().task_id());
  story.fold(event);
}

/// Starts once more, and ends without having joined.
void fail_to_start(Story& story, const std::string& node = "data-0") {
  event::Event launched = of_search();
  const std::string task = node + "." + std::to_string(story.state.seq());
  launched.mutable_task_launch_intended()->set_node(node);
  launched.mutable_task_launch_intended()->set_task_id(task);
  story.fold(launched);
  event::Event ended = of_search();
  ended.mutable_task_status_changed()->set_node(node);
  ended.mutable_task_status_changed()->set_task_id(task);
  ended.mutable_task_status_changed()->set_state(model::TASK_STATE_FAILED);
  story.fold(ended);
}

void hold(Story& story, const std::string& rule, const std::string& node = "data-0",
          const std::string& why = "because") {
  event::Event event = of_search();
  event.mutable_hold_began()->set_rule(rule);
  event.mutable_hold_began()->set_node(node);
  event.mutable_hold_began()->set_why(why);
  story.fold_hold(event);
}

/// What the controller does after each event.
std::vector<event::Event> start_next(Story& story) {
  auto events = command::start_next_operation(story.state, story.cluster(), {story.now, {}, story.state.seq() + 1});
  for (const event::Event& event : events) story.fold(event);
  return events;
}

std::string kind_of_active(const Story& story) {
  return std::string(model::kind_of(story.operation(story.cluster().active_operation()).request()));
}

constexpr const char* kConfigure = R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"abc"}]}})";

struct Correction {
  const char* name;
  const char* active;
  const char* request;
  const char* thing;  ///< that both change; empty: the request waits
};

class Corrections : public testing::TestWithParam<Correction> {};

TEST_P(Corrections, TakeThePlaceOfWhatChangesTheSame) {
  Story story;
  story.given_search();
  story.accept(submit_json(GetParam().active));
  const std::string active = story.cluster().active_operation();
  ASSERT_FALSE(active.empty());
  const auto events = story.when(submit_json(GetParam().request));
  ASSERT_TRUE(events) << events.error().detail;
  if (std::string_view(GetParam().thing).empty()) {
    EXPECT_THAT(test::kinds_of(*events), ElementsAre("operation_requested"));
    return;
  }
  ASSERT_GE(events->size(), 3U);
  const event::OperationFinished& end = events->at(1).operation_finished();
  EXPECT_EQ(events->at(1).operation_id(), active);
  EXPECT_EQ(end.id(), active);
  EXPECT_EQ(end.status(), model::OPERATION_STATUS_CANCELLED);
  EXPECT_THAT(end.detail(), HasSubstr("replaced by " + events->front().operation_id()));
  for (const event::Event& event : *events) story.fold(event);
  EXPECT_EQ(story.cluster().active_operation(), events->front().operation_id());
  EXPECT_EQ(story.state.operations.size(), 1U);
}

INSTANTIATE_TEST_SUITE_P(
    Pairs, Corrections,
    testing::Values(
        Correction{"Count", R"({"scale":{"group":"data","count":4}})", R"({"scale":{"group":"data","count":3}})",
                   "count of group data"},
        Correction{"CountOfAResize", R"({"resize":{"group":"data","resources":{"mem_mib":2048},"count":5}})",
                   R"({"scale":{"group":"data","count":3}})", "count of group data"},
        Correction{"Size", R"({"resize":{"group":"data","resources":{"mem_mib":2048}}})",
                   R"({"resize":{"group":"data","resources":{"mem_mib":4096}}})", "size of group data"},
        Correction{"SettingsKey", kConfigure,
                   R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"1"},{"key":"c.d","value":"2"}]}})",
                   "setting a.b of group data"},
        Correction{"AnotherSettingsKey", kConfigure,
                   R"({"configure":{"group":"data","settings":[{"key":"c.d","value":"2"}]}})", ""},
        Correction{"Plugin", R"({"install_plugin":{"plugin":{"name":"ik","uri":"http://127.0.0.1/a.zip"}}})",
                   R"({"remove_plugin":{"name":"ik"}})", "plugin ik"},
        Correction{"Version", R"({"upgrade":{"version":"2.4.5"}})", R"({"upgrade":{"version":"2.4.6"}})", "version"},
        Correction{"Suspension", R"({"suspend":{}})", R"({"resume":{}})", "suspension"},
        Correction{"Kibana", R"({"install_kibana":{"version":"4.5.4"}})", R"({"remove_kibana":{}})",
                   "count of group kibana"},
        Correction{"Proxies", R"({"proxies":{"count":2}})", R"({"proxies":{"count":1}})", "count of group proxy"},
        Correction{"CountAndSize", R"({"scale":{"group":"data","count":4}})",
                   R"({"resize":{"group":"data","resources":{"mem_mib":2048}}})", ""},
        Correction{"RestartTwice", R"({"restart":{}})", R"({"restart":{}})", ""},
        Correction{"RestartAndVersion", R"({"restart":{}})", R"({"upgrade":{"version":"2.4.6"}})", ""},
        Correction{"SuspensionOfAScale", R"({"scale":{"group":"data","count":4}})", R"({"suspend":{}})", ""}),
    [](const auto& tested) { return std::string(tested.param.name); });

TEST(Correction, ThatIsRefusedReplacesNothing) {
  Story story;
  story.given_search();
  story.accept(test::submit_scale("data", 4));
  EXPECT_EQ(story.refusal(test::submit_scale("data", 4)).rule, "changes_something");
  EXPECT_EQ(kind_of_active(story), "scale");
}

/// Until it has joined, nobody knows whether it votes, and the quorum counts on it.
TEST(Correction, OfTheNumberOfMastersWaitsForTheOneThatJoins) {
  Story story;
  story.given_search();
  event::Event bootstrapped = of_search();
  bootstrapped.mutable_cluster_bootstrapped();
  story.fold(bootstrapped);
  story.accept(test::submit_scale("data", 4));
  launch(story, "data-3");
  const command::ControlOperation cancel{story.cluster().active_operation(), command::OperationVerb::kCancel};
  EXPECT_EQ(story.refusal(cancel).rule, "joining_master_is_waited_for");
  const auto kinds = [&](const Story& of) { return test::kinds_of(*of.when(test::submit_scale("data", 1))); };
  EXPECT_THAT(kinds(story), ElementsAre("operation_requested"));
  Story failing = story;
  for (int i = 0; i < 2; ++i) fail_to_start(failing, "data-3");
  EXPECT_TRUE(failing.when(cancel).has_value());
  Story apart = story;
  event::Event held = of_search();
  held.mutable_hold_began()->set_rule(rule::kWaitsForOtherNetwork);
  held.mutable_hold_began()->set_node("data-3");
  apart.fold(held);
  EXPECT_TRUE(apart.when(cancel).has_value()) << "the hold advises it";
  join(story, "data-3");
  EXPECT_EQ(kinds(story).size(), 4U) << "it takes the place of the scale out";
  EXPECT_TRUE(story.when(cancel).has_value());
}

TEST(Correction, IsNotUndoneByAnEarlierRequestInTheQueue) {
  Story story;
  story.given_search();
  story.accept(submit_json(R"({"restart":{}})"));
  story.accept(test::submit_scale("data", 4));
  story.accept(test::submit_scale("data", 5));
  story.accept(test::submit_resize("data", 4096));
  story.finish_active("search");
  story.accept(test::submit_scale("data", 6));
  while (!story.cluster().active_operation().empty()) story.finish_active("search");
  EXPECT_EQ(story.cluster().spec().node_groups(0).count(), 6U);
  EXPECT_EQ(story.cluster().spec().node_groups(0).resources().mem_mib(), 4096U);
}

TEST(Correction, ThatIsOnlyRehearsedRunsBesideWhatItCouldCorrect) {
  Story story;
  story.given_search();
  story.accept(submit_json(kConfigure));
  const std::string active = story.cluster().active_operation();
  auto rehearsal =
      submit_json(R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"1"}]},"rehearsal":"only"})");
  EXPECT_THAT(story.accept(rehearsal), ElementsAre("operation_requested", "operation_started"));
  EXPECT_EQ(story.cluster().active_operation(), active);
  EXPECT_EQ(story.cluster().side_operations_size(), 1);
  EXPECT_EQ(story.cluster().spec().node_groups(0).settings(0).value(), "abc");
}

TEST(Rehearsal, NeedsNoConfirmationAndIsRefusedAsTheOperationWouldBe) {
  Story story;
  story.given_search();
  EXPECT_THAT(story.accept(submit_json(R"({"upgrade":{"version":"5.6.16"},"rehearsal":"only"})")),
              ElementsAre("operation_requested", "operation_started"));
  EXPECT_EQ(story.cluster().spec().version(), "2.3.3");
  story.finish("search", story.cluster().side_operations(0));
  EXPECT_EQ(story.refusal(submit_json(R"({"upgrade":{"version":"1.7.6"},"rehearsal":"only"})")).rule, "no_downgrade");
}

TEST(Stuck, IsAnOperationWithWhichANodeDoesNotStart) {
  Story story;
  story.given_search();
  launch(story);
  join(story);
  story.accept(submit_json(kConfigure));
  const std::string active = story.cluster().active_operation();
  EXPECT_THAT(story.accept(test::submit_scale("data", 4)), ElementsAre("operation_requested"));
  fail_to_start(story);
  EXPECT_THAT(start_next(story), IsEmpty()) << "once may be the machine's fault";
  fail_to_start(story);
  EXPECT_THAT(start_next(story), IsEmpty()) << "now the setting is taken back, if the node's last words blame it";
  fail_to_start(story);
  const auto events = start_next(story);
  ASSERT_THAT(test::kinds_of(events), ElementsAre("operation_finished", "operation_started", "node_group_scaled"));
  EXPECT_EQ(events[0].operation_id(), active);
  EXPECT_EQ(events[0].operation_finished().status(), model::OPERATION_STATUS_CANCELLED);
  EXPECT_EQ(events[0].operation_finished().detail(),
            "replaced by " + events[1].operation_id() +
                " (scale), because data-0 does not start. These changes still apply: setting a.b of group data.");
  EXPECT_EQ(kind_of_active(story), "scale");
  EXPECT_EQ(story.cluster().spec().node_groups(0).settings_size(), 1) << "it stays wanted";
}

/// Its own failures count, and the node does not wait for what was wrong before.
TEST(Stuck, IsNotWhatHasJustBegun) {
  Story story;
  story.given_search();
  launch(story);
  story.accept(submit_json(kConfigure));
  for (int i = 0; i < 5; ++i) fail_to_start(story);
  ASSERT_GT(state::find_node(story.cluster(), "data-0")->not_before_at_us(), to_us(story.now));
  story.accept(test::submit_scale("data", 4));
  start_next(story);
  ASSERT_EQ(kind_of_active(story), "scale");
  EXPECT_EQ(state::find_node(story.cluster(), "data-0")->not_before_at_us(), 0) << "tried anew at once";
  story.accept(submit_json(R"({"restart":{}})"));
  EXPECT_THAT(start_next(story), IsEmpty());
}

TEST(Stuck, IsWhatARuleHoldsForLongerThanAnOrdinaryWait) {
  Story story;
  story.given_search();
  story.accept(test::submit_scale("data", 4));
  story.accept(submit_json(R"({"restart":{}})"));
  hold(story, rule::kWaitsForOffer);
  story.now += minutes{9};
  EXPECT_THAT(start_next(story), IsEmpty());
  story.now += minutes{1};
  const auto events = start_next(story);
  ASSERT_THAT(test::kinds_of(events), ElementsAre("operation_finished", "operation_started", "restart_requested"));
  EXPECT_THAT(
      events[0].operation_finished().detail(),
      HasSubstr(
          "because waits_for_offer on data-0 blocked it for too long. These changes still apply: count of group"));
  story.accept(test::submit_resize("data", 4096));
  EXPECT_THAT(start_next(story), IsEmpty()) << "the rule has not held this one for long";
}

TEST(Stuck, IsCountedFromTheLastProgressWhateverTheHoldSays) {
  for (const bool advances : {false, true}) {
    Story story;
    story.given_search();
    story.accept(test::submit_scale("data", 5));
    story.accept(submit_json(R"({"restart":{}})"));
    hold(story, rule::kWaitsForOffer, "data-0", "Two agents lack memory.");
    story.now += minutes{9};
    event::Event step = of_search();
    step.mutable_operation_step_changed()->set_id(story.cluster().active_operation());
    step.mutable_operation_step_changed()->set_done(advances ? 1 : 0);
    story.fold(step);
    hold(story, rule::kWaitsForOffer, "data-0", "Three agents lack memory.");
    story.now += minutes{2};
    EXPECT_EQ(start_next(story).empty(), advances);
  }
}

TEST(Stuck, DoesNotCountRegainedStepsAsProgress) {
  Story story;
  story.given_search();
  story.accept(test::submit_scale("data", 5));
  story.accept(submit_json(R"({"restart":{}})"));
  for (const std::uint32_t done : {3U, 2U, 3U}) {
    event::Event step = of_search();
    step.mutable_operation_step_changed()->set_id(story.cluster().active_operation());
    step.mutable_operation_step_changed()->set_done(done);
    story.fold(step);
    hold(story, rule::kWaitsForOffer);
    story.now += minutes{4};
  }
  EXPECT_FALSE(start_next(story).empty());
}

TEST(Stuck, GivesWayAtOnceToTheRestartOfAProxyThatDoesNotAnswer) {
  Story story;
  story.given_search();
  story.accept(submit_json(R"({"proxies":{"count":1}})"));
  event::Event added = of_search();
  added.mutable_node_added()->set_node("proxy-0");
  added.mutable_node_added()->set_group("proxy");
  story.fold(added);
  story.accept(submit_json(R"({"restart":{"group":"data"}})"));
  story.accept(submit_json(R"({"restart":{"group":"proxy"}})"));
  EXPECT_THAT(start_next(story), IsEmpty());
  hold(story, rule::kCompanionDoesNotAnswer, "proxy-0");
  const auto events = start_next(story);
  ASSERT_THAT(test::kinds_of(events), ElementsAre("operation_finished", "operation_started", "restart_requested"));
  EXPECT_THAT(events[0].operation_finished().detail(), HasSubstr("because proxy-0 does not answer"));
  EXPECT_THAT(events[2].restart_requested().groups(), ElementsAre("proxy"));
}

TEST(Stuck, IsNotADrainOfMuchData) {
  Story story;
  story.given_search();
  launch(story, "data-0", 1 << 20);
  join(story);
  story.accept(test::submit_scale("data", 2));
  story.accept(submit_json(R"({"restart":{}})"));
  hold(story, rule::kDrainWaitsForShards);
  story.now += hours{10};
  EXPECT_THAT(start_next(story), IsEmpty());
  story.now += hours{10};
  EXPECT_EQ(start_next(story).size(), 3U);
}

TEST(Stuck, IsNotWhatSomebodyHasPaused) {
  Story story;
  story.given_search();
  story.accept(test::submit_scale("data", 4));
  story.accept(submit_json(R"({"restart":{}})"));
  story.accept(command::ControlOperation{story.cluster().active_operation(), command::OperationVerb::kPause});
  hold(story, rule::kOperationPaused);
  story.now += hours{24};
  EXPECT_THAT(start_next(story), IsEmpty());
}

TEST(Stuck, IsANodeThatRunsForLongAndFindsNoOther) {
  Story story;
  story.given_search();
  launch(story);
  story.accept(submit_json(kConfigure));
  story.accept(submit_json(R"({"restart":{}})"));
  story.now += minutes{9};
  EXPECT_THAT(start_next(story), IsEmpty());
  story.now += minutes{1};
  EXPECT_EQ(start_next(story).size(), 3U);
}

/// What does not fit while the stuck one has the cluster stays in the queue, and the next one is tried.
TEST(Stuck, IsReplacedByTheFirstThatFits) {
  Story story;
  story.given_search();
  launch(story);
  story.accept(submit_json(R"({"restart":{}})"));
  story.accept(submit_json(R"({"resume":{}})"));
  story.accept(test::submit_scale("data", 4));
  fail_to_start(story);
  fail_to_start(story);
  const auto events = start_next(story);
  ASSERT_THAT(test::kinds_of(events), ElementsAre("operation_finished", "operation_started", "node_group_scaled"));
  EXPECT_THAT(events[0].operation_finished().detail(), HasSubstr("the requested restart of every node"));
  EXPECT_EQ(story.cluster().queued_operations_size(), 1);
}

TEST(Stuck, LetsWhatNoLongerFitsTheQuotaFail) {
  Story story;
  story.given_search();
  launch(story);
  join(story);
  story.accept(submit_json(R"({"restart":{}})"));
  const std::string active = story.cluster().active_operation();
  story.accept(test::submit_scale("data", 4));
  story.state.head.mutable_tenants(0)->mutable_quota()->mutable_limit()->set_cpus_milli(3000);
  hold(story, rule::kWaitsForOffer);
  story.now += minutes{9};
  EXPECT_THAT(start_next(story), IsEmpty());
  story.now += minutes{2};
  const auto events = start_next(story);
  ASSERT_THAT(test::kinds_of(events), ElementsAre("operation_finished"));
  EXPECT_EQ(events[0].operation_finished().status(), model::OPERATION_STATUS_FAILED);
  EXPECT_THAT(events[0].operation_finished().detail(),
              HasSubstr("the limit is 3000). It waited behind " + active + ", which is stuck because waits_for_offer"));
  EXPECT_EQ(story.cluster().active_operation(), active);
}

TEST(Stuck, UpgradeThatHasNotChangedTheVersionSaysSo) {
  Story story;
  story.given_search();
  story.accept(submit_json(R"({"upgrade":{"version":"2.4.6"}})"));
  story.accept(test::submit_scale("data", 4));
  hold(story, rule::kClusterIsNotRed);
  story.now += hours{1};
  const auto events = start_next(story);
  ASSERT_EQ(events.size(), 3U);
  EXPECT_THAT(events[0].operation_finished().detail(), HasSubstr("The version was not changed."));
}

}  // namespace
}  // namespace esaas
