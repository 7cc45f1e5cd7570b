// What an upgrade looks at before the first node is touched, and what plugins that do not install come to.

#include "reconcilers/nodes/restarts/upgrade.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

World three_nodes() {
  World world;
  world.create({World::group("data", 3)});
  EXPECT_TRUE(world.settle()) << world.show();
  world.index("logs", 4, 1);
  return world;
}

std::string last_detail(const World& world) {
  return world.events_of(event::Event::kOperationFinished).back().operation_finished().detail();
}

TEST(Upgrade, IsRefusedByTheNameOfAnIndexThatIsTooOld) {
  World world = three_nodes();
  world.created_version = 1'070'199;
  world.upgrade("2.4.6");
  ASSERT_TRUE(world.settle()) << world.show();
  // 2.x opens what 1.x made.
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  world.upgrade("5.6.16");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_THAT(last_detail(world), HasSubstr("Index logs was created by Elasticsearch 1.7.1"));
  EXPECT_EQ(world.cluster().spec().version(), "2.4.6");
  EXPECT_THAT(world.violations, IsEmpty());
}

/// How data-0 is started with 7.17.28 after a task that ran `before` has ended; empty when it is not.
std::string started_after(const std::string& before, bool ever_joined) {
  World world;
  world.create({World::group("data", 1)});
  EXPECT_TRUE(world.settle()) << world.show();
  world.end_task("data-0", model::TASK_STATE_KILLED);
  Scene scene{.cluster = world.cluster(), .observation = {}, .now = world.now + std::chrono::minutes{10}};
  scene.settings = world.settings;
  scene.settings.catalogue.artifacts["7.17.28"].uri = "file:///cache/elasticsearch-7.17.28.tar.gz";
  scene.offers = world.offers();
  scene.cluster.mutable_spec()->set_version("7.17.28");
  scene.node("data-0").mutable_task()->mutable_inputs()->set_version(before);
  scene.node("data-0").mutable_task()->set_joined(true);
  scene.node("data-0").set_ever_joined(ever_joined);
  for (const auto& action : scene.plan().actions) {
    for (const auto& event : action.events) {
      if (event.has_task_launch_intended()) return event.task_launch_intended().launch().command();
    }
  }
  return {};
}

/// A node of 7.x on data of 6.8 finds no votes there; alone it would wait for a master for ever. An empty one is told
/// nothing: it might elect a second master.
TEST(Upgrade, TellsAMasterWhoseDataHasNoVotesWhoElectsTheFirst) {
  const auto is_told = HasSubstr("cluster.initial_master_nodes='data-0'");
  EXPECT_THAT(started_after("6.8.23", true), is_told);
  const std::string of_7x = started_after("7.0.1", true);
  EXPECT_THAT(of_7x, HasSubstr("discovery.seed_hosts"));
  EXPECT_THAT(of_7x, Not(is_told));
  const std::string empty = started_after("6.8.23", false);
  EXPECT_THAT(empty, HasSubstr("discovery.seed_hosts"));
  EXPECT_THAT(empty, Not(is_told));
}

TEST(Upgrade, WaitsWhileNobodySaysWhichVersionMadeAnIndex) {
  World world = three_nodes();
  world.created_version = 0;
  world.upgrade("2.4.6");
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kIndexVersionsAreKnown)) << world.show();
  EXPECT_EQ(world.cluster().spec().version(), "2.3.3");
}

/// A cluster of 5.6.16 with an upgrade to `target` that has just begun.
Scene before_upgrade(const std::string& target) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.mutable_spec()->set_version("5.6.16");
  for (state::Node& node : *scene.cluster.mutable_nodes()) {
    node.mutable_task()->mutable_inputs()->set_version("5.6.16");
  }
  scene.cluster.set_active_operation("op-9");
  scene.operation.set_id("op-9");
  scene.operation.set_started_at_us(to_us(scene.observation.observed_at) - 1);
  scene.operation.mutable_request()->mutable_upgrade()->set_version(target);
  scene.observation.persistent_settings.emplace();
  scene.observation.transient_settings.emplace();
  return scene;
}

model::Setting setting(const std::string& key, const std::string& value) {
  model::Setting made;
  made.set_key(key);
  made.set_value(value);
  return made;
}

reconcile::IndexInfo index(const std::string& name, std::uint32_t created_version) {
  reconcile::IndexInfo made;
  made.name = name;
  made.created_version = created_version;
  return made;
}

std::vector<event::Event> planned(const Scene& scene, event::Event::PayloadCase kind) {
  std::vector<event::Event> found;
  for (const auto& action : scene.plan().actions) {
    for (const auto& event : action.events) {
      if (event.payload_case() == kind) found.push_back(event);
    }
  }
  return found;
}

/// As the log does it; an accepted request of the controller itself is forgotten.
void answer(Scene& scene, const event::Event& intent, bool accepted) {
  const auto& payload = intent.elasticsearch_request_intended();
  if (intent.operation_id().empty() && accepted) return;
  state::ElasticsearchRequest& request = *scene.cluster.add_requests();
  request.set_seq(100 + static_cast<std::uint64_t>(scene.cluster.requests_size()));
  request.set_operation(intent.operation_id());
  request.set_purpose(payload.purpose());
  request.set_subject(payload.subject());
  request.set_answered(true);
  request.set_accepted(accepted);
  request.set_answered_at_us(to_us(scene.now));
}

TEST(Upgrade, RemovesSettingsWhileTheVersionThatKnowsThemRuns) {
  Scene scene = before_upgrade("6.8.23");
  scene.observation.persistent_settings = {setting("cluster.routing.allocation.enable", "all"),
                                           setting("indices.store.throttle.type", "none")};
  scene.observation.transient_settings = {setting("indices.ttl.interval", "50s")};
  scene.observation.indices = {index("a", 5'061'699), index("b", 5'061'699)};
  auto asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_EQ(asked.front().elasticsearch_request_intended().body(),
            R"({"persistent":{"indices.store.throttle.type":null},"transient":{"indices.ttl.interval":null}})");
  EXPECT_EQ(asked.front().elasticsearch_request_intended().changes_size(), 2);
  answer(scene, asked.front(), true);
  asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_THAT(asked.front().elasticsearch_request_intended().path(), testing::StartsWith("/_all/_settings"));
  EXPECT_THAT(asked.front().elasticsearch_request_intended().body(), HasSubstr("index.store.throttle.type*"));
  EXPECT_THAT(planned(scene, event::Event::kClusterVersionChanged), IsEmpty());
  // One of them is read-only: each by itself, and what is refused is left as it is.
  answer(scene, asked.front(), false);
  asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 2U);
  answer(scene, asked.front(), false);
  EXPECT_THAT(planned(scene, event::Event::kClusterVersionChanged), IsEmpty());
  answer(scene, asked.back(), true);
  EXPECT_EQ(planned(scene, event::Event::kClusterVersionChanged).size(), 1U);
}

TEST(Upgrade, RemovesSettingsFromThousandsOfIndicesTwentyAtATime) {
  Scene scene = before_upgrade("6.8.23");
  for (int i = 10'000; i < 20'000; ++i) scene.observation.indices.push_back(index(std::to_string(i), 5'061'699));
  event::Event intent = planned(scene, event::Event::kElasticsearchRequestIntended).at(0);
  answer(scene, intent, false);
  for (int i = 10'000; i < 19'000; ++i) {
    intent.mutable_elasticsearch_request_intended()->set_subject(std::to_string(i));
    answer(scene, intent, true);
  }
  const auto asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 20U);
  EXPECT_EQ(asked.front().elasticsearch_request_intended().subject(), "19000");
}

TEST(Upgrade, LeavesOutPluginsThatAreAPartOfTheVersion) {
  Scene scene = before_upgrade("6.8.23");
  for (const char* name : {"analysis-icu", "x-pack"}) scene.cluster.mutable_spec()->add_plugins()->set_name(name);
  const auto changed = planned(scene, event::Event::kPluginsChanged);
  ASSERT_EQ(changed.size(), 1U);
  ASSERT_EQ(changed.front().plugins_changed().after_size(), 1);
  EXPECT_EQ(changed.front().plugins_changed().after(0).name(), "analysis-icu");
  EXPECT_EQ(planned(scene, event::Event::kClusterVersionChanged).size(), 1U);
  // Nor does a throwaway node of that version have them, whose tool would refuse to install them.
  scene.settings.rehearsal_patience = std::chrono::seconds{5};
  scene.settings.catalogue.artifacts["6.8.23"].uri = "file:///cache/elasticsearch-6.8.23.tar.gz";
  auto tried = planned(scene, event::Event::kRehearsalIntended);
  std::erase_if(tried,
                [](const auto& one) { return one.rehearsal_intended().launch().inputs().version() != "6.8.23"; });
  ASSERT_EQ(tried.size(), 1U);
  ASSERT_EQ(tried.front().rehearsal_intended().launch().inputs().plugins_size(), 1);
  EXPECT_EQ(tried.front().rehearsal_intended().launch().inputs().plugins(0).name(), "analysis-icu");
}

TEST(Upgrade, DoesNotJudgeByWhatWasSeenBeforeItsStart) {
  Scene scene = before_upgrade("6.8.23");
  scene.observation.indices = {index("deleted-since", 2'040'699)};
  EXPECT_EQ(planned(scene, event::Event::kOperationFinished).size(), 1U);
  scene.operation.set_started_at_us(to_us(scene.observation.observed_at));
  EXPECT_THAT(planned(scene, event::Event::kOperationFinished), IsEmpty());
}

TEST(ArchivedSettings, AreRemovedAndGoOnUnderTheirNewNames) {
  Scene scene = Scene::at_rest(3);
  scene.observation.transient_settings.emplace();
  scene.observation.persistent_settings = {setting("archived.indices.store.throttle.type", "none"),
                                           setting("archived.script.max_compilations_per_minute", "15"),
                                           setting("logger.x", "INFO")};
  auto asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_EQ(asked.front().operation_id(), "");
  EXPECT_EQ(asked.front().elasticsearch_request_intended().body(),
            R"({"persistent":{"archived.*":null,"script.max_compilations_rate":"15/1m"}})");
  // A value that is refused does not keep the rest.
  answer(scene, asked.front(), false);
  asked = planned(scene, event::Event::kElasticsearchRequestIntended);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_EQ(asked.front().elasticsearch_request_intended().body(), R"({"persistent":{"archived.*":null}})");
  scene.observation.persistent_settings = {setting("logger.x", "INFO")};
  EXPECT_THAT(planned(scene, event::Event::kElasticsearchRequestIntended), IsEmpty());
}

TEST(Upgrade, TakesASnapshotFirst) {
  World world = three_nodes();
  world.snapshot_state = "IN_PROGRESS";
  world.upgrade("2.4.6", "nas");
  EXPECT_FALSE(world.settle(20));
  EXPECT_TRUE(world.has_hold(rule::kWaitsForSnapshot)) << world.show();
  EXPECT_EQ(world.cluster().spec().version(), "2.3.3");
  world.snapshot_state = "SUCCESS";
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.snapshots.size(), 1U);
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
}

TEST(Upgrade, FailsWithASnapshotThatIsNotWhole) {
  World world = three_nodes();
  world.snapshot_state = "PARTIAL";
  world.upgrade("2.4.6", "nas");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(last_detail(world), HasSubstr("is PARTIAL"));
  EXPECT_EQ(world.cluster().spec().version(), "2.3.3");
  EXPECT_THAT(world.events_of(event::Event::kNodeRestartBegan), IsEmpty());
}

TEST(Upgrade, FailsWithARepositoryThatTellsNothingOfTheSnapshot) {
  World world = three_nodes();
  world.snapshot_state = "MISSING";
  world.upgrade("2.4.6", "nas");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(last_detail(world), HasSubstr("cannot read the repository"));
  EXPECT_EQ(world.cluster().spec().version(), "2.3.3");
}

/// How 5.x is started is not this test's matter: only what is done before.
TEST(Upgrade, BetweenVersionsThatDoNotWorkTogetherStopsAllNodesFirst) {
  World world = three_nodes();
  world.upgrade("5.6.16");
  for (int i = 0; i < 60 && world.events_of(event::Event::kFullRestartStopped).empty(); ++i) world.round();
  ASSERT_EQ(world.events_of(event::Event::kFullRestartStopped).size(), 1U) << world.show();
  EXPECT_THAT(world.events_of(event::Event::kNodeRestartBegan), IsEmpty());
  EXPECT_EQ(world.events_of(event::Event::kTaskKillIntended).size(), 3U);
  const auto changed = world.events_of(event::Event::kClusterVersionChanged);
  ASSERT_EQ(changed.size(), 1U);
  EXPECT_TRUE(changed.front().cluster_version_changed().full_restart());
}

/// The log ends between the new version and the restart that it needs, and a node crashes before that is made good.
TEST(Upgrade, NoNodeOfTheNewVersionMeetsTheOldOneWhereTheFullRestartWasLost) {
  World world = three_nodes();
  world.flushes_are_lost = true;
  world.upgrade("5.6.16");
  while (world.events_of(event::Event::kClusterVersionChanged).empty()) world.round();
  world.state.clusters.find(World::kName)->second.clear_full_restart();
  world.elasticsearch_is_silent = true;
  world.end_task("data-1", model::TASK_STATE_FAILED);
  EXPECT_FALSE(world.settle(120));
  EXPECT_EQ(world.node("data-1").attempt(), 2U);
  EXPECT_EQ(world.node("data-1").task().inputs().version(), "2.3.3");
  world.elasticsearch_is_silent = world.flushes_are_lost = false;
  EXPECT_TRUE(world.settle(300)) << world.show();
  EXPECT_EQ(world.events_of(event::Event::kFullRestartStopped).size(), 1U) << world.show();
}

TEST(Plugins, AreInstalledOneNodeAfterTheOther) {
  World world = three_nodes();
  world.install_plugin("analysis-kuromoji");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  for (const auto& node : world.cluster().nodes()) EXPECT_EQ(node.task().inputs().plugins_size(), 1);
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(Plugins, OneThatDoesNotInstallIsTakenBackWithItsWords) {
  World world = three_nodes();
  world.bad_plugins = {"analysis-nonsense"};
  world.install_plugin("analysis-nonsense");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_THAT(last_detail(world), HasSubstr("ERROR: Unknown plugin analysis-nonsense"));
  EXPECT_EQ(world.cluster().spec().plugins_size(), 0);
  // One node tried it, and was restarted once more without it.
  std::uint32_t launches = 0;
  for (const auto& node : world.cluster().nodes()) {
    launches += node.attempt();
    EXPECT_EQ(node.task().inputs().plugins_size(), 0);
  }
  EXPECT_EQ(launches, 5U);
  EXPECT_THAT(world.violations, IsEmpty());
  EXPECT_EQ(world.allocation_enable, "");
}

TEST(Plugins, OneWhoseArchiveIsNotToBeHadStopsAtTheFirstNode) {
  World world = three_nodes();
  world.lost_archives = {"analysis-nowhere"};
  world.install_plugin("analysis-nowhere");
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.outcomes.back(), "not");
  EXPECT_THAT(last_detail(world), HasSubstr("could not be started with plugin analysis-nowhere, whose archive is "
                                            "file:///cache/analysis-nowhere.zip: Failed to launch container"));
  EXPECT_EQ(world.cluster().spec().plugins_size(), 0);
  std::uint32_t launches = 0;
  for (const auto& node : world.cluster().nodes()) {
    launches += node.attempt();
    EXPECT_EQ(node.task().inputs().plugins_size(), 0);
    EXPECT_EQ(node.task().state(), model::TASK_STATE_RUNNING);
  }
  EXPECT_EQ(launches, 6U) << "one node tried twice, and is started without it";
  EXPECT_THAT(world.violations, IsEmpty());
  EXPECT_EQ(world.allocation_enable, "");
}

}  // namespace
}  // namespace esaas::test
