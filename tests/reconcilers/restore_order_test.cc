// A restore that was asked for together with its cluster and its repository waits for both.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/operations/side_operation.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

model::Request restore_from_shared() {
  model::Request request;
  request.mutable_restore_snapshot()->set_repository("shared");
  request.mutable_restore_snapshot()->set_snapshot("s1");
  return request;
}

bool restores(const SideScene& side) {
  return std::ranges::any_of(side.lines(), [](const std::string& line) { return line.contains("_restore"); });
}

TEST(RestoreOrder, WaitsUntilAllNodesOfANewClusterHaveJoined) {
  SideScene side;
  side.scene.cluster.set_bootstrapped(false);
  side.scene.cluster.set_active_operation("op-0");
  side.start(restore_from_shared());
  side.reconcile();
  EXPECT_THAT(side.why(reconcile::kSideOperationWaitsForAnother), ::testing::HasSubstr("all nodes"));
  EXPECT_FALSE(restores(side));
  side.scene.cluster.set_bootstrapped(true);
  side.scene.cluster.clear_active_operation();
  side.look();
  side.reconcile();
  EXPECT_TRUE(restores(side));
}

TEST(RestoreOrder, WaitsOnlyForARegistrationThatWasAskedForEarlier) {
  for (const bool is_earlier : {true, false}) {
    SideScene side;
    model::Request registration;
    registration.mutable_register_repository()->set_repository("shared");
    state::Operation& paused = side.start(registration);
    paused.set_paused(true);
    paused.set_requested_seq(is_earlier ? 5 : 15);
    side.start(restore_from_shared()).set_requested_seq(10);
    side.reconcile();
    EXPECT_EQ(side.holds(reconcile::kSideOperationWaitsForAnother), is_earlier);
    EXPECT_EQ(restores(side), !is_earlier);
  }
}

}  // namespace
}  // namespace esaas::test
