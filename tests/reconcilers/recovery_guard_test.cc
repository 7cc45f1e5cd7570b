// Copies that lack the newest writes and 2.x: when index.recovery.initial_shards is set, for how long, and when a node
// is stopped without it.

#include "reconcilers/before7/recovery_guard.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/before7/write_stop.h"
#include "reconcilers/engines/rest/write_block.h"
#include "tests/reconcilers/prepared_restart.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using std::chrono::minutes;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

/// PATH VALUE of each request for the setting that the plan intends.
std::vector<std::string> asked(const reconcile::Plan& plan) {
  std::vector<std::string> requests;
  for (const auto& action : plan.actions) {
    for (const event::Event& event : action.events) {
      const auto& payload = event.elasticsearch_request_intended();
      if (payload.purpose() != reconcile::kSetGuard && payload.purpose() != reconcile::kTakeGuardAway) continue;
      EXPECT_EQ(payload.method(), "PUT");
      const std::string body = payload.body();
      const auto end = body.rfind('"');
      const auto begin = body.rfind('"', end - 1) + 1;
      EXPECT_EQ(body, R"({"index":{"recovery":{"initial_shards":")" + body.substr(begin, end - begin) + R"("}}})");
      requests.push_back(payload.path().substr(0, payload.path().find('?')) + " " + body.substr(begin, end - begin));
    }
  }
  return requests;
}

std::vector<std::string> asked(const Scene& scene) { return asked(scene.plan()); }

void add_index(Scene& scene, const std::string& name, const std::vector<std::string>& nodes,
               const std::string& value = {}) {
  scene.observation.indices.push_back({.name = name,
                                       .shards = 1,
                                       .replicas = static_cast<std::uint32_t>(nodes.size() - 1),
                                       .auto_expand_replicas = {},
                                       .initial_shards = value});
  for (const std::string& node : nodes) {
    scene.observation.shards.push_back({name, 0, node == nodes.front(), ShardState::kStarted, node, ""});
  }
}

/// Three nodes of 2.3.3; "books" has copies on data-0 and data-1.
Scene at_rest(const std::string& value = {}) {
  Scene scene = Scene::at_rest(3);
  add_index(scene, "books", {"data-0", "data-1"}, value);
  return scene;
}

/// Of every node.
void want_restart(Scene& scene) { scene.cluster.add_restart_seqs(899); }

/// data-0 is in step.
Scene in_step(const std::string& value = {}) {
  Scene scene = at_rest(value);
  prepare_restart(scene, "data-0", seconds{1});
  want_restart(scene);
  return scene;
}

/// The primary of "books" was on data-0, which is no member; data-1 was restarted and is back.
Scene red(const std::string& value = "all") {
  Scene scene = at_rest(value);
  for (auto& copy : scene.observation.shards) {
    copy.state = ShardState::kUnassigned;
    copy.node.clear();
  }
  scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  std::erase(scene.observation.nodes, "data-0");
  scene.node("data-0").mutable_task()->set_joined(false);
  scene.node("data-1").mutable_task()->set_launched_at_us(to_us(scene.now - seconds{30}));
  return scene;
}

void hold(Scene& scene, std::string_view rule, Duration since, std::string_view node = {}) {
  state::Hold& one = *scene.cluster.add_holds();
  one.set_rule(std::string(rule));
  one.set_node(std::string(node));
  one.set_since_at_us(to_us(scene.now - since));
}

void set_version(Scene& scene, const std::string& version) {
  scene.cluster.mutable_spec()->set_version(version);
  for (auto& node : *scene.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_version(version);
}

void refuse(Scene& scene, std::string_view purpose, const std::string& subject,
            const std::string& block = "5/index read-only") {
  state::ElasticsearchRequest& request = *scene.cluster.add_requests();
  request.set_purpose(std::string(purpose));
  request.set_subject(subject);
  request.set_answered(true);
  request.set_why("blocked by: [FORBIDDEN/" + block + " (api)];");
  request.set_answered_at_us(to_us(scene.now - seconds{1}));
  const auto index = std::ranges::lower_bound(scene.observation.indices, subject, {}, &reconcile::IndexInfo::name);
  if (index != scene.observation.indices.end() && index->name == subject)
    index->is_read_only = block.contains("read-only");
}

// ---- Set ----

TEST(RecoveryGuard, IsSetWhileANodeReturnsThatStoppedWithoutAWarning) {
  Scene scene = at_rest();
  add_index(scene, "many", {"data-0", "data-1", "data-2", ""});
  for (reconcile::ShardCopy& copy : scene.observation.shards) {
    if (copy.node != "data-1" && !copy.node.empty()) continue;
    copy.state = ShardState::kUnassigned;
    copy.node.clear();
  }
  std::erase(scene.observation.nodes, "data-1");
  state::Task& task = *scene.node("data-1").mutable_task();
  task.set_joined(false);
  task.set_launched_at_us(to_us(scene.now));
  EXPECT_THAT(asked(scene), ElementsAre("/books,many/_settings +9999"));
  task.set_state(model::TASK_STATE_FAILED);
  EXPECT_THAT(asked(scene), ElementsAre("/books,many/_settings +9999")) << "the master may be gone when it returns";
}

TEST(RecoveryGuard, IsSetAndKeptForAKillThatIsLeftOfAStopOfAllNodes) {
  Scene scene = at_rest();
  state::Task& task = *scene.node("data-0").mutable_task();
  task.set_kill_intended(true);
  task.set_kill_intended_at_us(to_us(scene.now - minutes{1}));
  const auto kills = [&] { return std::ranges::count_if(scene.plan().repeats, &event::Event::has_task_kill_intended); };
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  EXPECT_EQ(kills(), 0);
  scene.observation.indices[0].initial_shards = "+9999";
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_EQ(kills(), 1);
}

TEST(RecoveryGuard, IsSetWhenACrashIsSeenOnlyAfterTheNodeIsBack) {
  Scene scene = at_rest();
  scene.observation.shards[1].state = ShardState::kInitializing;
  scene.node("data-1").set_attempt(2);
  scene.node("data-1").mutable_task()->set_launched_at_us(to_us(scene.now - seconds{40}));
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  scene.observation.indices[0].created_at_us = to_us(scene.now - seconds{1});
  EXPECT_THAT(asked(scene), IsEmpty()) << "a new index has no stale copy";
}

TEST(RecoveryGuard, ALateStopWaitsForTheHoldOnAllocation) {
  Scene scene = in_step("+9999");
  prepare_restart(scene, "data-0", minutes{11});
  EXPECT_FALSE(scene.plans(action::kHoldAllocation)) << "it stays";
  EXPECT_TRUE(scene.plans(action::kStopNode));
  scene.cluster.clear_allocation_intended();
  EXPECT_FALSE(scene.plans(action::kStopNode)) << "it is being given back";
  scene.cluster.clear_allocation_applied();
  scene.observation.allocation_enable = "";
  EXPECT_TRUE(scene.plans(action::kHoldAllocation));
  EXPECT_FALSE(scene.plans(action::kStopNode));
  EXPECT_TRUE(scene.holds(rule::kWaitsForRecoveryGuard, "data-0"));
  scene.operation.set_id("op-1");
  scene.operation.add_overrides()->set_rule(rule::kWaitsForRecoveryGuard);
  EXPECT_TRUE(scene.plans(action::kStopNode));
}

TEST(RecoveryGuard, ARefusedHoldOnAllocationIsWaitedForUnlessTheClusterIsReadOnly) {
  Scene scene = in_step("+9999");
  prepare_restart(scene, "data-0", minutes{11});
  scene.cluster.clear_allocation_applied();
  scene.observation.allocation_enable = "";
  const auto stops_after = [&](const std::string& refusal) {
    const std::vector<reconcile::SettingAnswer> answers{{event::Event::kAllocationIntended, "", refusal}};
    reconcile::Input input = scene.input();
    input.setting_answers = answers;
    return std::ranges::any_of(reconcile::reconcile(input).actions, [](const auto& action) {
      return std::ranges::any_of(action.events, &event::Event::has_task_kill_intended);
    });
  };
  EXPECT_FALSE(stops_after("429: rejected execution"));
  EXPECT_TRUE(stops_after("403: blocked by: [FORBIDDEN/6/cluster read-only (api)];"));
}

TEST(RecoveryGuard, AndTheHoldOnAllocationLastAsLongAsTheClustersNodesMayStart) {
  Scene scene = in_step("+9999");
  prepare_restart(scene, "data-0", minutes{11});
  scene.node("data-0").mutable_task()->set_launch_seq(scene.node("data-0").restart().seq() + 1);
  scene.node("data-0").mutable_task()->set_joined(false);
  EXPECT_TRUE(scene.plans(action::kHoldAllocation)) << "it is given back";
  scene.cluster.mutable_spec()->mutable_policies()->set_node_start_s(3'600);
  EXPECT_FALSE(scene.plans(action::kHoldAllocation)) << "it stays";
}

TEST(RecoveryGuard, CountsCopiesOnlyWhenEveryDataNodeIsAMember) {
  Scene scene = red("+9999");
  EXPECT_THAT(asked(scene), IsEmpty());
  scene.node("data-0").set_removing(true);
  EXPECT_THAT(asked(scene), IsEmpty()) << "a node that leaves may have the newest copy";
  scene = red("+9999");
  scene.observation.nodes.insert(scene.observation.nodes.begin(), "data-0");
  scene.node("data-0").mutable_task()->set_joined(true);
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings all"));
}

TEST(RecoveryGuard, IsRaisedWhileAnotherIndexRefusesToLowerIt) {
  Scene scene = red("+9999");
  scene.observation.nodes.insert(scene.observation.nodes.begin(), "data-0");
  scene.node("data-0").mutable_task()->set_joined(true);
  refuse(scene, reconcile::kSetGuard, "books", "9/index metadata");
  add_index(scene, "logs", {"data-1", "data-2"}, "all");
  scene.observation.shards.back().state = ShardState::kInitializing;
  EXPECT_THAT(asked(scene), ElementsAre("/logs/_settings +9999"));
}

TEST(RecoveryGuard, StopsCountingCopiesOnceThePrimaryIsBack) {
  Scene recovering = at_rest("all");
  recovering.observation.shards[1].state = ShardState::kInitializing;
  EXPECT_THAT(asked(recovering), ElementsAre("/books/_settings +9999"));
  EXPECT_THAT(asked(in_step("all")), ElementsAre("/books/_settings +9999"));
  EXPECT_FALSE(in_step("all").plans(action::kStopNode));
}

TEST(RecoveryGuard, IsSetForANodeThatFailedBeforeItWasSeen) {
  Scene scene = at_rest();
  scene.node("data-1").set_ever_joined(false);
  scene.node("data-1").mutable_task()->set_joined(false);
  std::erase(scene.observation.nodes, "data-1");
  scene.observation.shards.back() = {"books", 0, false, ShardState::kUnassigned, "", ""};
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
}

TEST(RecoveryGuard, IsNotSetAtRest) {
  EXPECT_THAT(asked(at_rest()), IsEmpty());
  EXPECT_THAT(asked(at_rest("quorum")), IsEmpty());
}

/// Suspended a moment ago. The replica of "books" is not started, and may be on the disk of any other node.
Scene suspended_without_a_replica(const std::string& value = {}) {
  Scene scene = at_rest(value);
  scene.observation.shards.back().state = ShardState::kUnassigned;
  scene.observation.shards.back().node.clear();
  scene.cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  return scene;
}

/// The stop is planned at once, or as soon as the writes have ended if the plan waits for that.
bool stops(Scene scene, std::string_view stop) {
  if (!scene.holds(rule::kWaitsForWritesToEnd, "")) return scene.plans(stop);
  test::start_timer(scene.cluster, event::Timer::END_OF_WRITES, "", scene.now - seconds{10});
  model::Setting& block = scene.observation.transient_settings.emplace().emplace_back();
  block.set_key(std::string(es::kClusterReadOnly));
  block.set_value(std::string(reconcile::kUntilTheStop));
  state::ElasticsearchRequest& flush = *scene.cluster.add_requests();
  flush.set_purpose("flush");
  flush.set_intended_at_us(to_us(scene.now - seconds{5}));
  flush.set_answered_at_us(flush.intended_at_us());
  flush.set_answered(true);
  flush.set_accepted(true);
  return scene.plans(stop);
}

TEST(RecoveryGuard, IsSeenBeforeAllNodesStopWhereACopyMayBeStale) {
  for (const bool is_deleted : {false, true}) {
    const char* stop = is_deleted ? action::kStopCluster : action::kSuspendCluster;
    Scene scene = suspended_without_a_replica();
    add_index(scene, "whole", {"data-1", "data-2"});
    if (is_deleted) scene.cluster.mutable_deleted()->set_until_at_us(to_us(scene.now + minutes{60}));
    EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
    EXPECT_FALSE(stops(scene, stop));
    std::ranges::find(scene.observation.indices, "books", &reconcile::IndexInfo::name)->initial_shards = "+9999";
    EXPECT_THAT(asked(scene), ElementsAre("/whole/_settings all")) << "its replica is stale after the next start";
    EXPECT_FALSE(stops(scene, stop));
    std::ranges::find(scene.observation.indices, "whole", &reconcile::IndexInfo::name)->initial_shards = "all";
    EXPECT_TRUE(stops(scene, stop));
  }
}

TEST(RecoveryGuard, IsSeenBeforeAFullRestartAndStaysUntilAllHaveStopped) {
  for (const std::string value : {"", "+9999"}) {
    Scene scene = suspended_without_a_replica(value);
    scene.cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
    scene.now += minutes{60};
    scene.observation.observed_at = scene.now;
    scene.cluster.mutable_full_restart()->set_seq(900);
    scene.cluster.mutable_full_restart()->set_prepared(true);
    EXPECT_FALSE(stops(scene, action::kStopAllNodes)) << "no time ends the wait for a copy that was lost meanwhile";
    scene.cluster.mutable_full_restart()->set_since_at_us(scene.cluster.health_since_at_us());
    EXPECT_EQ(stops(scene, action::kStopAllNodes), value == "+9999");
    EXPECT_EQ(asked(scene),
              value == "+9999" ? std::vector<std::string>{} : std::vector<std::string>{"/books/_settings +9999"});
  }
}

TEST(RecoveryGuard, IsNotSkippedOnAnAnswerFromBeforeANodeFailed) {
  Scene scene = suspended_without_a_replica("+9999");
  ASSERT_TRUE(stops(scene, action::kSuspendCluster));
  scene.node("data-1").mutable_task()->set_state(model::TASK_STATE_FAILED);
  EXPECT_FALSE(stops(scene, action::kSuspendCluster));
}

TEST(RecoveryGuard, KeepsNoSuspensionWaitingInVain) {
  Scene everywhere = suspended_without_a_replica();
  for (const char* node : {"data-1", "data-2"})
    everywhere.observation.shards.push_back({"books", 0, false, ShardState::kStarted, node, ""});
  EXPECT_TRUE(stops(everywhere, action::kSuspendCluster));
  Scene refused = suspended_without_a_replica();
  refuse(refused, reconcile::kSetGuard, "books");
  EXPECT_TRUE(stops(refused, action::kSuspendCluster));
  Scene unanswered = suspended_without_a_replica();
  hold(unanswered, rule::kWaitsForRecoveryGuard, minutes{60});
  EXPECT_FALSE(stops(unanswered, action::kSuspendCluster)) << "an answer may still come";
}

TEST(RecoveryGuard, IsSetOnEveryIndexSinceTheHoldOnAllocationAffectsAll) {
  Scene scene = in_step("quorum");
  add_index(scene, "logs", {"data-1", "data-0"});
  add_index(scene, "elsewhere", {"data-1", "data-2"});
  EXPECT_THAT(asked(scene), ElementsAre("/books,logs,elsewhere/_settings +9999"));
}

TEST(RecoveryGuard, IsSetWhereACopyIsMissingAndWithoutReplicas) {
  Scene scene = in_step();
  add_index(scene, "alone", {"data-0"});
  scene.observation.shards[1].state = ShardState::kInitializing;
  EXPECT_THAT(asked(scene), ElementsAre("/books,alone/_settings +9999"));
}

TEST(RecoveryGuard, LeavesAloneWhatIsSomebodyElses) {
  for (const char* value : {"full", "one", "quorum-1", "2"}) EXPECT_THAT(asked(in_step(value)), IsEmpty()) << value;
}

TEST(RecoveryGuard, IsOf2xAlone) {
  for (const char* version : {"5.6.16", "6.8.23", "7.17.28"}) {
    Scene scene = in_step();
    set_version(scene, version);
    EXPECT_THAT(asked(scene), IsEmpty()) << version;
    scene.observation.indices[0].initial_shards = "all";
    EXPECT_THAT(asked(scene), IsEmpty()) << version;
  }
  Scene scene = in_step();
  set_version(scene, "2.4.6");
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  scene.node("data-2").mutable_task()->mutable_inputs()->set_version("5.6.16");
  EXPECT_THAT(asked(scene), IsEmpty()) << "one is newer";
}

TEST(RecoveryGuard, WaitsForAnObservationThatNoAnswerHasOvertaken) {
  Scene scene = in_step();
  scene.observation.persistent_settings.reset();
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_FALSE(scene.plans(action::kStopNode));
  ASSERT_TRUE(scene.plan().next_check.has_value());
  EXPECT_LE(*scene.plan().next_check, scene.now + seconds{1});
  EXPECT_TRUE(scene.holds(rule::kWaitsForRecoveryGuard, "data-0"));
}

TEST(RecoveryGuard, IsSetForAGrowthThatStopsTheNode) {
  using enum state::GrowthStatus;
  for (const auto status : {GROWTH_STATUS_INTENDED, GROWTH_STATUS_RESERVED}) {
    Scene scene = at_rest();
    scene.node("data-0").mutable_growth()->set_status(status);
    *scene.node("data-0").mutable_growth()->mutable_after() = scene.cluster.spec().node_groups(0).resources();
    EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
    scene.operation.set_id("op-1");
    scene.operation.set_paused(true);
    EXPECT_THAT(asked(scene), IsEmpty()) << "a pause holds the stop";
  }
}

TEST(RecoveryGuard, FollowsWhatTheNodesAreStartedWith) {
  Scene scene = in_step();
  model::Setting& setting = *scene.cluster.mutable_spec()->mutable_node_groups(0)->add_settings();
  setting.set_key("index.recovery.initial_shards");
  setting.set_value("full");
  EXPECT_THAT(asked(scene), IsEmpty()) << "they wait for all copies anyway";
  scene.observation.indices[0].initial_shards = "all";
  scene.node("data-0").clear_restart();
  scene.cluster.clear_restart_seqs();
  for (auto& node : *scene.cluster.mutable_nodes()) *node.mutable_task()->mutable_inputs()->add_settings() = setting;
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings full"));
  setting.set_value("one");
  for (auto& node : *scene.cluster.mutable_nodes()) {
    *node.mutable_task()->mutable_inputs()->mutable_settings(0) = setting;
  }
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings one"));
}

// ---- Before a stop ----

TEST(RecoveryGuard, IsSeenBeforeANodeStops) {
  Scene scene = in_step();
  EXPECT_FALSE(scene.plans(action::kStopNode));
  EXPECT_TRUE(scene.holds(rule::kWaitsForRecoveryGuard, "data-0"));
  for (const char* value : {"+9999", "full", "one"}) {
    scene.observation.indices[0].initial_shards = value;
    EXPECT_TRUE(scene.plans(action::kStopNode)) << value;
    EXPECT_FALSE(scene.holds(rule::kWaitsForRecoveryGuard, "data-0")) << value;
  }
}

TEST(RecoveryGuard, IsWaitedForUntilAPersonOverridesIt) {
  Scene scene = in_step();
  prepare_restart(scene, "data-0", minutes{600});
  hold(scene, rule::kWaitsForRecoveryGuard, minutes{600}, "data-0");
  EXPECT_FALSE(scene.plans(action::kStopNode));
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  scene.operation.set_id("op-1");
  scene.operation.add_overrides()->set_rule(rule::kWaitsForRecoveryGuard);
  EXPECT_TRUE(scene.plans(action::kStopNode));
}

TEST(RecoveryGuard, IsWaitedForIfARefusingIndexTakesWrites) {
  Scene restart = in_step();
  refuse(restart, reconcile::kSetGuard, "books", "9/index metadata");
  EXPECT_FALSE(restart.plans(action::kStopNode));
  EXPECT_TRUE(restart.holds(rule::kWaitsForRecoveryGuard, "data-0"));
  const auto plan = restart.plan();
  const auto told = std::ranges::find(plan.holds, rule::kRecoveryGuardIsRefused, &reconcile::Hold::rule);
  ASSERT_NE(told, plan.holds.end());
  EXPECT_THAT(told->why, HasSubstr("FORBIDDEN/9"));
  EXPECT_EQ(told->basis.at(0).value(), "books");
  Scene suspension = suspended_without_a_replica();
  refuse(suspension, reconcile::kSetGuard, "books", "9/index metadata");
  EXPECT_FALSE(stops(suspension, action::kSuspendCluster));
}

TEST(RecoveryGuard, IsNotWaitedForOnAReadOnlyIndex) {
  Scene scene = in_step();
  add_index(scene, "logs", {"data-0", "data-1"});
  refuse(scene, reconcile::kSetGuard, "books,logs");
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999", "/logs/_settings +9999")) << "one by one now";
  EXPECT_FALSE(scene.plans(action::kStopNode));
  refuse(scene, reconcile::kSetGuard, "books");
  scene.observation.indices[1].initial_shards = "+9999";
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_TRUE(scene.plans(action::kStopNode));
  EXPECT_FALSE(scene.holds(rule::kRecoveryGuardIsRefused, "")) << "without writes no copy becomes stale";
}

TEST(RecoveryGuard, IsSetAtOnceWhenAnIndexTakesWritesAgain) {
  Scene scene = in_step();
  refuse(scene, reconcile::kSetGuard, "books");
  scene.observation.indices[0].is_read_only = false;
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  EXPECT_FALSE(scene.plans(action::kStopNode));

  Scene recovering = at_rest();
  recovering.observation.shards.back().state = ShardState::kInitializing;
  refuse(recovering, reconcile::kSetGuard, "books");
  EXPECT_THAT(asked(recovering), IsEmpty());
  recovering.observation.indices[0].is_read_only = false;
  EXPECT_THAT(asked(recovering), ElementsAre("/books/_settings +9999"));
}

TEST(RecoveryGuard, IsSetAtOnceWhenTheClusterTakesWritesAgain) {
  Scene scene = in_step();
  refuse(scene, reconcile::kSetGuard, "books", "6/cluster read-only");
  scene.observation.indices[0].is_read_only = false;
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
  EXPECT_FALSE(scene.plans(action::kStopNode));
  model::Setting& block = scene.observation.persistent_settings.emplace().emplace_back();
  block.set_key("cluster.blocks.read_only");
  block.set_value("true");
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_TRUE(scene.plans(action::kStopNode));
}

TEST(RecoveryGuard, IsAskedForTwentyOfThousandsOfRefusedIndicesAtATime) {
  Scene scene = in_step();
  std::string together = "books";
  for (int i = 10'000; i < 20'000; ++i) {
    add_index(scene, "logs-" + std::to_string(i), {"data-0", "data-1"});
    together += ",logs-" + std::to_string(i);
    if (i < 15'000) refuse(scene, reconcile::kSetGuard, "logs-" + std::to_string(i));
  }
  refuse(scene, reconcile::kSetGuard, together);
  const auto requests = asked(scene);
  ASSERT_EQ(requests.size(), 20U);
  EXPECT_EQ(requests.back(), "/logs-15018/_settings +9999");
}

// ---- Taken away ----

TEST(RecoveryGuard, IsTakenAwayWhenNoNodeIsInStep) {
  EXPECT_THAT(asked(at_rest("all")), ElementsAre("/books/_settings quorum")) << "whoever set it, and whenever";
  EXPECT_THAT(asked(in_step("+9999")), IsEmpty());
}

TEST(RecoveryGuard, StaysUntilAllCopiesAreStarted) {
  Scene scene = at_rest("+9999");
  scene.observation.shards[1].state = ShardState::kInitializing;
  scene.node("data-0").mutable_task()->set_launched_at_us(to_us(scene.now - minutes{9}));
  EXPECT_THAT(asked(scene), IsEmpty());
  scene.node("data-0").mutable_task()->set_launched_at_us(to_us(scene.now - minutes{600}));
  for (const char* name : {"data-1", "data-2"}) scene.node(name).mutable_task()->set_launched_at_us(0);
  EXPECT_THAT(asked(scene), IsEmpty()) << "however long the recovery takes";
  scene.observation.shards[1].state = ShardState::kStarted;
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
}

TEST(RecoveryGuard, IsTakenAwayWhenNoNodeIsLeftForTheMissingCopy) {
  Scene scene = Scene::at_rest(3);
  add_index(scene, "books", {"data-0", "data-1", "data-2", ""}, "+9999");
  scene.observation.shards.back().state = ShardState::kUnassigned;
  scene.node("data-0").mutable_task()->set_launched_at_us(to_us(scene.now - minutes{1}));
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
  scene.observation.shards[scene.observation.shards.size() - 2].state = ShardState::kInitializing;
  EXPECT_THAT(asked(scene), IsEmpty());
}

TEST(RecoveryGuard, StaysBetweenTheNodesOfAnOperationThatGoesOn) {
  Scene scene = at_rest("+9999");
  want_restart(scene);
  scene.observation.health.set_status(model::HEALTH_STATUS_YELLOW);  // the next one waits
  scene.node("data-2").mutable_task()->set_launched_at_us(to_us(scene.now - minutes{1}));
  scene.operation.set_id("op-1");
  EXPECT_THAT(asked(scene), IsEmpty());
  scene.operation.set_paused(true);
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum")) << "paused";
  scene.operation.set_paused(false);
  scene.node("data-2").mutable_task()->set_launched_at_us(to_us(scene.now - minutes{10}));
  for (const char* name : {"data-0", "data-1"}) scene.node(name).mutable_task()->set_launched_at_us(0);
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum")) << "the next one waits for long";
}

TEST(RecoveryGuard, StaysWhileTheObservationIsOfBeforeANodeStopped) {
  Scene scene = at_rest("+9999");
  state::Task& task = *scene.node("data-0").mutable_task();
  task.set_state(model::TASK_STATE_KILLED);
  task.set_state_since_at_us(to_us(scene.now));
  task.set_joined(false);
  scene.observation.observed_at = scene.now - seconds{1};
  EXPECT_THAT(asked(scene), IsEmpty()) << "its copies only seem to be started";
  task.set_state_since_at_us(to_us(scene.now - seconds{2}));
  EXPECT_THAT(asked(scene), IsEmpty()) << "it is still listed";
  std::erase(scene.observation.nodes, "data-0");
  for (auto& copy : scene.observation.shards) copy.node = copy.primary ? "data-1" : "data-2";
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum")) << "other nodes have all copies by now";
}

TEST(RecoveryGuard, OfAClosedIndexStaysUntilAnUpgrade) {
  Scene scene = at_rest("all");
  scene.observation.indices[0].open = false;
  scene.observation.shards.clear();
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_FALSE(reconcile::shows_guard(scene.observation)) << "it would be polled as if it were busy";
  scene.cluster.mutable_spec()->set_version("5.6.16");
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
}

TEST(RecoveryGuard, CoversAClosedIndexOnlyWhileNodesStop) {
  const auto closed = [](Scene scene) {
    scene.observation.indices[0].open = false;
    scene.observation.shards.clear();
    return scene;
  };
  EXPECT_THAT(asked(closed(at_rest())), IsEmpty());
  EXPECT_THAT(asked(closed(in_step())), ElementsAre("/books/_settings +9998"));
  EXPECT_THAT(asked(closed(in_step("+9998"))), IsEmpty());
  EXPECT_THAT(asked(closed(at_rest("+9998"))), ElementsAre("/books/_settings quorum"));
  EXPECT_THAT(asked(in_step("+9998")), ElementsAre("/books/_settings +9999")) << "it was opened before its guard";
}

TEST(RecoveryGuard, IsAskedForAgainUntilThereIsAnAnswer) {
  Scene scene = at_rest("all");
  state::ElasticsearchRequest& request = *scene.cluster.add_requests();
  request.set_seq(77);
  request.set_purpose(std::string(reconcile::kTakeGuardAway));
  request.set_subject("books");
  request.set_intended_at_us(to_us(scene.now));
  const auto plan = scene.plan();
  EXPECT_THAT(asked(plan), IsEmpty());
  ASSERT_EQ(plan.repeats.size(), 1U);
  EXPECT_EQ(plan.repeats[0].seq(), 77U);
}

// ---- Red ----

TEST(RecoveryGuard, KeepsTheIndexRedWhileANodeIsAway) {
  Scene scene = red();
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999")) << "two stale copies would be enough for all";
  scene.observation.indices[0].initial_shards = "+9999";
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, ""));
  EXPECT_FALSE(scene.holds(rule::kNewestCopyIsMissing, ""));
  hold(scene, rule::kWaitsForNewestCopy, minutes{10} - seconds{1});
  EXPECT_THAT(asked(scene), IsEmpty());
  scene.cluster.mutable_holds(0)->set_since_at_us(to_us(scene.now - minutes{600}));
  EXPECT_THAT(asked(scene), IsEmpty());
  scene.node("data-0").mutable_task()->set_state(model::TASK_STATE_GONE_BY_OPERATOR);
  EXPECT_THAT(asked(scene), IsEmpty()) << "nobody has confirmed the loss";
  scene.observation.indices[0].initial_shards = "all";
  scene.node("data-0").set_declared_lost(true);
  test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - minutes{1});
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
}

TEST(RecoveryGuard, KeepsTheIndexRedForAMinuteOnceAllNodesAreThere) {
  Scene scene = red();
  scene.observation.nodes = {"data-0", "data-1", "data-2"};
  scene.node("data-0").mutable_task()->set_joined(true);
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_TRUE(scene.holds(rule::kNewestCopyIsMissing, ""));
  test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - seconds{59});
  EXPECT_THAT(asked(scene), IsEmpty());
  test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - minutes{1});
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
}

/// All nodes are members. The primary of "books" failed that long ago, and is now on `node` or unassigned.
Scene failed(const std::string& value, Duration ago, const std::string& node = {}) {
  Scene scene = red(value);
  scene.observation.nodes = {"data-0", "data-1", "data-2"};
  scene.node("data-0").mutable_task()->set_joined(true);
  reconcile::ShardCopy& primary = scene.observation.shards[0];
  primary.failed_at_us = to_us(scene.now - ago);
  primary.node = node;
  if (!node.empty()) primary.state = ShardState::kInitializing;
  return scene;
}

TEST(RecoveryGuard, StaysAsItIsWhileTheNewestCopyFails) {
  for (const char* node : {"", "data-0"}) {
    EXPECT_THAT(asked(failed("+9999", seconds{1}, node)), ElementsAre("/books/_settings all")) << node;
    EXPECT_THAT(asked(failed("quorum", seconds{1}, node)), IsEmpty()) << node;
    Scene scene = failed("all", seconds{1}, node);
    test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - minutes{600});
    EXPECT_THAT(asked(scene), IsEmpty()) << node;
    EXPECT_TRUE(scene.holds(rule::kNewestCopyFails, "")) << node;
    EXPECT_FALSE(scene.holds(rule::kNewestCopyIsMissing, "")) << node;
  }
  EXPECT_TRUE(failed("all", minutes{30}, "data-0").holds(rule::kNewestCopyFails, "")) << "one try may take long";
}

TEST(RecoveryGuard, AFailingCopyIsNamedWithoutAGuardTooUnlessItHasNoFiles) {
  Scene scene = failed("", seconds{1});
  EXPECT_TRUE(scene.holds(rule::kNewestCopyFails, ""));
  scene.observation.shards_without_files = {{"books", 0}};
  EXPECT_FALSE(scene.holds(rule::kNewestCopyFails, ""));
}

TEST(RecoveryGuard, StaysOnAFailingIndexWhenAnotherLosesIt) {
  Scene scene = failed("all", seconds{1});
  add_index(scene, "logs", {"", ""}, "all");
  for (auto& copy : scene.observation.shards) copy.state = ShardState::kUnassigned;
  test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - minutes{1});
  EXPECT_THAT(asked(scene), ElementsAre("/logs/_settings quorum"));
}

TEST(RecoveryGuard, IsTakenAwayWhenItKeepsAFailedCopyFromBeingRetried) {
  Scene scene = failed("all", minutes{2});
  EXPECT_TRUE(scene.holds(rule::kNewestCopyIsMissing, ""));
  test::start_timer(scene.cluster, event::Timer::NEWEST_COPY, "", scene.now - minutes{1});
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings quorum"));
}

TEST(RecoveryGuard, IsRaisedWhenANodeLeavesWhileTheNewestCopyFails) {
  Scene scene = red("all");
  scene.observation.shards[0].failed_at_us = to_us(scene.now - seconds{1});
  EXPECT_THAT(asked(scene), ElementsAre("/books/_settings +9999"));
}

TEST(RecoveryGuard, CountsOnWhileTheClusterCanNotBeSeen) {
  Scene scene = red();
  hold(scene, rule::kWaitsForNewestCopy, minutes{5});
  scene.observation.persistent_settings.reset();
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, ""));
  scene.observation.observed_at = scene.now - minutes{5};
  EXPECT_TRUE(scene.holds(rule::kWaitsForNewestCopy, ""));
}

TEST(RecoveryGuard, OfOthersKeepsTheirIndicesRed) {
  Scene scene = red("full");
  hold(scene, rule::kWaitsForNewestCopy, minutes{60});
  EXPECT_THAT(asked(scene), IsEmpty());
  EXPECT_FALSE(scene.holds(rule::kWaitsForNewestCopy, ""));
}

// ---- Whole stories ----

World three_nodes() {
  World world;
  world.create({World::group("data", 3)});
  EXPECT_TRUE(world.settle()) << world.show();
  world.index("logs", 4, 1);
  world.index("everywhere", 1, 2);
  return world;
}

/// "all", "stop" and "quorum" in the order of the log.
std::vector<std::string> story(const World& world) {
  std::vector<std::string> told;
  for (const event::Event& event : world.log) {
    if (event.has_task_kill_intended()) told.emplace_back("stop");
    const std::string& purpose = event.elasticsearch_request_intended().purpose();
    if (purpose == reconcile::kSetGuard) told.emplace_back("all");
    if (purpose == reconcile::kTakeGuardAway) told.emplace_back("quorum");
  }
  return told;
}

void expect_taken_away(const World& world) {
  EXPECT_THAT(world.violations, IsEmpty());
  for (const auto& [name, index] : world.indices)
    EXPECT_THAT(index.initial_shards, testing::Not(testing::AnyOf("all", "+9999"))) << name;
  EXPECT_EQ(world.cluster().requests_size(), 0);
}

TEST(RecoveryGuardStory, IsSetOnceForARollingRestartAndGoneBeforeItEnds) {
  World world = three_nodes();
  world.restart();
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  const auto told = story(world);
  EXPECT_EQ(std::ranges::count(told, "stop"), 3);
  EXPECT_EQ(std::ranges::count(told, "quorum"), 1);
  EXPECT_EQ(told.front(), "all");
  EXPECT_EQ(told.back(), "quorum");
  EXPECT_EQ(world.indices.at("logs").initial_shards, "quorum");
  const auto finished = std::ranges::find_if(world.log.rbegin(), world.log.rend(),
                                             [](const auto& event) { return event.has_operation_finished(); });
  const auto asked_last = std::ranges::find_if(world.log.rbegin(), world.log.rend(), [](const auto& event) {
    return event.elasticsearch_request_intended().purpose() == reconcile::kTakeGuardAway;
  });
  EXPECT_LT(asked_last->seq(), finished->seq());
  EXPECT_EQ(asked_last->operation_id(), "");
  expect_taken_away(world);
}

TEST(RecoveryGuardStory, IsSetBeforeNodesGrow) {
  World world = three_nodes();
  world.resize("data", 2048);
  ASSERT_TRUE(world.settle(400)) << world.show();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  const auto told = story(world);
  ASSERT_EQ(std::ranges::count(told, "stop"), 3);
  EXPECT_EQ(told.front(), "all");
  EXPECT_EQ(told.back(), "quorum");
  expect_taken_away(world);
}

TEST(RecoveryGuardStory, IsTakenAwayInAPause) {
  World world = three_nodes();
  world.restart();
  while (world.events_of(event::Event::kNodeRestartBegan).empty()) world.round();
  world.control(command::OperationVerb::kPause);
  for (int i = 0; i < 30; ++i) world.round();
  EXPECT_THAT(story(world), ElementsAre("all", "stop", "quorum"));
  expect_taken_away(world);
}

TEST(RecoveryGuardStory, IsTakenAwayWhenTheOperationIsGivenUp) {
  World world = three_nodes();
  world.flushes_are_lost = true;  // so that the preparation lasts
  world.restart();
  while (world.indices.at("logs").initial_shards != "+9999") world.round();
  world.give_up_operation();
  world.flushes_are_lost = false;
  ASSERT_TRUE(world.settle()) << world.show();
  expect_taken_away(world);
}

TEST(RecoveryGuardStory, StopsNoNodeUntilItIsConfirmed) {
  World world = three_nodes();
  world.index_settings_are_lost = true;
  world.restart();
  for (int i = 0; i < 50; ++i) world.round();
  EXPECT_EQ(world.events_of(event::Event::kTaskKillIntended).size(), 0U) << world.show();
  EXPECT_EQ(world.indices.at("logs").initial_shards, "");
  world.index_settings_are_lost = false;
  ASSERT_TRUE(world.settle(400)) << world.show();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  expect_taken_away(world);
}

TEST(RecoveryGuardStory, GuardsTheOthersWhereOneIsRefused) {
  World world = three_nodes();
  world.unchangeable = {"logs"};
  world.restart();
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  EXPECT_EQ(world.indices.at("logs").initial_shards, "");
  EXPECT_EQ(world.indices.at("everywhere").initial_shards, "quorum");
  EXPECT_THAT(world.violations, IsEmpty());
}

TEST(RecoveryGuardStory, IsNotTakenAwayForEverWhereThatIsRefused) {
  World world = three_nodes();
  world.restart();
  while (world.events_of(event::Event::kTaskKillIntended).size() < 3) world.round();
  world.unchangeable = {"logs"};
  for (int i = 0; i < 60; ++i) world.round();
  EXPECT_THAT(world.outcomes, ElementsAre("succeeded", "succeeded"));
  EXPECT_TRUE(world.has_hold(rule::kRecoveryGuardIsRefused));
  EXPECT_EQ(world.indices.at("logs").initial_shards, "+9999");
  world.unchangeable.clear();
  for (int i = 0; i < 10; ++i) world.round();
  EXPECT_EQ(world.indices.at("logs").initial_shards, "quorum");
}

}  // namespace
}  // namespace esaas::test
