// A node of a secured OpenSearch that has joined, and has not loaded its users yet.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

#include "reconcilers/plan/requests/questions.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

/// Of three nodes that have run for an hour, but for data-1.
std::vector<std::string> asked_about_logins(const std::string& version, bool secure, Duration since_start) {
  Scene scene = Scene::at_rest(3);
  scene.now += std::chrono::hours{1};
  scene.cluster.mutable_spec()->set_version(version);
  for (state::Node& node : *scene.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_secure(secure);
  scene.node("data-1").mutable_task()->set_state_since_at_us(to_us(scene.now - since_start));
  const reconcile::Questions questions = reconcile::questions_for(scene.cluster, {}, scene.now);
  std::vector<std::string> names;
  for (const reconcile::NodeAddress& node : questions.logins) {
    EXPECT_EQ(node.port, scene.node(node.name).place().http_port());
    names.push_back(node.name);
  }
  return names;
}

TEST(Logins, AreAskedOfASecuredOpenSearchNodeInItsFirstFiveMinutes) {
  EXPECT_THAT(asked_about_logins("opensearch-2.19.1", true, std::chrono::seconds{299}), ElementsAre("data-1"));
  EXPECT_THAT(asked_about_logins("opensearch-2.19.1", true, std::chrono::seconds{300}), IsEmpty());
  EXPECT_THAT(asked_about_logins("opensearch-2.19.1", false, {}), IsEmpty());
  EXPECT_THAT(asked_about_logins("8.19.0", true, {}), IsEmpty());
}

TEST(Logins, AreAskedOfTheNodeThatAnOperationStartedLastHoweverLongItTakes) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.mutable_spec()->set_version("opensearch-2.19.1");
  for (state::Node& node : *scene.cluster.mutable_nodes()) node.mutable_task()->mutable_inputs()->set_secure(true);
  scene.cluster.set_active_operation("op-9");
  scene.operation.set_id("op-9");
  scene.operation.set_started_at_us(to_us(scene.now) + 1);
  const std::vector<const state::Operation*> operations{&scene.operation};
  const Time later = scene.now + std::chrono::hours{10};
  EXPECT_THAT(reconcile::questions_for(scene.cluster, operations, later).logins, IsEmpty());
  scene.node("data-1").mutable_task()->set_launched_at_us(to_us(scene.now) + 2);
  EXPECT_THAT(reconcile::questions_for(scene.cluster, operations, later).logins,
              ElementsAre(testing::Field(&reconcile::NodeAddress::name, "data-1")));
}

TEST(Logins, AreAwaitedByOperationsThatStartNodes) {
  std::vector<model::Request> requests(4);
  requests[0].mutable_create();
  requests[1].mutable_undelete();
  requests[2].mutable_resume();
  requests[3].mutable_restart();
  for (const model::Request& request : requests) {
    SCOPED_TRACE(request.ShortDebugString());
    Scene scene = Scene::at_rest(3);
    scene.operation.set_id("op-9");
    *scene.operation.mutable_request() = request;
    EXPECT_TRUE(scene.plans(action::kFinishOperation));

    scene.observation.without_logins = {"data-1"};
    EXPECT_FALSE(scene.plans(action::kFinishOperation));
    const reconcile::Plan plan = scene.plan();
    EXPECT_THAT(plan.holds,
                Contains(testing::Field(&reconcile::Hold::why, testing::EndsWith("has loaded its users."))));
  }
}

}  // namespace
}  // namespace esaas::test
