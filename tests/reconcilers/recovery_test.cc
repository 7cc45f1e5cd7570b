// Nodes that run and are no members of their cluster, because they were told of masters that have moved since; places
// that are gone before their first task; kills that were lost; places that Mesos does not say the last word about.

#include "reconcilers/nodes/recovery.h"

#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using std::chrono::minutes;

/// data-2 runs for four minutes and is no member, and a master has got its place since it was launched.
Scene stranger() {
  Scene scene = Scene::at_rest(3);
  for (const char* name : {"data-0", "data-1"}) scene.node(name).set_place_seq(1);
  state::Task& task = *scene.node("data-2").mutable_task();
  task.set_joined(false);
  task.set_state_since_at_us(to_us(scene.now - minutes{4}));
  scene.node("data-1").set_place_seq(task.launch_seq() + 1);
  test::start_timer(scene.cluster, event::Timer::JOIN, "data-2", scene.now - minutes{3});
  std::erase(scene.observation.nodes, "data-2");
  std::erase_if(scene.observation.shards, [](const auto& copy) { return copy.node == "data-2"; });
  return scene;
}

TEST(Stranger, IsStartedAnew) {
  const Scene scene = stranger();
  const auto plan = scene.plan();
  const auto action = std::ranges::find(plan.actions, action::kRestartStranger, &reconcile::Action::name);
  ASSERT_NE(action, plan.actions.end());
  const auto& kill = action->events.at(0).task_kill_intended();
  EXPECT_EQ(kill.node(), "data-2");
  EXPECT_EQ(kill.task_id(), scene.cluster.nodes(2).task().task_id());
}

TEST(Stranger, IsGivenTimeToJoin) {
  Scene scene = stranger();
  scene.node("data-2").mutable_task()->set_state_since_at_us(to_us(scene.now - minutes{2}));
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
  ASSERT_TRUE(scene.plan().next_check.has_value());
  EXPECT_LE(*scene.plan().next_check, scene.now + minutes{1});
}

TEST(Stranger, IsWaitedForWhenItWasAMemberTillNow) {
  Scene scene = stranger();
  scene.cluster.clear_timers();
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
  EXPECT_TRUE(scene.holds(rule::kWaitsForJoin, "data-2"));
}

TEST(Stranger, IsLeftAloneWhereItKnowsTheMasters) {
  Scene scene = stranger();
  scene.node("data-1").set_place_seq(1);
  EXPECT_FALSE(scene.plans(action::kRestartStranger)) << "another reason keeps it out, and a restart would not help";
}

TEST(Stranger, IsLeftAloneWhileTheClusterDoesNotAnswer) {
  Scene scene = stranger();
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(scene.plans(action::kRestartStranger)) << "it may be a member";
}

TEST(Stranger, OfAClusterThatNeverAnsweredIsRestartedOnlyWhenTheNodesHaveNoMaster) {
  Scene scene = stranger();
  scene.cluster.set_bootstrapped(false);
  for (auto& node : *scene.cluster.mutable_nodes()) {
    node.set_ever_joined(false);
    node.mutable_task()->set_joined(false);
  }
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.set_health_since_at_us(to_us(scene.now - minutes{4}));
  EXPECT_FALSE(scene.plans(action::kRestartStranger)) << "the nodes may have formed the cluster unseen";
  scene.observation.has_no_master = true;
  EXPECT_TRUE(scene.plans(action::kRestartStranger));
}

TEST(Stranger, IsNoneOnceItHasJoined) {
  Scene scene = stranger();
  scene.node("data-2").mutable_task()->set_joined(true);
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
}

TEST(Stranger, IsKilledOnce) {
  Scene scene = stranger();
  scene.node("data-2").mutable_task()->set_kill_intended(true);
  scene.node("data-2").mutable_task()->set_kill_intended_at_us(to_us(scene.now));
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
}

/// data-3 is a stranger as data-2 is.
Scene two_strangers() {
  World world(7);
  world.create({World::group("data", 5)});
  ESAAS_ASSERT(world.settle(), world.show());
  Scene scene{.cluster = world.cluster(), .observation = world.observe_now(), .now = world.now};
  scene.settings = world.settings;
  for (auto& node : *scene.cluster.mutable_nodes()) node.set_place_seq(1);
  for (const char* name : {"data-2", "data-3"}) {
    state::Task& task = *scene.node(name).mutable_task();
    task.set_joined(false);
    task.set_state_since_at_us(to_us(scene.now - minutes{4}));
    scene.node("data-1").set_place_seq(task.launch_seq() + 1);
    test::start_timer(scene.cluster, event::Timer::JOIN, name, scene.now - minutes{3});
    std::erase(scene.observation.nodes, name);
    std::erase_if(scene.observation.shards, [&](const auto& copy) { return copy.node == name; });
  }
  return scene;
}

std::vector<std::string> restarted(const Scene& scene) {
  std::vector<std::string> names;
  for (const auto& action : scene.plan().actions) {
    if (action.name == action::kRestartStranger) names.push_back(action.events.at(0).task_kill_intended().node());
  }
  return names;
}

TEST(Stranger, IsStartedAnewAfterTheOther) {
  Scene scene = two_strangers();
  EXPECT_EQ(restarted(scene), std::vector<std::string>{"data-2"});
  EXPECT_TRUE(scene.plan().timers.contains({event::Timer::JOIN, "data-3"})) << "without an interruption";
  state::Task& task = *scene.node("data-2").mutable_task();
  task.set_kill_intended(true);
  task.set_kill_intended_at_us(to_us(scene.now));
  EXPECT_TRUE(restarted(scene).empty()) << "the other is being stopped";
  EXPECT_TRUE(scene.holds(rule::kOneNodeAtATime, "data-3"));
  task.set_state(model::TASK_STATE_UNREACHABLE);
  EXPECT_EQ(restarted(scene), std::vector<std::string>{"data-3"}) << "the other may never end";
  task.set_state(model::TASK_STATE_KILLED);
  EXPECT_EQ(restarted(scene), std::vector<std::string>{"data-3"});
}

// ---- A place without a task ----

struct Vanished {
  reconcile::LedgerStatus status;
  bool is_given_up;
  bool is_held;
};

class PlaceBeforeItsFirstTask : public testing::TestWithParam<Vanished> {};

TEST_P(PlaceBeforeItsFirstTask, IsGivenUpWhenTheBooksLackIt) {
  Scene scene = Scene::at_rest(3);
  state::Node& node = scene.node("data-2");
  node.clear_task();
  node.set_ever_joined(false);
  std::erase(scene.observation.nodes, "data-2");
  EXPECT_FALSE(scene.plans(action::kGiveUpLostPlace));
  scene.ledger.push_back({.cluster = scene.cluster.name(),
                          .node = "data-2",
                          .place = node.place().volume_id(),
                          .status = GetParam().status,
                          .why = "So it is."});
  EXPECT_EQ(scene.plans(action::kGiveUpLostPlace), GetParam().is_given_up);
  EXPECT_EQ(scene.holds(rule::kLedgerDiffers, "data-2"), GetParam().is_held);
}

INSTANTIATE_TEST_SUITE_P(All, PlaceBeforeItsFirstTask,
                         testing::Values(Vanished{reconcile::LedgerStatus::kMissing, true, false},
                                         Vanished{reconcile::LedgerStatus::kVolumeMissing, true, false},
                                         Vanished{reconcile::LedgerStatus::kDiffers, false, true},
                                         // of an adopted place, until the books are compared again
                                         Vanished{reconcile::LedgerStatus::kWithoutOwner, false, false},
                                         Vanished{reconcile::LedgerStatus::kBalanced, false, false},
                                         Vanished{reconcile::LedgerStatus::kUnderWay, false, false},
                                         Vanished{reconcile::LedgerStatus::kAgentAway, false, false}),
                         [](const auto& one) { return std::string(reconcile::name_of(one.param.status)); });

// ---- A machine that is another agent now ----

/// data-2 is out of sight on a transient place, and another agent of its hostname makes offers.
Scene renewed_machine() {
  Scene scene = Scene::at_rest(3);
  state::Node& node = scene.node("data-2");
  node.set_place_status(state::PLACE_STATUS_TRANSIENT);
  node.mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  const std::string old_agent = node.place().agent_id();
  for (auto& offer : scene.offers) {
    if (offer.agent_id == old_agent) offer.agent_id = "another";
  }
  return scene;
}

TEST(RenewedMachine, TellsThatTheTaskIsGone) { EXPECT_TRUE(renewed_machine().plans(action::kNoteLostTask)); }

TEST(RenewedMachine, IsNoneWhileTheOldAgentMakesOffers) {
  Scene scene = renewed_machine();
  reconcile::Offer offer = scene.offers.front();
  offer.id = "of the old one";
  offer.agent_id = scene.node("data-2").place().agent_id();
  scene.offers.push_back(offer);
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  EXPECT_TRUE(scene.holds(rule::kWaitsForUnreachableTask, "data-2"));
}

TEST(RenewedMachine, IsNoneWhileTheMastersBooksListTheOldAgent) {
  Scene scene = renewed_machine();
  scene.ledger.push_back({.cluster = scene.cluster.name(),
                          .node = "data-9",
                          .place = "another place",
                          .agent_id = scene.node("data-2").place().agent_id(),
                          .status = reconcile::LedgerStatus::kBalanced});
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  scene.ledger.front().status = reconcile::LedgerStatus::kAgentAway;
  EXPECT_TRUE(scene.plans(action::kNoteLostTask));
}

TEST(RenewedMachine, EndsAPlaceWhoseReservationNobodyAnswered) {
  Scene scene = renewed_machine();
  EXPECT_TRUE(reconcile::wants_offers(scene.cluster, scene.now));
  state::Node& node = scene.node("data-2");
  node.set_place_status(state::PLACE_STATUS_INTENDED);
  EXPECT_TRUE(reconcile::wants_offers(scene.cluster, scene.now)) << "only an offer shows it";
  const auto plan = scene.plan();
  const auto action = std::ranges::find(plan.actions, action::kNoteLostTask, &reconcile::Action::name);
  ASSERT_NE(action, plan.actions.end());
  ASSERT_EQ(action->events.size(), 2U);
  EXPECT_EQ(action->events[0].task_status_changed().state(), model::TASK_STATE_GONE);
  EXPECT_EQ(action->events[1].place_failed().volume_id(), node.place().volume_id());
}

// ---- A kill that was lost ----

/// data-2 was told to stop a minute ago for its restart, and runs on; each shard has another copy.
Scene lost_kill() {
  Scene scene = Scene::at_rest(3);
  state::Node& node = scene.node("data-2");
  node.mutable_restart()->set_seq(node.task().launch_seq() + 1);
  node.mutable_restart()->set_prepared(true);
  node.mutable_restart()->set_since_at_us(to_us(scene.now - minutes{1}));
  node.mutable_task()->set_kill_intended(true);
  node.mutable_task()->set_kill_intended_at_us(to_us(scene.now - minutes{1}));
  scene.cluster.add_restart_seqs(node.task().launch_seq() + 1);
  scene.observation.shards.push_back({"logs", 0, true, reconcile::ShardState::kStarted, "data-2", ""});
  scene.observation.shards.push_back({"logs", 0, false, reconcile::ShardState::kStarted, "data-1", ""});
  return scene;
}

bool repeats_kill(const Scene& scene) {
  const auto plan = scene.plan();
  return std::ranges::any_of(plan.repeats, [](const auto& intent) { return intent.has_task_kill_intended(); });
}

TEST(LostKill, IsSentAgainWhileTheNodeCanBeMissed) { EXPECT_TRUE(repeats_kill(lost_kill())); }

TEST(LostKill, IsHeldWhileTheNodeHasTheLastCopyByNow) {
  Scene scene = lost_kill();
  scene.observation.shards.back().state = reconcile::ShardState::kUnassigned;
  scene.observation.shards.back().node.clear();
  EXPECT_FALSE(repeats_kill(scene));
  EXPECT_TRUE(scene.holds(rule::kKeepsLastStartedCopy, "data-2"));
}

TEST(LostKill, IsHeldWhileTheClusterDoesNotAnswer) {
  Scene scene = lost_kill();
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(repeats_kill(scene));
  EXPECT_TRUE(scene.holds(rule::kHealthUnknown, "data-2"));
}

TEST(LostKill, IsNotLeftToTheMasterForATaskOutOfSight) {
  Scene scene = lost_kill();
  scene.node("data-2").mutable_task()->set_state(model::TASK_STATE_UNREACHABLE);
  EXPECT_FALSE(repeats_kill(scene)) << "the master would carry it out whenever the agent comes back";
}

TEST(LostKill, AsksNoRuleOfAClusterThatIsDeleted) {
  Scene scene = lost_kill();
  scene.cluster.set_phase(state::CLUSTER_PHASE_DELETING);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_TRUE(repeats_kill(scene));
}

/// data-3 is drained and was told to stop a minute ago, to leave.
Scene lost_kill_of_a_leaving_node() {
  Scene scene = Scene::at_rest(4);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(3);
  state::Node& node = scene.node("data-3");
  node.set_removing(true);
  node.set_drain(state::DRAIN_STATUS_FINISHED);
  node.mutable_task()->set_kill_intended(true);
  node.mutable_task()->set_kill_intended_at_us(to_us(scene.now - minutes{1}));
  scene.cluster.add_exclusions_intended("data-3");
  scene.cluster.add_exclusions_applied("data-3");
  scene.observation.excluded_nodes = {{"data-3"}};
  return scene;
}

TEST(LostKill, OfALeavingNodeIsSentAgainWhileItIsEmptyAndExcluded) {
  Scene scene = lost_kill_of_a_leaving_node();
  EXPECT_TRUE(repeats_kill(scene));
  scene.observation.excluded_nodes = {{"data-2"}};
  EXPECT_FALSE(repeats_kill(scene)) << "an old list came last";
  EXPECT_TRUE(scene.holds(rule::kDrainWaitsForShards, "data-3"));
}

TEST(LostKill, OfALeavingNodeIsHeldWhileShardsAreOnItAgain) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.observation.shards.push_back({"logs", 0, true, reconcile::ShardState::kStarted, "data-3", ""});
  scene.observation.shards.push_back({"logs", 0, false, reconcile::ShardState::kStarted, "data-1", ""});
  EXPECT_FALSE(repeats_kill(scene));
  EXPECT_TRUE(scene.holds(rule::kDrainWaitsForShards, "data-3"));
}

TEST(DrainedNode, IsExcludedAtOnceWhenItRunsAgain) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.node("data-3").mutable_task()->set_kill_intended(false);
  scene.cluster.clear_exclusions_intended();
  scene.cluster.clear_exclusions_applied();
  scene.observation.excluded_nodes = std::vector<std::string>{};
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  EXPECT_TRUE(scene.plans(action::kSetExclusions));
  scene.node("data-3").clear_drain();
  EXPECT_FALSE(scene.plans(action::kSetExclusions));
}

TEST(LostKill, OfALeavingNodeDoesNotWaitForItsTurnAgain) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.node("data-2").mutable_restart()->set_seq(7);
  EXPECT_TRUE(repeats_kill(scene));
}

TEST(LostKill, WaitsUntilTheClusterWasAskedAgain) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.observation.observed_at = scene.now - std::chrono::seconds{20};
  EXPECT_FALSE(repeats_kill(scene)) << "a machine with the other copies may be gone since";
  ASSERT_TRUE(scene.plan().next_check.has_value());
  EXPECT_LE(*scene.plan().next_check, scene.now + scene.settings.poll_interval);
  scene.observation.observed_at = scene.now;
  EXPECT_TRUE(repeats_kill(scene));
}

TEST(LostKill, IsHeldWithoutAnInterruptionBetweenTwoAnswers) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.observation.excluded_nodes = {{"data-2"}};
  EXPECT_TRUE(scene.holds(rule::kDrainWaitsForShards, "data-3"));
  scene.observation.observed_at = scene.now - std::chrono::seconds{20};
  EXPECT_TRUE(scene.holds(rule::kDrainWaitsForShards, "data-3")) << "else the log would tell of it every ten seconds";
}

TEST(LostKill, OfALeavingNodeIsHeldWhileTheClusterDoesNotAnswer) {
  Scene scene = lost_kill_of_a_leaving_node();
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(repeats_kill(scene));
  scene.node("data-3").set_ever_joined(false);
  EXPECT_TRUE(repeats_kill(scene)) << "one that never joined has nothing";
}

TEST(LostKill, LetsCopiesBeAllocatedMeanwhile) {
  Scene scene = lost_kill();
  scene.cluster.set_allocation_intended("primaries");
  scene.cluster.set_allocation_applied("primaries");
  scene.observation.allocation_enable = "primaries";
  EXPECT_TRUE(scene.plans(action::kHoldAllocation)) << "it is given back";
  scene.node("data-2").mutable_task()->set_kill_intended_at_us(to_us(scene.now - std::chrono::seconds{20}));
  EXPECT_FALSE(scene.plans(action::kHoldAllocation));
}

// ---- No answer of Mesos ----

struct Unanswered {
  const char* name;
  state::PlaceStatus status;
  bool first_finished;
  const char* operation;
};

class PlaceWithoutAnAnswer : public testing::TestWithParam<Unanswered> {};

TEST_P(PlaceWithoutAnAnswer, IsHeldOnceTheAnswerIsLate) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.set_phase(state::CLUSTER_PHASE_DELETING);
  state::Node& node = scene.node("data-2");
  node.set_place_status(GetParam().status);
  node.set_reserve_operation("reserve");
  node.set_create_operation("create");
  node.set_destroy_operation("destroy");
  node.set_unreserve_operation("unreserve");
  node.set_reserve_finished(GetParam().first_finished);
  node.set_destroy_finished(GetParam().first_finished);
  node.mutable_task()->set_state(model::TASK_STATE_KILLED);
  node.mutable_task()->set_state_since_at_us(to_us(scene.now - std::chrono::seconds{9}));
  EXPECT_FALSE(scene.holds(rule::kWaitsForMesosAnswer, "data-2"));
  scene.now += std::chrono::seconds{1};
  const auto plan = scene.plan();
  const auto hold = std::ranges::find(plan.holds, rule::kWaitsForMesosAnswer, &reconcile::Hold::rule);
  ASSERT_NE(hold, plan.holds.end());
  EXPECT_EQ(hold->node, "data-2");
  EXPECT_EQ(hold->basis.at(0).value(), GetParam().operation);
}

INSTANTIATE_TEST_SUITE_P(All, PlaceWithoutAnAnswer,
                         testing::Values(Unanswered{"reserving", state::PLACE_STATUS_INTENDED, false, "reserve"},
                                         Unanswered{"creating", state::PLACE_STATUS_INTENDED, true, "create"},
                                         Unanswered{"destroying", state::PLACE_STATUS_RELEASING, false, "destroy"},
                                         Unanswered{"unreserving", state::PLACE_STATUS_RELEASING, true, "unreserve"}),
                         [](const auto& one) { return std::string(one.param.name); });

/// data-2 ran on an agent that Mesos has removed, and the cluster goes on without it.
Scene on_a_removed_agent(Duration ago) {
  Scene scene = Scene::at_rest(3);
  state::Task& task = *scene.node("data-2").mutable_task();
  task.set_state(model::TASK_STATE_LOST);
  task.set_reason("REASON_AGENT_REMOVED");
  task.set_joined(false);
  task.set_state_since_at_us(to_us(scene.now - ago));
  std::erase(scene.observation.nodes, "data-2");
  std::erase_if(scene.observation.shards, [](const auto& copy) { return copy.node == "data-2"; });
  return scene;
}

TEST(RemovedAgent, TakesItsNodeAlongAfterAWhile) {
  EXPECT_FALSE(on_a_removed_agent(std::chrono::seconds{30}).plans(action::kNoteLostTask));
  Scene scene = on_a_removed_agent(minutes{2});
  const auto plan = scene.plan();
  const auto action = std::ranges::find(plan.actions, action::kNoteLostTask, &reconcile::Action::name);
  ASSERT_NE(action, plan.actions.end());
  EXPECT_EQ(action->events.at(0).task_status_changed().state(), model::TASK_STATE_GONE_BY_OPERATOR);
}

TEST(RemovedAgent, IsNotBelievedWhileTheClusterListsTheNode) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.observation.nodes.emplace_back("data-2");
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  EXPECT_TRUE(scene.holds(rule::kWaitsForUnreachableTask, "data-2"));
}

TEST(RemovedAgent, OfARedClusterIsWaitedForAndTheWayOutIsTold) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  const auto holds = scene.plan().holds;
  const auto hold = std::ranges::find(holds, rule::kClusterIsNotRed, &reconcile::Hold::rule);
  ASSERT_NE(hold, holds.end());
  EXPECT_NE(hold->why.find("esaas cluster node-lost search data-2 --confirm"), std::string::npos) << hold->why;
}

/// Before 7.2 Elasticsearch tells nothing of their shards: it is green without them.
TEST(RemovedAgent, MayHaveTheOnlyCopyOfAClosedIndex) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.observation.closed_indices = {"books"};
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  EXPECT_TRUE(scene.holds(rule::kClosedIndicesDoNotMove, "data-2"));
}

/// It may have formed, and what the node has may be the only copy.
TEST(RemovedAgent, OfAClusterThatHasNeverAnsweredIsLeftToAPerson) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.cluster.set_bootstrapped(false);
  for (state::Node& node : *scene.cluster.mutable_nodes()) node.set_ever_joined(false);
  scene.observation.observed_at = scene.now - minutes{10};
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  EXPECT_TRUE(scene.holds(rule::kWaitsForUnreachableTask, "data-2"));
}

TEST(RemovedAgent, ADrainedNodeMayHaveTakenShardsBack) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.node("data-2").set_removing(true);
  scene.node("data-2").set_drain(state::DRAIN_STATUS_FINISHED);
  EXPECT_TRUE(scene.plans(action::kNoteLostTask));
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
}

TEST(RemovedAgent, AHealthFromBeforeTheLossDoesNotOutweighTheShardsFromAfterIt) {
  Scene scene = on_a_removed_agent(minutes{2});
  ASSERT_TRUE(scene.plans(action::kNoteLostTask));
  scene.observation.shards.push_back({.index = "books", .primary = true, .node = {}, .relocating_to = {}});
  EXPECT_FALSE(scene.plans(action::kNoteLostTask));
  EXPECT_TRUE(scene.holds(rule::kClusterIsNotRed, "data-2"));
}

TEST(DeclaredLost, IsGivenUpWhateverTheClusterSays) {
  Scene scene = on_a_removed_agent(minutes{2});
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  scene.node("data-2").set_declared_lost(true);
  EXPECT_TRUE(scene.plans(action::kGiveUpLostPlace));
}

TEST(NoMaster, IsToldOfANodeThatRunsForLong) {
  Scene scene = Scene::at_rest(3);
  state::Task& task = *scene.node("data-2").mutable_task();
  task.set_joined(false);
  std::erase(scene.observation.nodes, "data-2");
  task.set_state_since_at_us(to_us(scene.now - minutes{2}));
  EXPECT_FALSE(scene.holds(rule::kWaitsForMaster, "data-2"));
  task.set_state_since_at_us(to_us(scene.now - minutes{11}));
  EXPECT_TRUE(scene.holds(rule::kWaitsForMaster, "data-2"));
  EXPECT_FALSE(scene.plans(action::kRestartStranger));
}

TEST(NoMaster, IsToldOfAClusterThatStaysSilentWhileItsMastersRun) {
  Scene scene = Scene::at_rest(2);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.set_health_since_at_us(to_us(scene.now));
  scene.now += minutes{9};
  EXPECT_FALSE(scene.holds(rule::kWaitsForMaster, ""));
  scene.now += minutes{1};
  EXPECT_TRUE(scene.holds(rule::kWaitsForMaster, ""));
}

TEST(NoMaster, OneThatLeavesIsToldToWhoStarts) {
  World world(3);
  world.create({World::group("data", 2)});
  ASSERT_TRUE(world.settle()) << world.show();
  Scene scene{.cluster = world.cluster(), .observation = world.observe_now(), .now = world.now};
  scene.settings = world.settings;
  const model::Place& place = scene.node("data-0").place();
  const std::string address = place.hostname() + ":" + std::to_string(place.transport_port());
  scene.node("data-0").set_removing(true);
  state::Task& task = *scene.node("data-1").mutable_task();
  task.set_state(model::TASK_STATE_FAILED);
  task.set_joined(false);
  std::erase(scene.observation.nodes, "data-1");
  const model::Place& own = scene.node("data-1").place();
  scene.offers = world.offers();
  std::erase_if(scene.offers, [&](const reconcile::Offer& offer) { return offer.agent_id != own.agent_id(); });
  reconcile::ReservedPart& part = scene.offers.at(0).reserved.emplace_back();
  part.place = own.volume_id();
  part.quantities = reconcile::to_quantities(own.resources());
  part.has_volume = true;
  const auto plan = scene.plan();
  const auto launch = std::ranges::find(plan.actions, action::kLaunchNode, &reconcile::Action::name);
  ASSERT_NE(launch, plan.actions.end());
  EXPECT_NE(launch->events.at(0).task_launch_intended().launch().command().find(address), std::string::npos)
      << "it may be the only master";
}

TEST(Addresses, OneThatOtherMachinesDoNotReachIsNamed) {
  Scene scene = Scene::at_rest(3);
  for (const char* name : {"data-0", "data-1", "data-2"}) scene.node(name).mutable_place()->set_address("127.0.1.1");
  scene.node("data-2").mutable_task()->set_joined(false);
  std::erase(scene.observation.nodes, "data-2");
  EXPECT_TRUE(scene.holds(rule::kAddressIsReachable, "data-2"));
  EXPECT_FALSE(scene.holds(rule::kAddressIsReachable, "data-1")) << "it is a member";
  scene.node("data-0").mutable_place()->set_address("127.0.1.2");
  scene.node("data-1").mutable_place()->set_address("127.0.1.3");
  EXPECT_FALSE(scene.holds(rule::kAddressIsReachable, "data-2")) << "agents of one machine have addresses of their own";
}

}  // namespace
}  // namespace esaas::test
