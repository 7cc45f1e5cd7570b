// When nodes of 2.x are made to look again for copies that have moved away.

#include "reconcilers/before7/leftover_copies.h"

#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

class LeftoverCopies : public testing::Test {
 protected:
  LeftoverCopies() {
    scene_.observation.indices = {{.name = "logs", .shards = 1, .replicas = 0, .auto_expand_replicas = {}}};
    scene_.observation.health.set_relocating_shards(1);
  }

  /// One plan, whose timers are folded as the controller would. Returns whether it sends the reroute.
  bool reroutes() {
    const reconcile::Input input = scene_.input();
    reconcile::Draft draft(input);
    reconcile::reconcile_leftover_copies(reconcile::View(input), draft);
    const reconcile::Plan plan = draft.take();
    const auto event = plan.actions.empty() ? state::timer_changes(scene_.cluster, plan.timers)
                                            : std::optional(plan.actions.front().events.back());
    if (event) state::apply(scene_.cluster, event->timers_changed(), *event);
    return !plan.actions.empty();
  }

  bool reroutes_after_the_move() {
    EXPECT_FALSE(reroutes());
    scene_.observation.health.set_relocating_shards(0);
    return reroutes();
  }

  Scene scene_ = Scene::at_rest(3);
};

TEST_F(LeftoverCopies, AreLookedForOnceAfterAMove) {
  EXPECT_TRUE(reroutes_after_the_move());
  EXPECT_FALSE(reroutes());
}

TEST_F(LeftoverCopies, AreLookedForAfterTheLastChangeOfADrain) {
  scene_.observation.health.set_relocating_shards(0);
  scene_.node("data-2").set_removing(true);
  scene_.cluster.add_exclusions_applied("data-2");
  EXPECT_FALSE(reroutes());
  scene_.cluster.mutable_nodes()->RemoveLast();
  EXPECT_FALSE(reroutes()) << "the end of the exclusion would interrupt the check";
  scene_.cluster.clear_exclusions_applied();
  EXPECT_TRUE(reroutes());
}

TEST_F(LeftoverCopies, AreRememberedWhileTheClusterIsSilent) {
  EXPECT_FALSE(reroutes());
  scene_.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(reroutes_after_the_move());
  scene_.observation.health.set_status(model::HEALTH_STATUS_GREEN);
  EXPECT_TRUE(reroutes());
}

TEST_F(LeftoverCopies, DoNotMatterWithReplicas) {
  scene_.observation.indices.front().replicas = 1;
  EXPECT_FALSE(reroutes_after_the_move());
}

TEST_F(LeftoverCopies, DoNotMatterFromElasticsearch5On) {
  scene_.run_version("5.6.16");
  EXPECT_FALSE(reroutes_after_the_move());
}

}  // namespace
}  // namespace esaas::test
