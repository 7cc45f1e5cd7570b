// What Mesos refused is told from one try to the end of the next one.

#include <gtest/gtest.h>

#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/plan/mesos_answer.h"
#include "tests/reconcilers/scene.h"

namespace esaas {
namespace {

using namespace std::chrono_literals;

/// The sentence by which the rule holds the node; empty: it does not.
std::string told(const test::Scene& scene, std::string_view rule, std::string_view node) {
  for (const reconcile::Hold& hold : scene.plan().holds) {
    if (hold.rule == rule && hold.node == node) return hold.why;
  }
  return {};
}

TEST(MesosRefusals, AreToldUntilThePlaceIsGivenBack) {
  test::Scene scene = test::Scene::at_rest(1);
  scene.cluster.set_phase(state::CLUSTER_PHASE_DELETING);
  state::Node& node = scene.node("data-0");
  node.mutable_task()->set_state(model::TASK_STATE_KILLED);
  node.set_release_failures(2);
  node.set_release_refusal("not authorized");
  const auto is_told = [&] {
    return told(scene, rule::kWaitsForMesosAnswer, "data-0").find("not authorized") != std::string::npos;
  };

  node.set_release_not_before_at_us(to_us(scene.now + 5s));
  EXPECT_FALSE(scene.plans(action::kReleasePlace));
  EXPECT_TRUE(is_told()) << "it pauses";

  node.set_release_not_before_at_us(to_us(scene.now - 2s));
  EXPECT_TRUE(is_told()) << "it is asked again";
  scene.offers.clear();
  EXPECT_TRUE(is_told()) << "it waits for its agent's offer";
  node.set_place_status(state::PLACE_STATUS_RELEASING);
  EXPECT_TRUE(is_told()) << "it waits for the answer";

  scene.now += 2min;
  EXPECT_FALSE(is_told()) << "what keeps it waiting now is that nobody answers";
  EXPECT_NE(told(scene, rule::kWaitsForMesosAnswer, "data-0").find("agent lost"), std::string::npos);
}

TEST(MesosRefusals, AreToldUntilThereIsAPlace) {
  test::Scene scene = test::Scene::at_rest(3);
  state::Node& node = scene.node("data-2");
  const model::Place place = node.place();
  node.clear_place();
  node.clear_task();
  node.set_place_status(state::PLACE_STATUS_NONE);
  node.set_failures(2);
  node.set_place_refusal("not authorized");
  const auto is_told = [&] {
    return told(scene, rule::kWaitsAfterFailure, "data-2").find("not authorized") != std::string::npos;
  };

  node.set_not_before_at_us(to_us(scene.now + 5s));
  EXPECT_TRUE(is_told()) << "it pauses";
  node.set_not_before_at_us(to_us(scene.now - 2s));
  EXPECT_TRUE(is_told()) << "it looks for another place";
  *node.mutable_place() = place;
  node.set_place_status(state::PLACE_STATUS_INTENDED);
  EXPECT_TRUE(is_told()) << "it waits for the answer";

  node.set_place_status(state::PLACE_STATUS_RESERVED);
  node.clear_place_refusal();
  EXPECT_FALSE(is_told());
}

}  // namespace
}  // namespace esaas
