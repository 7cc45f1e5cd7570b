// Node groups are added, removed and placed anew through a definition, with the whole controller.

#include "tests/simulation/features/groups.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/events/event_kind.h"
#include "core/model/rule_ids.h"
#include "store/views/undo.h"
#include "store/views/usage_fold.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

/// Three nodes with both roles on six agents in two racks, and an index with one replica.
class NodeGroups : public testing::Test {
 protected:
  void SetUp() override {
    simulation_.boot();
    simulation_.workload().ask(command::CreateTenant{"team"});
    simulation_.pass(1s);
    model::Request request;
    request.mutable_create()->set_name("search");
    request.mutable_create()->set_tenant("team");
    model::ClusterSpec& spec = *request.mutable_create()->mutable_spec();
    spec.set_version("2.3.3");
    add_group(spec, "node", 3, {model::NODE_ROLE_MASTER, model::NODE_ROLE_DATA});
    simulation_.workload().ask("search", request);
    settle();
    IndexMetadata books;
    books.shards = 2;
    simulation_.elasticsearch().led_cluster("search")->create_index("books", books);
    simulation_.pass(1min);
    ASSERT_TRUE(simulation_.elasticsearch().write_document("search", "books"));
  }
  void TearDown() override {
    simulation_.check_settled();
    EXPECT_THAT(simulation_.report().violations, testing::IsEmpty());
  }

  const state::Cluster& cluster() { return *simulation_.state().find_cluster("search"); }
  void settle() {
    ASSERT_TRUE(simulation_.until([&] { return simulation_.settled(); }, 30min));
  }
  std::string ask(command::Command command) {
    const std::string key = simulation_.workload().ask(std::move(command));
    simulation_.until([&] { return simulation_.workload().unanswered() == 0; }, 1min);
    operation_ = simulation_.workload().operation_of(key);
    return simulation_.workload().refusal_of(key);
  }
  /// Returns the refusal's code.
  std::string define(const std::function<void(model::ClusterSpec&)>& edit) {
    return ask(redefine(simulation_.state(), "search", [&](auto& wanted) { edit(*wanted.mutable_spec()); }).value());
  }
  std::string change_group(const std::function<void(model::NodeGroup&)>& edit) {
    return define([&](model::ClusterSpec& spec) { edit(*spec.mutable_node_groups(0)); });
  }
  void cancel() {
    EXPECT_EQ(ask(command::ControlOperation{cluster().active_operation(), command::OperationVerb::kCancel}), "");
  }
  void undo() {
    const auto undone = store::UndoView(simulation_.log()).undo(operation_, cluster(), {}, "search");
    ASSERT_TRUE(undone) << undone.error().detail;
    const std::string key = simulation_.workload().ask("search", undone->requests.at(0));
    settle();
    operation_ = simulation_.workload().operation_of(key);
  }
  std::vector<std::string> members() {
    std::vector<std::string> names;
    for (const state::Node& node : cluster().nodes()) {
      if (node.task().joined() && !node.removing()) names.push_back(node.name());
    }
    return names;
  }

  Simulation simulation_{{.seed = 4, .agents = 6}};
  std::string operation_;
};

TEST_F(NodeGroups, AnOlderProgramRefusesOnlyTheEventsThatItWouldMisread) {
  ASSERT_EQ(change_group([](auto& group) { group.set_name("next"); }), "");
  ASSERT_EQ(change_group([](auto& group) { group.set_disk_type("path"); }), "");
  settle();
  std::vector<std::string_view> kinds;
  const auto cursor = simulation_.log().read(1).value();
  while (const event::Event* event = cursor->next().value()) {
    if (event->min_reader_version() > 1) kinds.push_back(event::kind_of(*event));
  }
  EXPECT_THAT(kinds, ElementsAre("operation_requested", "operation_requested", "operation_requested",
                                 "node_group_scaled", "node_group_resized"));
}

TEST_F(NodeGroups, TheOldGroupStaysWholeUntilTheNewOneHasItsMachines) {
  ASSERT_EQ(change_group([](auto& group) {
              group.set_name("next");
              group.set_disk_type("nowhere");
            }),
            "");
  simulation_.pass(1h);
  EXPECT_TRUE(cluster().spec().node_groups(0).removed()) << "the removal has replaced the stuck addition";
  EXPECT_THAT(members(), ElementsAre("node-0", "node-1", "node-2"));
  EXPECT_EQ(cluster().holds().at(0).rule(), rule::kWaitsForOffer);
  ASSERT_EQ(change_group([](auto& group) { group.clear_disk_type(); }), "");
  settle();
  EXPECT_THAT(members(), ElementsAre("next-0", "next-1", "next-2"));
}

TEST_F(NodeGroups, NodesOfARemovedGroupThatCannotLeaveAreStillUpgraded) {
  ASSERT_EQ(change_group([](auto& group) {
              group.set_name("next");
              group.set_disk_type("nowhere");
            }),
            "");
  simulation_.pass(1h);
  ASSERT_EQ(define([](model::ClusterSpec& spec) { spec.set_version("2.4.6"); }), "");
  simulation_.pass(20min);
  for (const char* name : {"node-0", "node-1", "node-2"})
    EXPECT_EQ(state::find_node(cluster(), name)->task().inputs().version(), "2.4.6") << name;
  ASSERT_EQ(change_group([](auto& group) { group.clear_disk_type(); }), "");
  settle();
}

TEST_F(NodeGroups, MoreNodesDoNotWaitForTheRemovalThatNeedsThem) {
  ASSERT_EQ(change_group([](auto& group) {
              group.set_name("next");
              group.set_count(1);
            }),
            "");
  simulation_.pass(2min);
  ASSERT_EQ(cluster().holds().at(0).rule(), rule::kTooFewNodesForReplicas);
  ASSERT_EQ(change_group([](auto& group) { group.set_count(2); }), "");
  simulation_.pass(10s);
  EXPECT_THAT(cluster().queued_operations(), testing::IsEmpty());
  settle();
  EXPECT_THAT(members(), ElementsAre("next-0", "next-1"));
}

TEST_F(NodeGroups, CancellingTheAdditionOfARenameKeepsTheOldGroup) {
  ASSERT_EQ(change_group([](auto& group) {
              group.set_name("next");
              group.set_count(5);
            }),
            "");
  simulation_.pass(5min);
  cancel();
  settle();
  EXPECT_THAT(members(), ElementsAre("node-0", "node-1", "node-2"));
}

TEST_F(NodeGroups, ARenameIsTakenBackOnlyAfterItsRemovalIsCancelled) {
  const model::NodeGroup before = cluster().spec().node_groups(0);
  ASSERT_EQ(change_group([](auto& group) {
              group.set_name("next");
              group.set_count(5);
            }),
            "");
  simulation_.pass(2min);
  EXPECT_NE(change_group([&](auto& group) { group = before; }), "");
  EXPECT_EQ(ask(command::ControlOperation{cluster().queued_operations(0), command::OperationVerb::kCancel}), "");
  ASSERT_EQ(define([](model::ClusterSpec& spec) { spec.mutable_node_groups()->RemoveLast(); }), "");
  settle();
  EXPECT_THAT(members(), ElementsAre("node-0", "node-1", "node-2"));
}

TEST_F(NodeGroups, ACancelledDiskTypeThatNoAgentHasReplacesNoNode) {
  ASSERT_EQ(change_group([](auto& group) { group.set_disk_type("nowhere"); }), "");
  simulation_.pass(5min);
  cancel();
  settle();
  EXPECT_THAT(members(), ElementsAre("node-0", "node-1", "node-2"));
  EXPECT_EQ(cluster().spec().node_groups(0).disk_type(), "");
}

TEST_F(NodeGroups, AnAdditionAndARemovalAreUndoneWithNewNodeNames) {
  ASSERT_EQ(define([](auto& spec) { add_group(spec, "more", 1, {model::NODE_ROLE_DATA}); }), "");
  settle();
  undo();
  EXPECT_TRUE(cluster().spec().node_groups(1).removed());
  EXPECT_EQ(cluster().nodes_size(), 3);
  undo();
  EXPECT_THAT(members(), ElementsAre("node-0", "node-1", "node-2", "more-1"));
}

TEST_F(NodeGroups, EachVolumeIsBilledByItsOwnTypeThroughAChangeAndItsUndo) {
  ASSERT_EQ(change_group([](auto& group) { group.set_disk_type("path"); }), "");
  settle();
  for (const state::Node& node : cluster().nodes()) EXPECT_EQ(node.place().disk_source().type(), "path");
  undo();
  for (const state::Node& node : cluster().nodes()) EXPECT_FALSE(node.place().has_disk_source());
  store::UsageFold fold;
  std::vector<store::UsageInterval> closed;
  const auto cursor = simulation_.log().read(1).value();
  while (const event::Event* event = cursor->next().value()) fold.apply(*event, closed);
  std::vector<std::string> types;
  for (const store::UsageInterval& interval : closed) {
    if (interval.kind == store::UsageKind::kDisk) types.push_back(interval.disk_type);
  }
  EXPECT_THAT(types, ElementsAre("", "", "", "path", "path", "path"));
}

TEST_F(NodeGroups, AChangeOfDisksGoesOnAfterAnUndelete) {
  ASSERT_EQ(change_group([](auto& group) { group.set_disk_type("path"); }), "");
  model::Request request;
  request.mutable_delete_()->set_confirm("search");
  request.mutable_delete_()->set_keep_s(86'400);
  simulation_.workload().ask("search", request);
  settle();
  request.mutable_undelete();
  simulation_.workload().ask("search", request);
  settle();
  EXPECT_EQ(members().size(), 3U);
  for (const state::Node& node : cluster().nodes()) EXPECT_EQ(node.place().disk_source().type(), "path");
}

}  // namespace
}  // namespace esaas::simulation
