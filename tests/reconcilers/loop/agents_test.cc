// Agents that are taken down, left, hidden or lost, as the controller hears of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "reconcilers/fleet/preview/room.h"
#include "reconcilers/mesos/protocol/resources.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

namespace wire = mesos::wire;
using ::testing::Contains;
using ::testing::HasSubstr;
using Kind = event::Event::PayloadCase;
using Agents = wire::master::Response::GetAgents;

class AgentsTest : public ControllerFixture {
 protected:
  /// An agent that has what is reserved for search's node, or nothing of it.
  static Agents::Agent& add_agent(Agents& agents, const std::string& id, const std::string& address) {
    auto& agent = *agents.add_agents();
    agent.mutable_agent_info()->mutable_id()->set_value(id);
    agent.mutable_agent_info()->set_hostname(address);
    agent.set_active(true);
    agent.set_version("1.11.0");
    agent.set_pid("slave(1)@" + address + ":5051");
    return agent;
  }
  void answer(const Agents& agents) {
    list_agents(agents);
    settle();
  }
  reconcile::LedgerLine line_after(const Agents& agents) {
    reconcile::Ledger ledger;
    controller_->mesos().audit().ask([&ledger](Result<reconcile::Ledger> answer) { ledger = *answer; }, now_);
    answer(agents);
    return ledger.lines.empty() ? reconcile::LedgerLine{} : ledger.lines.front();
  }
  void ask_for_window(Duration from_now) {
    Event event;
    event.set_type(Event::INVERSE_OFFERS);
    auto& offer = *event.mutable_inverse_offers()->add_inverse_offers();
    offer.mutable_id()->set_value("i1");
    offer.mutable_framework_id()->set_value("fw-1");
    offer.mutable_agent_id()->set_value("agent-1");
    offer.mutable_unavailability()->mutable_start()->set_nanoseconds(to_us(now_ + from_now) * 1000);
    give(event);
  }
  [[nodiscard]] const google::protobuf::RepeatedPtrField<state::Evacuation>& evacuations() const {
    return controller_->state().head.evacuations();
  }
};

TEST_F(AgentsTest, TheStockLeavesOutWhatOthersHaveReservedOrUse) {
  place_search();
  Agents agents;
  auto& agent = add_agent(agents, "agent-1", "127.0.0.11");
  const auto memory = [](double mib, const std::string& role) { return mesos::scalar_resource("mem", mib, role); };
  *agent.add_total_resources() = memory(8000, "");
  *agent.add_total_resources() = mesos::reserved(memory(300, ""), {"batch", "other", {}});
  for (const wire::Resource& ours : reserved_for(search_node().place())) *agent.add_total_resources() = ours;
  *agent.add_allocated_resources() = memory(1000, "batch");
  std::shared_ptr<const reconcile::Stock> stock;
  controller_->mesos().audit().ask([&stock](const Result<reconcile::Ledger>& ledger) { stock = ledger->stock; }, now_);
  answer(agents);
  ASSERT_NE(stock, nullptr);
  EXPECT_EQ(stock->agents.at(0).total.mem_mib, 8000 + 300 + 512);
  const std::array clusters{std::make_shared<const state::Cluster>(*controller_->state().find_cluster("search"))};
  EXPECT_EQ(reconcile::free_room(*stock, {}, clusters, "shop").at(0).unreserved.mem_mib, 7000);
}

TEST_F(AgentsTest, APlannedMaintenanceIsAReasonToLeaveTheAgentUntilItIsCalledOff) {
  place_search();
  ask_for_window(std::chrono::hours{5});
  ASSERT_EQ(evacuations().size(), 1);
  EXPECT_EQ(evacuations()[0].cause(), model::EVACUATION_CAUSE_MAINTENANCE);
  EXPECT_EQ(evacuations()[0].hostname(), "127.0.0.11");
  offer("o7");
  EXPECT_TRUE(evacuations().empty()) << "it is offered without a window";
}

TEST_F(AgentsTest, ADrainWhileTheBooksAreOnTheirWayHasThemAskedForAgain) {
  place_search();
  controller_->mesos().audit().ask([](const Result<reconcile::Ledger>&) {}, now_);
  const int asked = ports_.agents_asked;
  Event event;
  event.set_type(Event::UPDATE);
  auto& status = *event.mutable_update()->mutable_status();
  status.mutable_task_id()->set_value(search_node().task().task_id());
  status.set_state(wire::TASK_KILLED);
  status.set_reason(wire::TaskStatus::REASON_AGENT_DRAINING);
  give(event);
  answer({});
  EXPECT_EQ(ports_.agents_asked, asked + 1);
}

TEST_F(AgentsTest, AClusterWithoutARunningNodeDoesNotStayGreen) {
  place_search();
  report(wire::TASK_RUNNING);
  settle();
  now_ += std::chrono::seconds{1};
  reconcile::Observation green;
  green.observed_at = now_;
  green.health.set_status(model::HEALTH_STATUS_GREEN);
  green.nodes = {search_node().name()};
  controller_->polls().answered("search", green, now_);
  const auto health = [&] { return controller_->state().find_cluster("search")->health().status(); };
  ASSERT_EQ(health(), model::HEALTH_STATUS_GREEN);
  report(wire::TASK_KILLED);
  settle();
  now_ += options_.poll_idle;
  settle();
  EXPECT_EQ(health(), model::HEALTH_STATUS_UNKNOWN);
}

TEST_F(AgentsTest, ADrainedAgentIsToBeLeftUntilItIsUsedAgain) {
  place_search();
  Agents agents;
  auto& agent = add_agent(agents, "agent-1", "127.0.0.11");
  agent.set_deactivated(true);
  line_after(agents);
  ASSERT_EQ(evacuations().size(), 1);
  EXPECT_EQ(evacuations()[0].cause(), model::EVACUATION_CAUSE_DRAINED);
  agent.set_deactivated(false);
  line_after(agents);
  EXPECT_TRUE(evacuations().empty());
}

TEST_F(AgentsTest, AnOfferShowsThatADrainedAgentIsActiveAgain) {
  place_search();
  Agents agents;
  add_agent(agents, "agent-1", "127.0.0.11").set_deactivated(true);
  line_after(agents);
  ASSERT_EQ(evacuations().size(), 1);
  offer("o7");
  EXPECT_TRUE(evacuations().empty());
}

TEST_F(AgentsTest, WhatTheMasterDoesNotShowIsNotMissing) {
  place_search();
  controller_->mesos().audit().roles_shown({"*"});
  EXPECT_THAT(ports_.notes, Contains(HasSubstr("mesos_hides_roles")));
  Agents agents;
  add_agent(agents, "agent-1", "127.0.0.11");
  const auto hidden = line_after(agents);
  EXPECT_EQ(hidden.status, reconcile::LedgerStatus::kHidden);
  EXPECT_THAT(hidden.why, HasSubstr("view_roles"));
  report(wire::TASK_FAILED);
  settle();
  EXPECT_EQ(search_node().place_status(), state::PLACE_STATUS_RESERVED) << "its volume is there";
  controller_->mesos().audit().roles_shown({"*", "es-shop"});
  EXPECT_EQ(line_after(agents).status, reconcile::LedgerStatus::kMissing);
}

TEST_F(AgentsTest, OnlyAnAgentThatTheMasterLacksCanBeLost) {
  place_search();
  report(wire::TASK_UNREACHABLE);
  settle();
  const command::DeclareLost lost{.agent = "agent-1", .reason = "it burnt"};
  EXPECT_EQ(submit(lost).error().rule, "agent_is_away") << "nothing was heard of the master yet";
  Agents agents;
  add_agent(agents, "agent-1", "127.0.0.11");
  add_agent(agents, "agent-2", "127.0.0.12");
  line_after(agents);
  EXPECT_EQ(submit(lost).error().rule, "agent_is_away");
  agents.mutable_agents()->DeleteSubrange(0, 1);
  line_after(agents);
  ASSERT_TRUE(submit(lost));
  settle();
  ASSERT_EQ(logged(Kind::kPlaceFailed).size(), 1U);
  EXPECT_EQ(logged(Kind::kPlaceFailed).front().place_failed().why(), "A person declared it lost.");
  EXPECT_EQ(search_node().place_status(), state::PLACE_STATUS_NONE);
}

/// Its node begins anew, so it is empty and green. `first`, its source, comes first among the agent's clusters.
TEST_F(AgentsTest, AStandbyWhoseDataIsGivenUpIsNoLongerKnownToBeComplete) {
  place_search();
  report(wire::TASK_UNREACHABLE);
  settle();
  state::FleetState fleet = controller_->state();
  state::Cluster& standby = fleet.clusters.at("search");
  fleet.clusters.emplace("first", standby).first->second.set_name("first");
  standby.mutable_following()->set_source("first");
  standby.mutable_following()->set_seq(fleet.seq());
  standby.mutable_following()->set_stage(model::COPY_STAGE_FOLLOWING);
  begin(std::move(fleet));
  subscribe();
  Agents agents;
  add_agent(agents, "agent-2", "127.0.0.12");
  line_after(agents);
  Copies& copies = controller_->copies();
  copies.order("search", {}, now_);
  settle();
  copies.answered("search", reconcile::CopyResult{.recalled = now_}, now_);
  ASSERT_TRUE(copies.complete_times()->contains("search"));
  ASSERT_TRUE(submit(command::DeclareLost{.agent = "agent-1", .reason = "it burnt"}));
  settle();
  EXPECT_EQ(logged(Kind::kNodeDeclaredLost).size(), 2U);
  EXPECT_FALSE(copies.complete_times()->contains("search"));
}

TEST_F(AgentsTest, AMachineThatCameBackWithoutAnythingHasLostIt) {
  place_search();
  ASSERT_EQ(search_node().place().agent_port(), 0U) << "the fixture's offers do not say it";
  report(wire::TASK_UNREACHABLE);
  settle();
  Agents agents;
  add_agent(agents, "agent-7", "127.0.0.11");
  EXPECT_EQ(line_after(agents).status, reconcile::LedgerStatus::kAgentAway)
      << "by its name alone a machine is not known: two agents may share one";
}

TEST_F(AgentsTest, ATenantThatIsDeletedGivesUpItsRole) {
  subscribe();
  ASSERT_TRUE(submit(command::CreateTenant{"shop"}));
  settle();
  EXPECT_THAT(ports_.roles, Contains("es-shop"));
  ASSERT_TRUE(submit(command::DeleteTenant{.name = "shop", .method = "", .url = "", .reason = ""}));
  settle();
  EXPECT_TRUE(ports_.roles.empty());
}

}  // namespace
}  // namespace esaas::loop
