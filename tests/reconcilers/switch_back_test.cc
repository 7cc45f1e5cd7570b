// A switch or a copy that another operation interrupts.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/reconcile.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

TEST(SwitchBack, EndsTheEarlierSwitchInsteadOfRepeatingIt) {
  for (const bool is_forced : {true, false}) {
    SideScene side;
    model::Request request;
    request.mutable_switch_over()->set_force(is_forced);
    side.start(request).add_steps()->set_name("switch");
    side.look();
    side.scene.cluster.mutable_following()->set_source("other");
    side.scene.cluster.mutable_following()->set_stage(model::COPY_STAGE_RESCUING);
    side.scene.cluster.mutable_following()->set_seq(1);
    state::FleetState fleet;
    fleet.clusters["other"].set_name("other");
    reconcile::Input input = side.input();
    input.fleet = &fleet;
    std::string outcome;
    for (const auto& action : reconcile::reconcile(input).actions) {
      for (const event::Event& event : action.events) {
        EXPECT_FALSE(event.has_following_changed());
        outcome += event.operation_finished().detail();
      }
    }
    EXPECT_THAT(outcome, testing::HasSubstr("other has taken over again"));
  }
}

TEST(CopyOfASuspendedFollower, SaysThatItWaitsForTheResume) {
  SideScene side;
  model::Request request;
  request.mutable_copy()->set_standby(true);
  side.start(request);
  side.scene.cluster.set_phase(state::CLUSTER_PHASE_SUSPENDED);
  side.scene.cluster.mutable_following()->set_source("other");
  side.scene.cluster.mutable_following()->set_stage(model::COPY_STAGE_FOLLOWING);
  side.scene.cluster.mutable_following()->set_seq(1);
  state::FleetState fleet;
  fleet.clusters["other"].set_name("other");
  reconcile::Input input = side.input();
  input.fleet = &fleet;
  EXPECT_THAT(reconcile::reconcile(input).holds,
              testing::Contains(testing::Field(&reconcile::Hold::rule, rule::kSideOperationWaitsForResume)));
}

}  // namespace
}  // namespace esaas::test
