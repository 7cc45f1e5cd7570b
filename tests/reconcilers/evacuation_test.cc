// Nodes whose agent is to be left: replaced on another one, drained, and gone.

#include "reconcilers/nodes/volumes/evacuation.h"

#include <gtest/gtest.h>

#include <utility>

#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

class EvacuationTest : public ::testing::Test {
 protected:
  void given(int agents, std::uint32_t nodes) {
    world_.emplace(agents);
    world_->create({World::group("data", nodes)});
    ASSERT_TRUE(world_->settle()) << world_->show();
    world_->index("books", 2, 1);
    ASSERT_TRUE(world_->settle()) << world_->show();
  }
  state::Evacuation& leave(const std::string& agent, model::EvacuationCause cause) {
    state::Evacuation& one = *world_->state.head.add_evacuations();
    one.set_agent_id(agent);
    one.set_cause(cause);
    return one;
  }
  void drain(const std::string& agent, const std::string& node) {
    leave(agent, model::EVACUATION_CAUSE_DRAINED);
    std::ranges::find(world_->agents, agent, &WorldAgent::id)->is_up = false;
    world_->end_task(node, model::TASK_STATE_KILLED, "REASON_AGENT_DRAINING");
  }
  void reactivate(const std::string& agent) {
    auto& all = *world_->state.head.mutable_evacuations();
    all.erase(std::ranges::find(all, agent, &state::Evacuation::agent_id));
    std::ranges::find(world_->agents, agent, &WorldAgent::id)->is_up = true;
  }
  void let_pass(int seconds) {
    for (int i = 0; i < seconds; ++i) world_->round();
  }
  [[nodiscard]] std::string agent_of(const std::string& node) const { return world_->node(node).place().agent_id(); }
  [[nodiscard]] bool is_used(const std::string& agent) const {
    return std::ranges::any_of(world_->cluster().nodes(),
                               [&](const state::Node& node) { return node.place().agent_id() == agent; });
  }

  std::optional<World> world_;
};

TEST_F(EvacuationTest, TheNodeMovesToASpareAgent) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_REQUESTED);
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_FALSE(is_used(agent));
  EXPECT_FALSE(world_->has_node("data-1"));
  EXPECT_EQ(world_->joined().size(), 3U);
  EXPECT_TRUE(world_->violations.empty()) << world_->violations.front();
}

TEST_F(EvacuationTest, TheVolumeOfALeavingMasterIsGivenUpOrKeptButNotBoth) {
  world_.emplace(6);
  world_->create(
      {World::group("master", 3, {model::NODE_ROLE_MASTER}), World::group("data", 2, {model::NODE_ROLE_DATA})});
  ASSERT_TRUE(world_->settle());
  world_->index("books", 2, 0);
  world_->lose_agent_of("data-0");
  let_pass(20);
  world_->scale("master", 1);
  let_pass(5);
  drain(agent_of("master-2"), "master-2");
  let_pass(30);
  EXPECT_FALSE(world_->has_node("master-2")) << world_->show();
  EXPECT_EQ(world_->events_of(event::Event::kPlaceFailed).size() + world_->events_of(event::Event::kKeptBegan).size(),
            1U);
}

TEST_F(EvacuationTest, WithoutASpareAgentItStaysAndSaysSo) {
  given(3, 3);
  leave(agent_of("data-1"), model::EVACUATION_CAUSE_REQUESTED).set_reason("a new disk");
  world_->settle();
  EXPECT_TRUE(world_->has_node("data-1"));
  ASSERT_TRUE(world_->has_hold(rule::kWaitsForAnotherAgent)) << world_->show();
  EXPECT_TRUE(reconcile::wants_offers(world_->cluster(), world_->now)) << "else it would never be told of one";
}

TEST_F(EvacuationTest, AMaintenanceIsPreparedInTimeAndNotDaysBefore) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  state::Evacuation& one = leave(agent, model::EVACUATION_CAUSE_MAINTENANCE);
  one.set_begins_at_us(to_us(world_->now + hours{48}));
  one.set_lasts_us(std::chrono::microseconds{hours{1}}.count());
  world_->settle();
  EXPECT_TRUE(is_used(agent));
  world_->state.head.mutable_evacuations(0)->set_begins_at_us(to_us(world_->now + minutes{30}));
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_FALSE(is_used(agent));
}

TEST_F(EvacuationTest, AMaintenanceThatIsOverMovesNothing) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  state::Evacuation& one = leave(agent, model::EVACUATION_CAUSE_MAINTENANCE);
  one.set_begins_at_us(to_us(world_->now - hours{2}));
  one.set_lasts_us(std::chrono::microseconds{hours{1}}.count());
  world_->settle();
  EXPECT_TRUE(is_used(agent));
}

TEST_F(EvacuationTest, WhenTheAgentIsUsedAgainTheReplacementGoes) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_REQUESTED);
  for (int i = 0; i < 100 && world_->cluster().nodes_size() == 3; ++i) world_->round();
  ASSERT_EQ(world_->cluster().nodes_size(), 4) << "the replacement is on its way";
  world_->state.head.clear_evacuations();
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_TRUE(is_used(agent));
  EXPECT_EQ(world_->cluster().nodes_size(), 3);
}

/// One more master beside those that have not met could make two clusters.
TEST_F(EvacuationTest, AClusterThatHasNotFormedGetsNoReplacement) {
  world_.emplace(4);
  world_->elasticsearch_is_silent = true;
  world_->create({World::group("data", 3)});
  for (int i = 0; i < 10; ++i) world_->round();
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_REQUESTED);
  for (int i = 0; i < 10; ++i) world_->round();
  EXPECT_EQ(world_->cluster().nodes_size(), 3);
  EXPECT_TRUE(world_->has_hold(rule::kHealthUnknown)) << world_->show();
  world_->elasticsearch_is_silent = false;
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_FALSE(is_used(agent));
  EXPECT_TRUE(world_->violations.empty()) << world_->violations.front();
}

TEST_F(EvacuationTest, WhatADrainHasStoppedBeginsAnewElsewhere) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  drain(agent, "data-1");
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined(), (std::set<std::string>{"data-0", "data-1", "data-2"}));
  EXPECT_FALSE(is_used(agent));
  EXPECT_TRUE(world_->violations.empty()) << world_->violations.front();
}

TEST_F(EvacuationTest, ADrainInTheMiddleOfAMoveStopsNothingElse) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_REQUESTED);
  for (int i = 0; i < 100 && world_->cluster().nodes_size() == 3; ++i) world_->round();
  ASSERT_EQ(world_->cluster().nodes_size(), 4) << "the replacement is on its way";
  drain(agent, "data-1");
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
  EXPECT_FALSE(is_used(agent));
  EXPECT_TRUE(world_->violations.empty()) << world_->violations.front();
}

TEST_F(EvacuationTest, TheLastCopyWaitsForADrainedAgent) {
  given(4, 3);
  world_->lower_replicas();
  ASSERT_TRUE(world_->settle()) << world_->show();
  const std::string node = world_->indices.at("books").shards.front().front().node;
  const std::string agent = agent_of(node);
  drain(agent, node);
  world_->settle();
  EXPECT_EQ(agent_of(node), agent);
  world_->state.head.clear_evacuations();
  world_->see_agents_again();
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(agent_of(node), agent);
  EXPECT_EQ(world_->joined().size(), 3U);
}

TEST_F(EvacuationTest, ANodeThatADrainIsKillingGetsNoReplacement) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_DRAINED);
  world_->end_task("data-1", model::TASK_STATE_KILLING, "REASON_AGENT_DRAINING");
  let_pass(3);
  EXPECT_EQ(world_->cluster().nodes_size(), 3);
  EXPECT_EQ(world_->cluster().minimum_master_nodes_intended(), 2U);
}

/// The master's books show the drain before the task's status does.
TEST_F(EvacuationTest, AReplacementForWhichTheQuorumWasRaisedStartsThoughTheOldNodeHasStopped) {
  given(4, 3);
  const std::string agent = agent_of("data-1");
  leave(agent, model::EVACUATION_CAUSE_DRAINED);
  const auto catalogue = std::exchange(world_->settings.catalogue, {});  // holds the launch back
  let_pass(5);
  world_->settings.catalogue = catalogue;
  ASSERT_EQ(world_->minimum_master_nodes, 3U);
  ASSERT_EQ(world_->node("data-3").attempt(), 0U);
  drain(agent, "data-1");
  let_pass(120);
  EXPECT_EQ(world_->joined(), (std::set<std::string>{"data-0", "data-2", "data-3"})) << world_->show();
  EXPECT_TRUE(world_->violations.empty()) << world_->violations.front();
}

TEST_F(EvacuationTest, AProxyDoesNotWaitBehindTheOnlyCopyOfAShard) {
  world_.emplace(3);
  world_->settings.haproxy.controller_certificate = "CERTIFICATE";
  world_->create({World::group("data", 1), World::group("proxy", 1, {model::NODE_ROLE_PROXY})});
  let_pass(20);
  const std::string data_agent = agent_of("data-0");
  const std::string proxy_agent = agent_of("proxy-0");
  ASSERT_TRUE(state::may_run(world_->node("proxy-0"))) << world_->show();
  drain(data_agent, "data-0");
  drain(proxy_agent, "proxy-0");
  let_pass(20);
  EXPECT_EQ(agent_of("data-0"), data_agent);
  EXPECT_NE(agent_of("proxy-0"), proxy_agent) << world_->show();
  EXPECT_TRUE(state::may_run(world_->node("proxy-0"))) << world_->show();
}

/// Clients may have reached its only node, although the controller never did.
class DrainOfAnUnseenCluster : public EvacuationTest {
 protected:
  void SetUp() override {
    world_.emplace(4);
    world_->elasticsearch_is_silent = true;
    world_->create({World::group("data", 1)});
    let_pass(10);
    drain(agent_of("data-0"), "data-0");
    world_->give_up_operation();
    world_->scale("data", 3);
    world_->elasticsearch_is_silent = false;
    let_pass(60);
    ASSERT_TRUE(world_->has_hold(rule::kWaitsForNewestCopy)) << world_->show();
    ASSERT_TRUE(world_->joined().empty()) << world_->show();
  }
};

TEST_F(DrainOfAnUnseenCluster, NewMastersWaitForItsFirstNode) {
  reactivate(agent_of("data-0"));
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
  EXPECT_TRUE(world_->events_of(event::Event::kPlaceFailed).empty());
}

TEST_F(DrainOfAnUnseenCluster, TheyStartWhenThatIsDeclaredLost) {
  world_->declare_lost("data-0");
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
}

/// Elasticsearch 2 makes the first copy that it finds the primary.
class TwoDrainsInTurn : public EvacuationTest {
 protected:
  void SetUp() override {
    given(3, 3);
    for (const std::string node : {"data-0", "data-1"}) {
      drain(agent_of(node), node);
      let_pass(5);
    }
  }
};

TEST_F(TwoDrainsInTurn, TheNodeThatStoppedLastStartsFirst) {
  reactivate(agent_of("data-0"));
  let_pass(300);
  EXPECT_TRUE(state::is_stopped(world_->node("data-0")));
  EXPECT_TRUE(world_->has_hold(rule::kWaitsForNewestCopy)) << world_->show();
  reactivate(agent_of("data-1"));
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
  EXPECT_LT(world_->node("data-1").task().launched_at_us(), world_->node("data-0").task().launched_at_us());
  EXPECT_TRUE(world_->events_of(event::Event::kPlaceFailed).empty());
}

TEST_F(TwoDrainsInTurn, TheStaleNodeWaitsWhileTheClusterIsSilent) {
  world_->elasticsearch_is_silent = true;
  for (const char* node : {"data-0", "data-1"}) reactivate(agent_of(node));
  let_pass(300);
  EXPECT_TRUE(state::is_stopped(world_->node("data-0"))) << world_->show();
  world_->elasticsearch_is_silent = false;
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
}

TEST_F(TwoDrainsInTurn, TheNodeThatStoppedLastWaitsForNobody) {
  reactivate(agent_of("data-1"));
  let_pass(20);
  EXPECT_TRUE(world_->joined().contains("data-1")) << world_->show();
}

TEST_F(TwoDrainsInTurn, TheOtherStartsWhenTheLastIsDeclaredLost) {
  reactivate(agent_of("data-0"));
  let_pass(20);
  ASSERT_TRUE(state::is_stopped(world_->node("data-0")));
  world_->declare_lost("data-1");
  let_pass(20);
  EXPECT_TRUE(world_->joined().contains("data-0")) << world_->show();
}

TEST_F(TwoDrainsInTurn, TheHoldSaysThatTheAgentWasDrained) {
  const auto& holds = world_->cluster().holds();
  const auto hold = std::ranges::find_if(
      holds, [](const state::Hold& one) { return one.rule() == rule::kWaitsForOwnAgent && one.node() == "data-1"; });
  ASSERT_NE(hold, holds.end()) << world_->show();
  EXPECT_TRUE(hold->why().contains("offers nothing until it is reactivated")) << hold->why();
}

TEST_F(TwoDrainsInTurn, TheOtherStartsWhenItsVoteIsMissing) {
  drain(agent_of("data-2"), "data-2");
  let_pass(5);
  for (const char* node : {"data-0", "data-1", "data-2"}) reactivate(agent_of(node));
  ASSERT_TRUE(world_->settle()) << world_->show();
  EXPECT_EQ(world_->joined().size(), 3U);
}

/// The controller plans as soon as Mesos reports the kill, when its newest health is still the green one from before.
class DrainBeforeTheNextPoll : public EvacuationTest {
 protected:
  void given_one_copy(std::uint32_t nodes) {
    given(static_cast<int>(nodes) + 2, nodes);
    world_->lower_replicas();
    ASSERT_TRUE(world_->settle()) << world_->show();
  }
  [[nodiscard]] std::string holder(std::size_t copy) const {
    return world_->indices.at("books").shards.front().at(copy).node;
  }
  [[nodiscard]] bool gives_up_a_volume() const {
    const auto plan = world_->plan();
    return std::ranges::find(plan.actions, action::kGiveUpLostPlace, &reconcile::Action::name) != plan.actions.end();
  }
  void expect_it_waits_for_its_agent(const std::string& node) {
    const std::string volume = world_->node(node).place().volume_id();
    drain(agent_of(node), node);
    EXPECT_FALSE(gives_up_a_volume());
    world_->settle();
    EXPECT_TRUE(std::ranges::any_of(world_->cluster().holds(), [](const state::Hold& hold) {
      return hold.why().contains("starts again when that agent is reactivated");
    })) << world_->show();
    world_->state.head.clear_evacuations();
    world_->see_agents_again();
    ASSERT_TRUE(world_->settle()) << world_->show();
    EXPECT_EQ(world_->node(node).place().volume_id(), volume);
    EXPECT_TRUE(world_->joined().contains(node));
  }
};

TEST_F(DrainBeforeTheNextPoll, KeepsTheOnlyCopyOfAShard) {
  given_one_copy(3);
  expect_it_waits_for_its_agent(holder(0));
}

TEST_F(DrainBeforeTheNextPoll, NamesTheOnlyCopyAlsoWhileNoAgentOffersRoom) {
  given_one_copy(3);
  for (WorldAgent& agent : world_->agents) agent.is_up = is_used(agent.id);
  expect_it_waits_for_its_agent(holder(0));
}

TEST_F(DrainBeforeTheNextPoll, KeepsTheOnlyNode) {
  given_one_copy(1);
  expect_it_waits_for_its_agent("data-0");
}

TEST_F(DrainBeforeTheNextPoll, KeepsTheOnlyNodeOfAClusterThatHasNotAnsweredYet) {
  world_.emplace(3);
  world_->elasticsearch_is_silent = true;
  world_->create({World::group("data", 1)});
  world_->settle();
  ASSERT_EQ(world_->node("data-0").task().state(), model::TASK_STATE_RUNNING);
  ASSERT_FALSE(world_->node("data-0").ever_joined());
  world_->elasticsearch_is_silent = false;
  expect_it_waits_for_its_agent("data-0");
}

TEST_F(DrainBeforeTheNextPoll, KeepsTheOnlyMaster) {
  world_.emplace(5);
  world_->create(
      {World::group("master", 1, {model::NODE_ROLE_MASTER}), World::group("data", 2, {model::NODE_ROLE_DATA})});
  ASSERT_TRUE(world_->settle()) << world_->show();
  expect_it_waits_for_its_agent("master-0");
}

TEST_F(DrainBeforeTheNextPoll, KeepsBothCopiesWhenBothAgentsAreDrained) {
  given(7, 5);
  const std::vector<std::string> nodes{holder(0), holder(1)};
  for (const std::string& node : nodes) drain(agent_of(node), node);
  EXPECT_FALSE(gives_up_a_volume());
  world_->settle();
  EXPECT_TRUE(world_->events_of(event::Event::kPlaceFailed).empty());
}

}  // namespace
}  // namespace esaas::test
