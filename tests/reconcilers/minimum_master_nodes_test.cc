// In which order the quorum follows the masters, and what a node is told at its launch.

#include "reconcilers/before7/minimum_master_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <span>

#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using reconcile::quorum;
using testing::ElementsAre;

TEST(Quorum, IsAMajority) {
  EXPECT_EQ(quorum(1), 1U);
  EXPECT_EQ(quorum(2), 2U);
  EXPECT_EQ(quorum(3), 2U);
  EXPECT_EQ(quorum(4), 3U);
  EXPECT_EQ(quorum(5), 3U);
}

void tell(const event::Event& event, std::vector<std::string>& told) {
  if (event.has_minimum_master_nodes_applied()) {
    told.push_back("applied " + std::to_string(event.minimum_master_nodes_applied().value()));
  }
  if (event.has_task_launch_intended()) told.push_back("launch " + event.task_launch_intended().node());
  if (event.has_node_joined()) told.push_back("joined " + event.node_joined().node());
  if (event.has_task_kill_intended()) told.push_back("kill " + event.task_kill_intended().node());
  if (event.has_node_removed()) told.push_back("removed " + event.node_removed().node());
}

/// What the log says of masters from `first` on: "applied 3", "launch data-3", "kill data-3",
/// "removed data-3".
std::vector<std::string> story(const World& world, std::size_t first) {
  std::vector<std::string> told;
  for (std::size_t i = first; i < world.log.size(); ++i) tell(world.log[i], told);
  return told;
}

World settled(std::uint32_t nodes) {
  World world(6);
  world.create({World::group("data", nodes)});
  EXPECT_TRUE(world.settle());
  return world;
}

std::vector<std::string> story_of_scaling(std::uint32_t from, std::uint32_t to) {
  World world = settled(from);
  const std::size_t first = world.log.size();
  world.scale("data", to);
  EXPECT_TRUE(world.settle()) << world.show();
  return story(world, first);
}

TEST(MinimumMasterNodes, IsRaisedBeforeTheFourthMasterStarts) {
  EXPECT_THAT(story_of_scaling(3, 4), ElementsAre("applied 3", "launch data-3", "joined data-3"));
}

TEST(MinimumMasterNodes, FollowsOneNewMasterAfterAnother) {
  EXPECT_THAT(story_of_scaling(3, 5),
              ElementsAre("applied 3", "launch data-3", "joined data-3", "launch data-4", "joined data-4"));
}

TEST(MinimumMasterNodes, OfASingleMasterFollowsTheJoinOfTheSecond) {
  EXPECT_THAT(story_of_scaling(1, 2), ElementsAre("launch data-1", "joined data-1", "applied 2"));
}

TEST(MinimumMasterNodes, OfOneIsNotStoredSoThatASecondMasterKeepsItsOwnTwo) {
  World world = settled(1);
  EXPECT_THAT(story(world, 0), ElementsAre("launch data-0", "joined data-0"));
  EXPECT_EQ(world.minimum_master_nodes, 0U);
  world.scale("data", 2);
  ASSERT_TRUE(world.settle()) << world.show();
  const auto launches = world.events_of(event::Event::kTaskLaunchIntended);
  EXPECT_THAT(launches.back().task_launch_intended().launch().command(),
              testing::HasSubstr("minimum_master_nodes='2'"));
  EXPECT_THAT(story(world, 0), testing::Not(testing::Contains("applied 1")));
}

/// The story with "excluded NODES" in it.
std::vector<std::string> story_with_exclusions(const World& world, std::size_t first) {
  std::vector<std::string> told;
  for (std::size_t i = first; i < world.log.size(); ++i) {
    tell(world.log[i], told);
    if (!world.log[i].has_exclusions_applied()) continue;
    told.emplace_back("excluded");
    for (const std::string& node : world.log[i].exclusions_applied().nodes()) told.back() += " " + node;
  }
  return told;
}

TEST(MinimumMasterNodes, ASecondMasterGetsNoShardWhileItCouldElectItself) {
  World world = settled(1);
  world.index("books", 1, 1);
  const std::size_t first = world.log.size();
  world.scale("data", 3);
  ASSERT_TRUE(world.settle()) << world.show();
  const auto told = story_with_exclusions(world, first);
  ASSERT_GE(told.size(), 4U);
  EXPECT_THAT(std::span(told).first(4), ElementsAre("excluded data-1", "launch data-1", "joined data-1", "applied 2"));
  EXPECT_THAT(world.excluded, testing::IsEmpty());
  EXPECT_THAT(world.violations, testing::IsEmpty());
}

TEST(MinimumMasterNodes, TheOnlyMasterIsDrainedIntoItsReplacementOnceTheQuorumIsTwo) {
  World world = settled(1);
  world.index("books", 1, 0);
  const std::size_t first = world.log.size();
  world.agents[0].free = {};  // it cannot grow where it is
  world.resize("data", 4096);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(story_with_exclusions(world, first),
              ElementsAre("excluded data-1", "launch data-1", "joined data-1", "applied 2", "excluded data-0",
                          "applied 1", "kill data-0", testing::_, testing::_));
  EXPECT_THAT(world.excluded, testing::IsEmpty());
  EXPECT_THAT(world.violations, testing::IsEmpty());
}

TEST(MinimumMasterNodes, IsLoweredAfterTheFourthMasterIsGone) {
  EXPECT_THAT(story_of_scaling(4, 3), ElementsAre("kill data-3", "removed data-3", "applied 2"));
}

TEST(MinimumMasterNodes, OfTwoIsLoweredJustBeforeOneGoes) {
  EXPECT_THAT(story_of_scaling(2, 1), ElementsAre("applied 1", "kill data-1", "removed data-1"));
}

TEST(MinimumMasterNodes, OfTwoIsNotLoweredWhileTheOtherMayNotGoYet) {
  Scene scene = Scene::at_rest(2);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(1);
  scene.node("data-1").set_removing(true);
  scene.node("data-1").set_drain(state::DRAIN_STATUS_FINISHED);
  scene.observation.excluded_nodes = {{"data-1"}};
  EXPECT_TRUE(scene.plans(action::kSetMinimumMasterNodes));
  scene.operation.set_id("op-1");
  scene.operation.set_paused(true);
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes)) << "nobody is stopped while it is paused";
  scene.operation.set_paused(false);
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
}

TEST(MinimumMasterNodes, OfTwoIsNotLoweredWhileTheProxiesAreWaitedFor) {
  Scene scene = Scene::at_rest(2);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(1);
  model::NodeGroup& proxies = *scene.cluster.mutable_spec()->add_node_groups();
  proxies.set_name("proxy");
  proxies.add_roles(model::NODE_ROLE_PROXY);
  proxies.set_count(1);
  scene.cluster.add_next_ordinals(1);
  state::Node& proxy = *scene.cluster.add_nodes() = state::Node(scene.cluster.nodes(0));
  proxy.set_name("proxy-0");
  proxy.set_group("proxy");
  state::Node& leaving = scene.node("data-1");
  leaving.set_removing(true);
  leaving.set_drain(state::DRAIN_STATUS_FINISHED);
  scene.observation.excluded_nodes = {{"data-1"}};
  EXPECT_TRUE(scene.plans(action::kShieldNode));
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
  leaving.set_shielded_at_us(to_us(scene.now - std::chrono::seconds{1}));
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
  leaving.set_shielded_at_us(to_us(scene.now - std::chrono::seconds{30}));
  EXPECT_TRUE(scene.plans(action::kSetMinimumMasterNodes));
}

TEST(MinimumMasterNodes, IsNotRaisedOnTheVoteOfANodeThatIsBeingStopped) {
  Scene scene = Scene::at_rest(3);
  auto& waiting = *scene.cluster.add_nodes() = state::Node(scene.cluster.nodes(0));
  waiting.set_name("data-3");
  waiting.clear_task();
  waiting.set_attempt(0);
  waiting.set_ever_joined(false);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(4);
  ASSERT_TRUE(scene.plans(action::kSetMinimumMasterNodes));
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(3);
  scene.node("data-2").set_removing(true);
  scene.node("data-2").mutable_task()->set_kill_intended(true);
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
}

TEST(MinimumMasterNodes, IsNeverSetAboveWhatHasJoined) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.set_minimum_master_nodes_intended(1);
  for (const char* name : {"data-1", "data-2"}) {
    scene.node(name).mutable_task()->set_joined(false);
    std::erase(scene.observation.nodes, name);
  }
  EXPECT_FALSE(scene.plans(action::kSetMinimumMasterNodes));
}

TEST(MinimumMasterNodes, ThatElasticsearchForgotIsPutAgain) {
  Scene scene = Scene::at_rest(3);
  EXPECT_TRUE(scene.plan().repeats.empty());
  scene.observation.minimum_master_nodes = 0;
  const auto plan = scene.plan();
  ASSERT_EQ(plan.repeats.size(), 1U);
  EXPECT_EQ(plan.repeats.front().minimum_master_nodes_intended().value(), 2U);
}

TEST(MinimumMasterNodes, AtLaunchCountsThoseThatCouldBeUp) {
  Scene scene = Scene::at_rest(3);
  auto& waiting = *scene.cluster.add_nodes();
  waiting = scene.cluster.nodes(0);
  waiting.set_name("data-3");
  waiting.clear_task();
  waiting.set_attempt(0);
  const reconcile::Input input = scene.input();
  const reconcile::View view(input);
  EXPECT_EQ(reconcile::minimum_master_nodes_at_launch(view, scene.node("data-0")), 2U);
  EXPECT_EQ(reconcile::minimum_master_nodes_at_launch(view, scene.node("data-3")), 3U);
  scene.cluster.set_bootstrapped(false);
  EXPECT_EQ(reconcile::minimum_master_nodes_at_launch(view, scene.node("data-0")), 3U);
}

/// Two masters of which data-1 has left: drained, stopped, and seen gone; its place is still there.
Scene one_of_two_has_left() {
  Scene scene = Scene::at_rest(2);
  scene.cluster.mutable_spec()->mutable_node_groups(0)->set_count(1);
  auto& left = scene.node("data-1");
  left.set_removing(true);
  left.set_drain(state::DRAIN_STATUS_FINISHED);
  left.mutable_task()->set_state(model::TASK_STATE_KILLED);
  left.mutable_task()->set_joined(false);
  std::erase(scene.observation.nodes, "data-1");
  auto& offer = *std::ranges::find(scene.offers, left.place().agent_id(), &reconcile::Offer::agent_id);
  offer.reserved.push_back({.cluster = "search",
                            .node = "data-1",
                            .place = left.place().volume_id(),
                            .quantities = reconcile::to_quantities(left.place().resources()),
                            .ports = {},
                            .has_volume = true});
  return scene;
}

std::uint32_t at_launch(const Scene& scene, const state::Node& node) {
  const reconcile::Input input = scene.input();
  return reconcile::minimum_master_nodes_at_launch(reconcile::View(input), node);
}

TEST(MinimumMasterNodes, ThePlaceOfAMasterStaysWhileAnotherStartsThatMayNeedItsVote) {
  Scene scene = one_of_two_has_left();
  EXPECT_TRUE(scene.plans(action::kReleasePlace));
  state::Task& starting = *scene.node("data-0").mutable_task();
  starting.set_joined(false);
  EXPECT_FALSE(scene.plans(action::kReleasePlace));
  EXPECT_TRUE(scene.holds(rule::kMastersHaveJoinedFirst, "data-1"));
  starting.set_state(model::TASK_STATE_UNREACHABLE);  // it was there before, and comes back as it was
  EXPECT_TRUE(scene.plans(action::kReleasePlace));
}

TEST(MinimumMasterNodes, AtLaunchDoesNotCountAMasterThatIsGivenUp) {
  Scene scene = one_of_two_has_left();
  EXPECT_EQ(at_launch(scene, scene.node("data-0")), 2U);
  scene.node("data-1").set_place_status(state::PLACE_STATUS_RELEASING);
  scene.node("data-1").set_release_seq(900);
  EXPECT_EQ(at_launch(scene, scene.node("data-0")), 1U);
}

TEST(MinimumMasterNodes, TheOnlyMasterComesBackWithoutASecondThatNeverJoined) {
  Scene scene = Scene::at_rest(2);
  scene.cluster.set_minimum_master_nodes_intended(1);
  EXPECT_EQ(at_launch(scene, scene.node("data-0")), 2U);
  scene.node("data-1").set_ever_joined(false);
  EXPECT_EQ(at_launch(scene, scene.node("data-0")), 1U);
  EXPECT_EQ(at_launch(scene, scene.node("data-1")), 2U) << "it can not elect itself";
}

TEST(MinimumMasterNodes, AMasterThatIsGivenUpIsNotStartedAgainForItsVote) {
  Scene scene = one_of_two_has_left();
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.set_health_since_at_us(to_us(scene.now - std::chrono::minutes{2}));
  EXPECT_FALSE(scene.plans(action::kLaunchNode)) << "the other master has only just started";
  scene.now += std::chrono::minutes{1};
  EXPECT_TRUE(scene.plans(action::kLaunchNode));
  scene.node("data-1").set_release_seq(900);  // a release that failed: the place is still reserved
  EXPECT_FALSE(scene.plans(action::kLaunchNode));
  EXPECT_TRUE(scene.plans(action::kReleasePlace));
}

/// It may have stored a two, and then is silent until there is a second vote; the new one can not be elected without
/// it.
TEST(MinimumMasterNodes, ASecondMasterStartsThoughTheOnlyOneIsSilent) {
  World world = settled(1);
  const std::size_t first = world.log.size();
  world.elasticsearch_is_silent = true;
  world.round();
  world.scale("data", 2);
  for (int i = 0; i < 20; ++i) world.round();
  EXPECT_THAT(story(world, first), testing::Contains("launch data-1")) << world.show();
  const auto launches = world.events_of(event::Event::kTaskLaunchIntended);
  EXPECT_THAT(launches.back().task_launch_intended().launch().command(), testing::HasSubstr("minimum_master_nodes='2'"))
      << "it can not elect itself";
  world.elasticsearch_is_silent = false;
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.cluster().minimum_master_nodes_applied(), 2U);
}

TEST(MinimumMasterNodes, TheAdviceOnALostVoteDoesNotChangeWithEachAnswer) {
  Scene scene = Scene::at_rest(3);
  scene.now += std::chrono::minutes{20};
  scene.observation.observed_at = scene.now;
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.node("data-2").set_ever_joined(false);
  for (const bool has_no_master : {false, true}) {
    scene.observation.has_no_master = has_no_master;
    const auto holds = scene.plan().holds;
    EXPECT_TRUE(std::ranges::any_of(holds, [](const auto& hold) { return hold.why.contains("may lack its vote"); }));
  }
}

/// data-2 was lost between the raise for data-3 and its launch; the answer to the raise was lost with it.
TEST(MinimumMasterNodes, ANewMasterBringsTheVoteThatItsOwnQuorumTook) {
  Scene scene = Scene::at_rest(3);
  scene.node("data-2").mutable_task()->set_state(model::TASK_STATE_LOST);
  state::Node fourth = scene.node("data-1");
  fourth.set_name("data-3");
  fourth.set_replaces("data-2");
  fourth.clear_task();
  fourth.set_attempt(0);
  fourth.set_ever_joined(false);
  reconcile::Offer& offer = *std::ranges::find_if(scene.offers, [&](const reconcile::Offer& one) {
    return std::ranges::none_of(scene.cluster.nodes(),
                                [&](const state::Node& node) { return node.place().agent_id() == one.agent_id; });
  });
  fourth.mutable_place()->set_agent_id(offer.agent_id);
  fourth.mutable_place()->set_volume_id("volume-of-data-3");
  offer.reserved.push_back({.cluster = "search",
                            .node = "data-3",
                            .place = fourth.place().volume_id(),
                            .quantities = reconcile::to_quantities(fourth.place().resources()),
                            .ports = {},
                            .has_volume = true});
  *scene.cluster.add_nodes() = fourth;
  scene.cluster.set_minimum_master_nodes_intended(3);
  scene.observation = reconcile::Observation();
  scene.observation.observed_at = scene.now;
  scene.observation.has_no_master = true;
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.mutable_health()->set_status(model::HEALTH_STATUS_UNKNOWN);
  scene.cluster.set_health_since_at_us(to_us(scene.now - std::chrono::seconds{50}));
  EXPECT_TRUE(scene.holds(rule::kMinimumMasterNodesFirst, "data-3")) << "an election takes its time";
  scene.cluster.set_health_since_at_us(to_us(scene.now - std::chrono::minutes{2}));
  EXPECT_TRUE(scene.plans(action::kLaunchNode));
  scene.node("data-2").mutable_task()->set_state(model::TASK_STATE_RUNNING);
  scene.node("data-2").mutable_task()->set_joined(false);
  EXPECT_TRUE(scene.holds(rule::kMinimumMasterNodesFirst, "data-3")) << "enough run, so one of them is out of reach";
  scene.node("data-2").mutable_task()->set_state(model::TASK_STATE_LOST);
  scene.observation.has_no_master = false;
  EXPECT_FALSE(scene.plans(action::kLaunchNode)) << "they may have one that only the controller cannot reach";
  scene.observation.has_no_master = true;
  scene.cluster.set_minimum_master_nodes_intended(2);
  EXPECT_FALSE(scene.plans(action::kLaunchNode)) << "two suffice to elect one, if they see each other";
}

TEST(MinimumMasterNodes, AThirdMasterWaitsForAnAnswer) {
  World world = settled(2);
  const std::size_t first = world.log.size();
  world.elasticsearch_is_silent = true;
  world.round();
  world.scale("data", 3);
  for (int i = 0; i < 20; ++i) world.round();
  EXPECT_THAT(story(world, first), testing::Not(testing::Contains("launch data-2"))) << world.show();
}

}  // namespace
}  // namespace esaas::test
