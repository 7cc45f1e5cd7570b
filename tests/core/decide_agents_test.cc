// Commands about machines and tenants that end: what is left by its nodes, what is lost, who is gone.

#include "core/commands/agents.h"

#include <gmock/gmock.h>

#include "core/commands/tenants.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// `search` with data-0 on agent A, which Mesos does not see any more, and data-1 on B.
class DecideAgents : public testing::Test {
 protected:
  DecideAgents() {
    story_.given_search();
    place("data-0", "A", model::TASK_STATE_LOST);
    place("data-1", "B", model::TASK_STATE_RUNNING);
  }

  void place(const std::string& node, const std::string& agent, model::TaskState state) {
    event::Event added = about();
    added.mutable_node_added()->set_node(node);
    added.mutable_node_added()->set_group("data");
    story_.fold(added);
    event::Event intended = about();
    auto& payload = *intended.mutable_place_intended();
    payload.set_node(node);
    payload.mutable_place()->set_agent_id(agent);
    payload.mutable_place()->set_hostname("host-" + agent);
    payload.mutable_place()->set_volume_id("v-" + node);
    story_.fold(intended);
    event::Event reserved = about();
    reserved.mutable_place_reserved()->set_node(node);
    reserved.mutable_place_reserved()->set_volume_id("v-" + node);
    story_.fold(reserved);
    event::Event launch = about();
    launch.mutable_task_launch_intended()->set_node(node);
    launch.mutable_task_launch_intended()->set_task_id("t-" + node);
    launch.mutable_task_launch_intended()->set_agent_id(agent);
    story_.fold(launch);
    event::Event status = about();
    status.mutable_task_status_changed()->set_node(node);
    status.mutable_task_status_changed()->set_task_id("t-" + node);
    status.mutable_task_status_changed()->set_state(state);
    story_.fold(status);
  }
  static event::Event about() {
    event::Event event;
    event.set_cluster("search");
    event.set_tenant("shop");
    return event;
  }
  [[nodiscard]] const state::Node& node(const std::string& name) const {
    return *state::find_node(story_.cluster(), name);
  }

  Story story_;
};

TEST_F(DecideAgents, AnAgentIsLeftOnceAndUsedAgain) {
  EXPECT_THAT(story_.accept(command::EvacuateAgent{.agent = "host-B", .reason = "a new disk"}),
              ElementsAre("evacuation_began"));
  ASSERT_EQ(story_.state.head.evacuations_size(), 1);
  EXPECT_EQ(story_.state.head.evacuations(0).agent_id(), "B");
  EXPECT_EQ(story_.state.head.evacuations(0).reason(), "a new disk");
  EXPECT_EQ(story_.refusal(command::EvacuateAgent{.agent = "B", .reason = ""}).rule, "asked_once");
  EXPECT_THAT(story_.accept(command::ReturnAgent{.agent = "B", .reason = ""}), ElementsAre("evacuation_ended"));
  EXPECT_EQ(story_.state.head.evacuations_size(), 0);
  EXPECT_EQ(story_.refusal(command::ReturnAgent{.agent = "B", .reason = ""}).rule, "is_left");
}

TEST_F(DecideAgents, OneThatNobodyKnowsIsNotFound) {
  EXPECT_EQ(story_.refusal(command::EvacuateAgent{.agent = "C", .reason = ""}).code, ErrorCode::kNotFound);
  story_.caller.tenant = "shop";
  EXPECT_EQ(story_.refusal(command::EvacuateAgent{.agent = "B", .reason = ""}).code, ErrorCode::kPermissionDenied);
}

TEST_F(DecideAgents, ALostAgentTakesItsNodesAlong) {
  EXPECT_THAT(story_.accept(command::DeclareLost{.agent = "A", .reason = "it burnt"}),
              ElementsAre("node_declared_lost"));
  EXPECT_TRUE(node("data-0").declared_lost());
  EXPECT_EQ(node("data-0").task().state(), model::TASK_STATE_GONE_BY_OPERATOR);
  EXPECT_FALSE(node("data-1").declared_lost());
  EXPECT_EQ(story_.refusal(command::DeclareLost{.agent = "A", .reason = ""}).rule, "has_nodes") << "said once";
}

TEST_F(DecideAgents, WhatMesosSeesIsNotLost) {
  const Error refusal = story_.refusal(command::DeclareLost{.agent = "B", .reason = ""});
  EXPECT_EQ(refusal.rule, "task_is_seen");
  EXPECT_THAT(refusal.detail, HasSubstr("node data-1 of cluster search"));
  const command::DeclareLost one{.agent = "", .cluster = "search", .node = "data-1", .reason = ""};
  EXPECT_EQ(story_.refusal(one).rule, "task_is_seen");
}

TEST_F(DecideAgents, TheTenantsOwnMayDeclareASingleNodeLost) {
  story_.caller.tenant = "shop";
  const command::DeclareLost one{.agent = "", .cluster = "search", .node = "data-0", .reason = ""};
  EXPECT_THAT(story_.accept(one), ElementsAre("node_declared_lost"));
  story_.caller.tenant = "games";
  EXPECT_EQ(story_.refusal(one).code, ErrorCode::kNotFound);
}

/// What was on it is not taken back, should its volume turn up again: it was declared lost.
TEST_F(DecideAgents, APlaceThatWasGivenUpForThatIsRemembered) {
  story_.accept(command::DeclareLost{.agent = "A", .reason = ""});
  event::Event failed = about();
  failed.mutable_place_failed()->set_node("data-0");
  failed.mutable_place_failed()->set_volume_id("v-data-0");
  failed.mutable_place_failed()->set_data_lost(true);
  story_.fold(failed);
  EXPECT_EQ(node("data-0").lost_volume_id(), "v-data-0");
  EXPECT_FALSE(node("data-0").declared_lost());
}

TEST(DecideTenants, OneWithClustersStays) {
  Story story;
  story.given_search();
  const Error refusal = story.refusal(command::DeleteTenant{.name = "shop", .method = "", .url = "", .reason = ""});
  EXPECT_EQ(refusal.rule, "no_clusters");
  EXPECT_THAT(refusal.detail, HasSubstr("search"));
}

TEST(DecideTenants, ADeletedOneTakesItsTokensAlongAndItsBooksAreClosed) {
  Story story;
  story.accept(command::CreateTenant{"games"});
  command::IssueToken issue;
  issue.token_id = "tok-1";
  issue.tenant = "games";
  issue.role = model::TOKEN_ROLE_VIEWER;
  issue.hash = std::string(32, 'h');
  issue.expires_at = story.now + std::chrono::hours(1);
  story.accept(issue);
  const command::DeleteTenant gone{.name = "games", .method = "", .url = "", .reason = "moved away"};
  EXPECT_THAT(story.accept(gone), ElementsAre("tenant_deleted"));
  EXPECT_EQ(story.state.find_tenant("games"), nullptr);
  EXPECT_EQ(story.state.find_token("tok-1"), nullptr);
  EXPECT_EQ(story.refusal(gone).code, ErrorCode::kNotFound);

  story.now += std::chrono::days(40);
  event::Event later;
  later.mutable_controller_started();
  story.fold(later);
  command::CloseInvoice close;
  close.invoice.set_tenant("games");
  close.invoice.set_month("2016-10");
  EXPECT_THAT(story.accept(close), ElementsAre("invoice_closed"));
  EXPECT_EQ(story.state.head.former_tenants_size(), 0) << "its books are complete";
}

TEST(DecideTenants, OneOfTheSameNameLeavesTheBooksToItsPredecessor) {
  Story story;
  story.accept(command::CreateTenant{"games"});
  story.state.head.mutable_tenants(0)->set_closed_month("2016-09");
  story.accept(command::DeleteTenant{.name = "games", .method = "", .url = "", .reason = ""});
  story.accept(command::CreateTenant{"games"});
  EXPECT_EQ(story.state.find_tenant("games")->closed_month(), "");
  EXPECT_EQ(story.state.find_former_tenant("games.until-3")->closed_month(), "2016-09");
}

TEST(DecideTenants, OneOfTheSameNameInAnOlderLogGoesOnWithTheBooks) {
  Story story;
  story.accept(command::CreateTenant{"games"});
  story.state.head.mutable_tenants(0)->set_closed_month("2016-09");
  story.accept(command::DeleteTenant{.name = "games", .method = "", .url = "", .reason = ""});
  event::Event created;
  created.mutable_tenant_created()->set_name("games");
  story.fold(created);
  EXPECT_EQ(story.state.find_tenant("games")->closed_month(), "2016-09");
  EXPECT_EQ(story.state.head.former_tenants_size(), 0);
}

}  // namespace
}  // namespace esaas::test
