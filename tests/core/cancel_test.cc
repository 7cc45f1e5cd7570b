// Cancel of what runs: restarts, and operations beside others.
#include <gtest/gtest.h>

#include "core/commands/begin.h"
#include "core/commands/decide.h"
#include "core/commands/operation_queue.h"
#include "core/model/rule_ids.h"
#include "core/state/close_blocks.h"
#include "core/state/launch_inputs.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas {
namespace {

using command::OperationVerb;
using test::Story;
using Kinds = std::vector<std::string>;

/// data-0, data-1 and data-2 run.
Story story_of_three_nodes() {
  Story story;
  story.given_search();
  for (const char* name : {"data-0", "data-1", "data-2"}) {
    event::Event added;
    added.set_cluster("search");
    added.mutable_node_added()->set_node(name);
    added.mutable_node_added()->set_group("data");
    *added.mutable_node_added()->mutable_resources() = story.cluster().spec().node_groups(0).resources();
    story.fold(added);
    event::Event launched;
    launched.set_cluster("search");
    launched.mutable_task_launch_intended()->set_node(name);
    launched.mutable_task_launch_intended()->set_task_id(std::string("search.") + name + ".task-1");
    story.fold(launched);
  }
  return story;
}

const state::Node& node_of(const Story& story, const std::string& name) {
  return *state::find_node(story.cluster(), name);
}

bool runs_as_wanted(const Story& story, const std::string& name) {
  return state::runs_as_wanted(story.cluster(), node_of(story, name));
}

void begin_restart(Story& story, const std::string& name) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_node_restart_began()->set_node(name);
  story.fold(event);
}

void kill(Story& story, const std::string& name) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_task_kill_intended()->set_node(name);
  event.mutable_task_kill_intended()->set_task_id(node_of(story, name).task().task_id());
  story.fold(event);
}

/// It is back, with what is wanted.
void end_restart(Story& story, const std::string& name) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_task_launch_intended()->set_node(name);
  event.mutable_task_launch_intended()->set_task_id("search." + name + ".task-2");
  *event.mutable_task_launch_intended()->mutable_inputs() = state::wanted_inputs(story.cluster(), node_of(story, name));
  story.fold(event);
  event.mutable_node_restart_ended()->set_node(name);
  story.fold(event);
}

command::ControlOperation cancel_of(const std::string& operation) { return {operation, OperationVerb::kCancel}; }

std::string detail_of_cancel(const Story& story, const std::string& operation) {
  const auto events = story.when(cancel_of(operation));
  return events ? events->back().operation_finished().detail() : events.error().detail;
}

TEST(Cancel, ARunningRestartLeavesTheNodesThatItHasNotReachedAsTheyAre) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"restart":{}})"));
  const std::string restart = story.cluster().active_operation();
  begin_restart(story, "data-0");
  kill(story, "data-0");
  end_restart(story, "data-0");
  begin_restart(story, "data-1");
  kill(story, "data-1");
  ASSERT_FALSE(runs_as_wanted(story, "data-2"));
  EXPECT_EQ(detail_of_cancel(story, restart),
            "cancelled by tok-root: 1 of 3 nodes were restarted, data-1 will finish its restart, the "
            "others keep running unchanged.");
  EXPECT_EQ(story.accept(cancel_of(restart)), (Kinds{"operation_finished"}));
  EXPECT_EQ(story.cluster().active_operation(), "");
  EXPECT_TRUE(runs_as_wanted(story, "data-0"));
  EXPECT_TRUE(runs_as_wanted(story, "data-2")) << "nothing restarts later";
  EXPECT_TRUE(node_of(story, "data-1").has_restart()) << "the rollout ends it";
}

TEST(Cancel, ANodeThatIsOnlyPreparedIsNotStopped) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"restart":{}})"));
  const std::string restart = story.cluster().active_operation();
  begin_restart(story, "data-0");
  EXPECT_EQ(detail_of_cancel(story, restart),
            "cancelled by tok-root: 0 of 3 nodes were restarted, the others keep running unchanged.");
  story.accept(cancel_of(restart));
  EXPECT_TRUE(runs_as_wanted(story, "data-0")) << "so that the rollout ends its restart without a kill";
}

TEST(Cancel, WhatIsQueuedBehindARestartBeginsAndARestartAmongItStillRestartsAll) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"restart":{}})"));
  const std::string first = story.cluster().active_operation();
  story.accept(test::submit_json(R"({"restart":{}})"));
  const std::string second = story.cluster().queued_operations(0);
  story.accept(cancel_of(first));
  command::Context context;
  context.now = story.now;
  context.next_seq = story.state.seq() + 1;
  for (event::Event& event : command::start_next_operation(story.state, story.cluster(), context)) story.fold(event);
  EXPECT_EQ(story.cluster().active_operation(), second);
  for (const char* name : {"data-0", "data-1", "data-2"}) EXPECT_FALSE(runs_as_wanted(story, name)) << name;
}

TEST(Cancel, ARestartThatADeleteEndsIsNotWithdrawn) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"restart":{}})"));
  story.accept(test::submit_delete("search"));
  EXPECT_FALSE(runs_as_wanted(story, "data-0")) << "old logs have such ends, and fold as they did";
}

TEST(Cancel, ARestartOfAllAtOnceAlsoWhileAnEarlierKillIsUnanswered) {
  Story story = story_of_three_nodes();
  kill(story, "data-1");
  story.now += std::chrono::seconds{1};
  story.accept(test::submit_json(R"({"restart":{"full":true,"confirm":"search"}})"));
  EXPECT_EQ(story.accept(cancel_of(story.cluster().active_operation())),
            (Kinds{"full_restart_ended", "operation_finished"}));
}

TEST(Cancel, ARestartOfAllAtOnceUntilTheFirstWasToldToStop) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"restart":{"full":true,"confirm":"search"}})"));
  const std::string restart = story.cluster().active_operation();
  Story stopping = story;
  EXPECT_EQ(story.accept(cancel_of(restart)), (Kinds{"full_restart_ended", "operation_finished"}));
  EXPECT_FALSE(story.cluster().has_full_restart());
  EXPECT_TRUE(runs_as_wanted(story, "data-0"));
  kill(stopping, "data-1");
  EXPECT_EQ(stopping.refusal(cancel_of(restart)).rule, "stop_of_all_has_begun");
}

std::uint64_t ask(Story& story, const std::string& operation, const std::string& path,
                  const std::string& purpose = "put_settings", const std::string& subject = "") {
  event::Event event;
  event.set_cluster("search");
  event.set_operation_id(operation);
  event.mutable_elasticsearch_request_intended()->set_purpose(purpose);
  event.mutable_elasticsearch_request_intended()->set_subject(subject);
  event.mutable_elasticsearch_request_intended()->set_method("PUT");
  event.mutable_elasticsearch_request_intended()->set_path(path);
  return story.fold(event);
}

void answer(Story& story, std::uint64_t request, bool accepted) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_elasticsearch_request_answered()->set_request_seq(request);
  event.mutable_elasticsearch_request_answered()->set_accepted(accepted);
  story.fold(event);
}

void hold(Story& story, const std::string& operation) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_hold_began()->set_rule(rule::kElasticsearchDoesNotAnswer);
  event.mutable_hold_began()->set_why("because");
  model::Figure& figure = *event.mutable_hold_began()->add_basis();
  figure.set_name("operation");
  figure.set_value(operation);
  story.fold(event);
}

TEST(Cancel, AChangeOfAUserThatWasSentIsSeenThroughAndItsOppositeWaits) {
  Story story;
  story.given_search();
  story.state.clusters.at("search").mutable_spec()->set_security(true);
  story.state.clusters.at("search").mutable_users()->add_items()->set_name("app");
  story.accept(test::submit_json(R"({"remove_user":{"name":"app"}})"));
  const std::string removal = story.cluster().side_operations(0);
  model::Request opposite;
  opposite.mutable_set_user()->set_name("app");
  EXPECT_TRUE(command::must_wait(story.state, story.cluster(), opposite));
  EXPECT_EQ(detail_of_cancel(story, removal), "cancelled by tok-root: no request was sent to Elasticsearch.");
  ask(story, removal, "/_security/user/app");
  hold(story, removal);
  EXPECT_EQ(story.refusal(cancel_of(removal)).rule, "answer_is_awaited");
}

TEST(Cancel, AnOperationBesideOthersTellsWhatItAskedOfElasticsearch) {
  Story story;
  story.given_search();
  story.accept(test::submit_json(R"({"settings":{"transient":[{"key":"a.b","value":"1"}]}})"));
  const std::string settings = story.cluster().side_operations(0);
  EXPECT_EQ(detail_of_cancel(story, settings), "cancelled by tok-root: no request was sent to Elasticsearch.");
  const std::uint64_t request = ask(story, settings, "/_cluster/settings?flat_settings=true");
  EXPECT_EQ(story.refusal(cancel_of(settings)).rule, "answer_is_awaited") << "it may be in force in a moment";
  hold(story, "op-999");
  EXPECT_EQ(story.refusal(cancel_of(settings)).rule, "answer_is_awaited") << "that is another's";
  hold(story, settings);
  EXPECT_EQ(detail_of_cancel(story, settings),
            "cancelled by tok-root: PUT /_cluster/settings was sent and not answered: whether it took effect is not "
            "known.");
  answer(story, request, true);
  EXPECT_EQ(detail_of_cancel(story, settings), "cancelled by tok-root: PUT /_cluster/settings took effect.");
  story.accept(cancel_of(settings));
  EXPECT_TRUE(story.cluster().side_operations().empty());
  EXPECT_TRUE(story.cluster().requests().empty());
}

TEST(Cancel, ACloseIsSeenThroughWhileItBlocksWritesUnlessTheClusterIsSilent) {
  Story story;
  story.given_search();
  story.accept(test::submit_json(R"({"close_indices":{"indices":["a"]}})"));
  const std::string close = story.cluster().side_operations(0);
  answer(story, ask(story, close, "/a/_settings", state::kBlockForClose), true);
  EXPECT_EQ(story.refusal(cancel_of(close)).rule, "answer_is_awaited");
  hold(story, close);
  EXPECT_THAT(detail_of_cancel(story, close), testing::HasSubstr("lifted when the cluster answers"));
  answer(story, ask(story, close, "/a/_settings", state::kUnblockAfterClose), true);
  EXPECT_THAT(detail_of_cancel(story, close), testing::EndsWith("took effect."));
}

TEST(Cancel, ACloseThatIsCutShortLeavesItsBlocksToTheCluster) {
  for (const bool by_delete : {false, true}) {
    Story story;
    story.given_search();
    story.accept(test::submit_json(R"({"close_indices":{"indices":["a","b","c"]}})"));
    const std::string close = story.cluster().side_operations(0);
    answer(story, ask(story, close, "/a,b/_settings", state::kBlockForClose, "a,b"), true);
    ask(story, close, "/c/_settings", state::kBlockForClose, "c");
    hold(story, close);
    if (by_delete) {
      story.accept(test::submit_json(R"({"delete":{"confirm":"search","keep_s":60}})"));
    } else {
      story.accept(cancel_of(close));
    }
    EXPECT_THAT(story.cluster().write_blocks().indices(), testing::ElementsAre("a", "b", "c")) << by_delete;
  }
}

TEST(Cancel, TakesBackWhatTheOperationChanged) {
  struct Row {
    const char* request;
    const char* told;
  };
  for (const Row& row :
       {Row{R"({"scale":{"group":"data","count":4}})", "The count of group data is 3 again."},
        Row{R"({"resize":{"group":"data","resources":{"mem_mib":2048},"count":5}})",
            "The size of group data is as it was before. The count of group data is 3 again."},
        Row{R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"1"}]}})",
            "The settings of group data are as they were before."},
        Row{R"({"install_plugin":{"plugin":{"name":"ik","uri":"http://127.0.0.1/a.zip"}}})",
            "The plugins are as they were before."},
        Row{R"({"proxies":{"count":2,"access":{"allowed":["10.0.0.0/8"]}}})",
            "The count of group proxy is 0 again. Access through the proxies is as it was before."},
        Row{R"({"install_kibana":{"version":"4.5.4"}})", "The count of group kibana is 0 again."},
        Row{R"({"suspend":{}})", "The cluster is no longer suspended: stopped nodes start again."},
        Row{R"({"policies":{"policies":{"replicas_min":1}}})", "The policies are as they were before."}}) {
    Story story;
    story.given_search();
    const state::Cluster before = story.cluster();
    story.accept(test::submit_json(row.request));
    ASSERT_EQ(story.state.operations.size(), 1U);
    const std::string id = story.state.operations.begin()->first;
    EXPECT_EQ(detail_of_cancel(story, id), std::string("cancelled by tok-root: ") + row.told);
    story.accept(cancel_of(id));
    EXPECT_TRUE(story.state.operations.empty());
    EXPECT_EQ(story.cluster().phase(), state::CLUSTER_PHASE_RUNNING);
    const auto& group = story.cluster().spec().node_groups(0);
    EXPECT_EQ(group.SerializeAsString(), before.spec().node_groups(0).SerializeAsString()) << row.request;
    EXPECT_EQ(story.cluster().spec().plugins_size(), 0);
    EXPECT_FALSE(story.cluster().spec().has_policies());
    EXPECT_EQ(story.cluster().spec().access().allowed_size(), 0);
  }
}

TEST(Cancel, SaysWhichNodesWereChangedAlreadyAndAreBroughtBack) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"configure":{"group":"data","settings":[{"key":"a.b","value":"1"}]}})"));
  begin_restart(story, "data-1");
  kill(story, "data-1");
  end_restart(story, "data-1");
  const std::string id = story.cluster().active_operation();
  EXPECT_EQ(detail_of_cancel(story, id),
            "cancelled by tok-root: The settings of group data are as they were before. Restarted once more: data-1.");
  story.accept(cancel_of(id));
  EXPECT_TRUE(runs_as_wanted(story, "data-0"));
  EXPECT_FALSE(runs_as_wanted(story, "data-1"));
}

TEST(Cancel, OfAResumeSuspendsAgain) {
  Story story;
  story.given_search();
  story.accept(test::submit_suspend());
  story.finish_active("search");
  story.accept(test::submit_resume());
  story.accept(cancel_of(story.cluster().active_operation()));
  EXPECT_EQ(story.cluster().phase(), state::CLUSTER_PHASE_SUSPENDED);
}

// ---- A version goes back ----

void join(Story& story, const std::string& name) {
  event::Event event;
  event.set_cluster("search");
  event.mutable_node_joined()->set_node(name);
  event.mutable_node_joined()->set_task_id(node_of(story, name).task().task_id());
  story.fold(event);
}

/// What reconcilers do when the indices have been looked at.
void change_version(Story& story, const std::string& version) {
  event::Event event;
  event.set_cluster("search");
  event.set_operation_id(story.cluster().active_operation());
  event.mutable_cluster_version_changed()->set_before(story.cluster().spec().version());
  event.mutable_cluster_version_changed()->set_after(version);
  story.fold(event);
}

void fail_to_start(Story& story, const std::string& name, const std::string& why) {
  event::Event ended;
  ended.set_cluster("search");
  ended.mutable_task_status_changed()->set_node(name);
  ended.mutable_task_status_changed()->set_task_id(node_of(story, name).task().task_id());
  ended.mutable_task_status_changed()->set_state(model::TASK_STATE_FAILED);
  story.fold(ended);
  event::Event explained;
  explained.set_cluster("search");
  explained.mutable_task_failure_explained()->set_node(name);
  explained.mutable_task_failure_explained()->set_task_id(node_of(story, name).task().task_id());
  explained.mutable_task_failure_explained()->set_why(why);
  explained.mutable_task_failure_explained()->set_is_before_data(std::string_view(why).contains("unknown setting"));
  story.fold(explained);
}

/// Three nodes of 2.3.3; data-0 was stopped, and started with 2.4.6.
Story upgrade_in_step() {
  Story story = story_of_three_nodes();
  for (const char* name : {"data-0", "data-1", "data-2"}) join(story, name);
  story.accept(test::submit_json(R"({"upgrade":{"version":"2.4.6"}})"));
  change_version(story, "2.4.6");
  begin_restart(story, "data-0");
  kill(story, "data-0");
  event::Event event;
  event.set_cluster("search");
  event.mutable_task_launch_intended()->set_node("data-0");
  event.mutable_task_launch_intended()->set_task_id("search.data-0.task-2");
  *event.mutable_task_launch_intended()->mutable_inputs() =
      state::wanted_inputs(story.cluster(), node_of(story, "data-0"));
  story.fold(event);
  return story;
}

constexpr const char* kUnknown = "java.lang.IllegalArgumentException: unknown setting [a.b]";

TEST(Cancel, OfAnUpgradeThatHasNotChangedTheVersionChangesNothing) {
  Story story = story_of_three_nodes();
  story.accept(test::submit_json(R"({"upgrade":{"version":"2.4.6"}})"));
  EXPECT_EQ(story.accept(cancel_of(story.cluster().active_operation())), (Kinds{"operation_finished"}));
  EXPECT_EQ(story.cluster().spec().version(), "2.3.3");
}

TEST(Cancel, OfAnUpgradeGoesBackWhileNoNodeHasJoinedWithTheNewVersion) {
  Story story = upgrade_in_step();
  const std::string upgrade = story.cluster().active_operation();
  fail_to_start(story, "data-0", kUnknown);
  EXPECT_EQ(detail_of_cancel(story, upgrade),
            "cancelled by tok-root: The version is 2.3.3 again. Restarted once more: data-0.");
  EXPECT_EQ(story.accept(cancel_of(upgrade)), (Kinds{"cluster_version_changed", "operation_finished"}));
  EXPECT_EQ(story.cluster().spec().version(), "2.3.3");
  EXPECT_TRUE(runs_as_wanted(story, "data-1"));
}

TEST(Cancel, OfAnUpgradeIsRefusedOnceDataIsOfTheNewVersion) {
  Story story = upgrade_in_step();
  const std::string upgrade = story.cluster().active_operation();
  Error error = story.refusal(cancel_of(upgrade));
  EXPECT_EQ(error.rule, "no_way_back");
  EXPECT_NE(error.detail.find("data-0 was started with 2.4.6 and may have changed its data"), std::string::npos)
      << error.detail;
  Story failing = story;
  fail_to_start(failing, "data-0", "not enough master nodes discovered during pinging");
  EXPECT_EQ(failing.refusal(cancel_of(upgrade)).rule, "no_way_back");
  join(story, "data-0");
  error = story.refusal(cancel_of(upgrade));
  EXPECT_NE(error.detail.find("1 node runs 2.4.6; it can only continue or be paused"), std::string::npos)
      << error.detail;
  fail_to_start(story, "data-0", kUnknown);
  EXPECT_EQ(story.refusal(cancel_of(upgrade)).rule, "no_way_back") << "it had joined before";
}

TEST(Upgrade, ToTheVersionBeforeIsACorrectionWhileThereIsAWayBack) {
  Story story = upgrade_in_step();
  const std::string upgrade = story.cluster().active_operation();
  const auto back = test::submit_json(R"({"upgrade":{"version":"2.3.3"}})");
  EXPECT_EQ(story.refusal(back).rule, "no_downgrade");
  fail_to_start(story, "data-0", kUnknown);
  EXPECT_EQ(story.accept(back),
            (Kinds{"operation_requested", "operation_finished", "operation_started", "cluster_version_changed"}));
  EXPECT_EQ(story.cluster().spec().version(), "2.3.3");
  EXPECT_NE(story.cluster().active_operation(), upgrade);
  EXPECT_EQ(story.refusal(test::submit_json(R"({"upgrade":{"version":"2.3.2"}})")).rule, "no_downgrade");
}

TEST(Upgrade, IsJudgedByTheVersionThatTheDataIsOf) {
  Story story = story_of_three_nodes();
  for (const char* name : {"data-0", "data-1", "data-2"}) join(story, name);
  story.accept(test::submit_json(R"({"upgrade":{"version":"5.6.16","confirm":"search"}})"));
  change_version(story, "5.6.16");
  EXPECT_EQ(story.refusal(test::submit_json(R"({"upgrade":{"version":"6.8.23"}})")).rule, "supported_upgrade");
}

TEST(Upgrade, ToAVersionInBetweenStillTakesItsSnapshotFirst) {
  for (const std::string repository : {"", "nas"}) {
    Story story = story_of_three_nodes();
    for (const char* name : {"data-0", "data-1", "data-2"}) join(story, name);
    story.accept(test::submit_json(R"({"upgrade":{"version":"5.6.16","confirm":"search"}})"));
    change_version(story, "5.6.16");
    model::UpgradeCluster request;
    request.set_version("2.4.6");
    request.set_repository(repository);
    const auto events = command::begin(story.cluster(), "op-99", request);
    ASSERT_TRUE(events) << events.error().detail;
    EXPECT_EQ(events->back().cluster_version_changed().after(), repository.empty() ? "2.4.6" : "2.3.3");
  }
}

TEST(Upgrade, From2xOwesNoTransientAllocationSettingOnceAllNodesHaveStopped) {
  Story story = story_of_three_nodes();
  std::vector<event::Event> events(4);
  events[0].mutable_allocation_intended()->set_enable("primaries");
  events[1].mutable_allocation_applied()->set_enable("primaries");
  events[2].mutable_allocation_intended()->set_owners("none");
  events[3].mutable_full_restart_stopped();
  for (event::Event& event : events) {
    event.set_cluster("search");
    story.fold(event);
  }
  EXPECT_EQ(story.cluster().allocation_applied(), "");
}

TEST(Upgrade, GoesBackBeforeAllNodesWereToldToStop) {
  Story story = story_of_three_nodes();
  for (const char* name : {"data-0", "data-1", "data-2"}) join(story, name);
  story.accept(test::submit_json(R"({"upgrade":{"version":"5.6.16","confirm":"search"}})"));
  change_version(story, "5.6.16");
  event::Event began;
  began.set_cluster("search");
  began.mutable_full_restart_began();
  story.fold(began);
  const std::string upgrade = story.cluster().active_operation();
  Story stopping = story;
  EXPECT_EQ(story.accept(cancel_of(upgrade)),
            (Kinds{"cluster_version_changed", "full_restart_ended", "operation_finished"}));
  EXPECT_FALSE(story.cluster().has_full_restart());
  for (const char* name : {"data-0", "data-1", "data-2"}) EXPECT_TRUE(runs_as_wanted(story, name)) << name;
  kill(stopping, "data-0");
  EXPECT_EQ(stopping.accept(cancel_of(upgrade)), (Kinds{"cluster_version_changed", "operation_finished"}));
  EXPECT_TRUE(stopping.cluster().has_full_restart()) << "all of them stop, and start with the version before";
}

}  // namespace
}  // namespace esaas
