// A kill that did not arrive is sent again, and nothing waits for ever because of it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/requests/questions.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

void lose_kill(Scene& scene, int node, Duration ago) {
  state::Task& task = *scene.cluster.mutable_nodes(node)->mutable_task();
  task.set_kill_intended(true);
  task.set_kill_intended_at_us(to_us(scene.now - ago));
}

Scene with_primary_on_first_node() {
  Scene scene = Scene::at_rest(2);
  scene.observation.indices.push_back({.name = "books", .shards = 1, .replicas = 1, .auto_expand_replicas = {}});
  scene.observation.shards.push_back({"books", 0, true, reconcile::ShardState::kStarted, "data-0", ""});
  scene.observation.shards.push_back({"books", 0, false, reconcile::ShardState::kUnassigned, "", ""});
  return scene;
}

TEST(LostKill, OfAReleasedClusterWaitsForNoDrain) {
  Scene scene = with_primary_on_first_node();
  scene.cluster.mutable_following()->set_source("other");
  scene.cluster.mutable_following()->set_stage(model::COPY_STAGE_RELEASED);
  for (const int node : {0, 1}) {
    scene.cluster.mutable_nodes(node)->set_removing(true);
    lose_kill(scene, node, std::chrono::minutes{1});
  }
  EXPECT_EQ(std::ranges::count_if(scene.plan().repeats, &event::Event::has_task_kill_intended), 2);
}

TEST(LostKill, ThatWaitsForAReplicaDoesNotKeepTheSecondMasterEmpty) {
  const auto raises_quorum = [](Duration ago) {
    Scene scene = with_primary_on_first_node();
    scene.cluster.set_minimum_master_nodes_intended(1);
    scene.cluster.set_minimum_master_nodes_applied(1);
    scene.observation.minimum_master_nodes = 1;
    lose_kill(scene, 0, ago);
    return std::ranges::count(scene.plan().actions, action::kSetMinimumMasterNodes, &reconcile::Action::name) == 1;
  };
  EXPECT_FALSE(raises_quorum(std::chrono::seconds{1}));
  EXPECT_TRUE(raises_quorum(std::chrono::minutes{1}));
}

TEST(LostKill, KeepsTheQuestionsOfItsRulesAsked) {
  Scene scene = with_primary_on_first_node();
  const std::vector<std::string> repositories{"backups"};
  const auto asks = [&] {
    return reconcile::asks_for_running_snapshots(reconcile::questions_for(scene.cluster, {}, scene.now, repositories),
                                                 "backups");
  };
  EXPECT_FALSE(asks());
  lose_kill(scene, 0, std::chrono::minutes{1});
  EXPECT_TRUE(asks());
}

}  // namespace
}  // namespace esaas::test
