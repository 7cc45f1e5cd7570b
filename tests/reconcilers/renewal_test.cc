// When a secured cluster is restarted for its certificates.

#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

Scene secured_scene() {
  Scene scene = Scene::at_rest(3);
  scene.cluster.mutable_spec()->set_security(true);
  for (state::Node& node : *scene.cluster.mutable_nodes()) {
    node.mutable_task()->mutable_inputs()->set_secure(true);
    node.mutable_task()->mutable_inputs()->set_renew_at_us(to_us(scene.now + std::chrono::days{100}));
  }
  return scene;
}

TEST(Renewal, ALongerLifetimeDoesNotPostponeIt) {
  Scene scene = secured_scene();
  EXPECT_FALSE(scene.plans(action::kRenewCertificates));
  EXPECT_TRUE(scene.plan().next_check);
  scene.now += std::chrono::days{100};
  EXPECT_TRUE(scene.plans(action::kRenewCertificates));
}

TEST(Renewal, WaitsForTheEndOfAFreezeUnlessTheCertificateIsAboutToExpire) {
  Scene scene = secured_scene();
  scene.cluster.mutable_calendar()->add_freezes()->set_expires_at_us(to_us(scene.now + std::chrono::days{365}));
  const state::FleetState fleet;
  const auto renews_after = [&](int days) {
    reconcile::Input input = scene.input();
    input.fleet = &fleet;
    input.now += std::chrono::days{days};
    return std::ranges::count(reconcile::reconcile(input).actions, action::kRenewCertificates,
                              &reconcile::Action::name) == 1;
  };
  EXPECT_FALSE(renews_after(100));
  EXPECT_TRUE(renews_after(137)) << "it expires after 150 days";
}

TEST(Renewal, ASuspendDoesNotWaitForNodesWhoseCertificatesHaveExpired) {
  Scene scene = secured_scene();
  scene.cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(scene.plans(action::kSuspendCluster));
  scene.now += std::chrono::days{200};
  EXPECT_TRUE(scene.plans(action::kSuspendCluster));
}

TEST(Renewal, AnAdoptedTaskIsTakenForSecuredAndRenewedEarly) {
  Scene scene = secured_scene();
  scene.node("data-1").mutable_task()->clear_inputs();
  EXPECT_TRUE(scene.plan().actions.empty());
  scene.now += std::chrono::days{61};
  EXPECT_TRUE(scene.plans(action::kRenewCertificates));
}

}  // namespace
}  // namespace esaas::test
