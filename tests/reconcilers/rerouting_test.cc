// When the engine is asked to try failed copies of shards again.

#include "reconcilers/nodes/rerouting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/evolve_cluster.h"
#include "core/state/evolve_elasticsearch.h"
#include "reconcilers/loop/attribution.h"
#include "tests/reconcilers/scene.h"
#include "tests/reconcilers/timers.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using testing::ElementsAre;
using testing::IsEmpty;

/// data-0 has a shard, and the rule has just begun to hold.
Scene held_by(const std::string& rule, const std::string& node) {
  Scene scene = Scene::at_rest(2);
  scene.observation.shards.push_back(
      {.index = "logs", .primary = true, .state = ShardState::kStarted, .node = "data-0", .relocating_to = {}});
  state::Hold& hold = *scene.cluster.add_holds();
  hold.set_rule(rule);
  hold.set_node(node);
  test::start_timer(scene.cluster, event::Timer::SHARD_COPIES, "", scene.now);
  return scene;
}

/// The minutes at which a request is made. Each is accepted.
std::vector<int> tries_in(Scene& scene, int minutes) {
  std::vector<int> tries;
  for (int minute = 0; minute <= minutes; ++minute, scene.now += std::chrono::minutes{1}) {
    scene.observation.observed_at = scene.now;
    const reconcile::Input input = scene.input();
    reconcile::Draft draft(input);
    reconcile::reconcile_rerouting(reconcile::View(input), draft);
    reconcile::Plan plan = draft.take();
    if (!plan.actions.empty() || !plan.repeats.empty()) tries.push_back(minute);
    if (plan.actions.empty()) continue;
    EXPECT_EQ(tries.size(), 1U) << "only the first is an event";
    event::Event& intent = plan.actions.front().events.front();
    EXPECT_THAT(intent.elasticsearch_request_intended().path(), testing::StartsWith("/_cluster/reroute?retry_failed"));
    EXPECT_TRUE(loop::is_of_a_policy(intent));  // or it is given to the operation, and not found again
    intent.set_time_at_us(to_us(scene.now));
    state::apply(scene.cluster, intent.elasticsearch_request_intended(), intent);
    event::ElasticsearchRequestAnswered answer;
    answer.set_request_seq(intent.seq());
    answer.set_accepted(true);
    state::apply(scene.cluster, answer, intent);
  }
  return tries;
}

TEST(Rerouting, ADrainThatStandsStillIsTriedAgainAtDoublingIntervalsOfUpToAnHour) {
  Scene scene = held_by(rule::kDrainWaitsForShards, "data-0");
  EXPECT_THAT(tries_in(scene, 200), ElementsAre(1, 2, 3, 5, 9, 17, 33, 65, 125, 185));
  ASSERT_EQ(scene.cluster.requests_size(), 1);

  event::HoldEnded ended;
  ended.set_rule(rule::kDrainWaitsForShards);
  ended.set_node("data-0");
  state::apply(scene.cluster, ended, {});
  EXPECT_EQ(scene.cluster.requests_size(), 0);
}

TEST(Rerouting, NothingIsAskedWhileAShardMovesOrForAnEmptyNode) {
  Scene moving = held_by(rule::kDrainWaitsForShards, "data-0");
  moving.observation.shards.back().state = ShardState::kRelocating;
  moving.observation.shards.back().relocating_to = "data-1";
  EXPECT_THAT(tries_in(moving, 5), IsEmpty());
  Scene empty = held_by(rule::kDrainWaitsForShards, "data-1");
  EXPECT_THAT(tries_in(empty, 5), IsEmpty());
}

TEST(Rerouting, UnassignedShardsAreTriedAgainOnlyWhileSomethingWaitsForThem) {
  for (const std::string rule : {rule::kClusterIsNotRed, rule::kShardsAreAssignedAgain, rule::kWaitsForHealth}) {
    Scene scene = held_by(rule, "");
    scene.observation.health.set_unassigned_shards(1);
    EXPECT_THAT(tries_in(scene, 2), ElementsAre(1, 2)) << rule;
  }
  Scene scene = held_by("policy_replicas_min", "");
  scene.observation.health.set_unassigned_shards(1);
  EXPECT_THAT(tries_in(scene, 5), IsEmpty());
}

}  // namespace
}  // namespace esaas::test
