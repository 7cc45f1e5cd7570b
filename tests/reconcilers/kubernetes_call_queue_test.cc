#include <gtest/gtest.h>

#include "reconcilers/kubernetes/client/call_queue.h"

namespace esaas::kubernetes {
namespace {

Call pod_in(const std::string& space, int number) {
  return {.target = "/api/v1/namespaces/" + space + "/pods/" + std::to_string(number)};
}

TEST(KubernetesCallQueue, ABusyTenantNeitherFillsItNorGoesFirst) {
  CallQueue queue(100);
  int accepted = 0;
  while (queue.push(pod_in("busy", accepted), {})) ++accepted;
  EXPECT_EQ(accepted, 50);
  ASSERT_TRUE(queue.push(pod_in("quiet", 0), {}));
  ASSERT_TRUE(queue.push({.target = "/api/v1/persistentvolumes/one"}, {}));

  EXPECT_EQ(queue.pop().call.target, pod_in("busy", 0).target);
  EXPECT_EQ(queue.pop().call.target, pod_in("quiet", 0).target);
  EXPECT_EQ(queue.pop().call.target, "/api/v1/persistentvolumes/one");
  for (int number = 1; number < accepted; ++number) EXPECT_EQ(queue.pop().call.target, pod_in("busy", number).target);
  EXPECT_TRUE(queue.empty());
  EXPECT_TRUE(queue.push(pod_in("busy", 0), {}));
}

}  // namespace
}  // namespace esaas::kubernetes
