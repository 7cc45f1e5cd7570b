#include <gtest/gtest.h>

#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

bool is_told(std::uint32_t nodes, std::uint32_t replicas, const std::string& version = "2.3.3") {
  Scene scene = Scene::at_rest(nodes);
  scene.cluster.mutable_spec()->set_version(version);
  scene.observation.health.set_unassigned_shards(1);
  scene.observation.indices = {{.name = "logs", .shards = 1, .replicas = replicas, .auto_expand_replicas = {}}};
  return scene.holds(rule::kWritesLackCopies, "");
}

TEST(WriteQuorum, AnIndexThatCanNeverTakeAWriteIsNamed) {
  EXPECT_TRUE(is_told(1, 2));
  EXPECT_TRUE(is_told(2, 3));
  EXPECT_FALSE(is_told(1, 1)) << "of two copies one is enough";
  EXPECT_FALSE(is_told(2, 2));
  EXPECT_FALSE(is_told(3, 4));
  EXPECT_FALSE(is_told(1, 2, "5.6.16"));
}

TEST(WriteQuorum, AllIndicesAreNamedAndStaySoWhileTheClusterIsSilent) {
  Scene scene = Scene::at_rest(1);
  scene.cluster.mutable_spec()->set_version("2.3.3");
  scene.observation.health.set_unassigned_shards(4);
  for (const char* name : {"a", "b"})
    scene.observation.indices.push_back({.name = name, .shards = 1, .replicas = 2, .auto_expand_replicas = {}});
  const auto holds = scene.plan().holds;
  ASSERT_EQ(holds.size(), 1U);
  EXPECT_TRUE(holds[0].why.starts_with("Writes to a, b fail") && holds[0].why.ends_with(" 1 a b")) << holds[0].why;
  scene.observation.health.set_status(model::HEALTH_STATUS_UNKNOWN);
  EXPECT_FALSE(scene.holds(rule::kWritesLackCopies, ""));
  scene.cluster.add_holds()->set_rule(rule::kWritesLackCopies);
  EXPECT_TRUE(scene.holds(rule::kWritesLackCopies, ""));
}

}  // namespace
}  // namespace esaas::test
