// Users of a secured cluster: the log lists what the engine has accepted.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/plan/steps/side_operation.h"
#include "tests/reconcilers/side_scene.h"

namespace esaas::test {
namespace {

using std::chrono::seconds;

class UserOperationTest : public testing::Test {
 protected:
  UserOperationTest() {
    model::Request request;
    request.mutable_set_user()->set_name("app");
    request.mutable_set_user()->set_role(model::USER_ROLE_READER);
    run_nodes(true);
    side_.start(request);
    side_.look();
    side_.reconcile();
  }

  [[nodiscard]] bool is_listed() const { return side_.scene.cluster.users().items_size() == 1; }

  void run_nodes(bool secure) {
    side_.scene.cluster.mutable_spec()->set_security(secure);
    for (auto& node : *side_.scene.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_secure(secure);
  }

  SideScene side_{3, "8.19.0"};
};

TEST_F(UserOperationTest, EndsWithAQuickAnswerEvenIfTheClusterFallsSilent) {
  side_.answer(true);
  side_.scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  side_.reconcile();
  EXPECT_TRUE(is_listed());
  EXPECT_EQ(side_.outcome(), "succeeded: User app is set.");
}

TEST_F(UserOperationTest, EndsOnlyWhenTheRequestOfAnEarlierControllerCannotArriveAnyMore) {
  side_.wait(seconds{1});
  side_.scene.started_at = side_.scene.now;
  side_.answer(true);
  side_.reconcile();
  EXPECT_TRUE(is_listed());
  side_.wait(seconds{19});
  side_.reconcile();
  EXPECT_EQ(side_.outcome(), "");
  side_.wait(seconds{1});
  side_.reconcile();
  EXPECT_EQ(side_.outcome(), "succeeded: User app is set.");
}

TEST_F(UserOperationTest, WithoutAnAnswerWaitsUntilSecurityIsOnAgain) {
  run_nodes(false);
  side_.wait(seconds{30});
  side_.look();
  side_.reconcile();
  EXPECT_TRUE(side_.holds(rule::kSideOperationWaitsForSecurity));
  EXPECT_EQ(side_.outcome(), "");
  run_nodes(true);
  side_.answer(true);
  side_.reconcile();
  EXPECT_TRUE(is_listed());
}

TEST_F(UserOperationTest, FailsIfSecurityIsOffBeforeAnythingWasSent) {
  side_.scene.cluster.clear_requests();
  run_nodes(false);
  side_.reconcile();
  EXPECT_EQ(side_.outcome(), "failed: Security was turned off.");
}

}  // namespace
}  // namespace esaas::test
