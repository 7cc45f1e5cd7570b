#include "core/commands/outside.h"

#include <gtest/gtest.h>

#include "core/events/event.pb.h"
#include "core/model/platforms.h"

namespace esaas::command {
namespace {

TEST(OldNode, AMemberCountsAsDisabledOnlyIfItWasToStopAndTheClusterIsSilent) {
  for (const bool was_to_stop : {false, true}) {
    for (const auto health : {model::HEALTH_STATUS_GREEN, model::HEALTH_STATUS_UNKNOWN}) {
      state::Cluster cluster;
      cluster.mutable_health()->set_status(health);
      state::Node& node = *cluster.add_nodes();
      node.mutable_task()->set_joined(true);
      node.mutable_task()->set_kill_intended(was_to_stop);
      EXPECT_EQ(declare_disabled(cluster, node, "").has_value(), was_to_stop && health == model::HEALTH_STATUS_UNKNOWN);
      node.mutable_task()->set_joined(false);
      EXPECT_TRUE(declare_disabled(cluster, node, ""));
    }
  }
}

TEST(AdoptedCluster, CannotBeDeletedOnceItsMoveHasBegun) {
  state::Cluster cluster;
  cluster.mutable_outside();
  cluster.add_nodes()->mutable_place()->set_agent_id(model::agent_id_on(model::kOutside, "old-host"));
  model::Request request;
  request.mutable_delete_();
  const auto moving = check_outside(cluster, request);
  ASSERT_FALSE(moving);
  EXPECT_TRUE(moving.error().detail.contains("is being taken over")) << moving.error().detail;
  cluster.mutable_spec()->set_outside(true);
  EXPECT_TRUE(check_outside(cluster, request));
}

TEST(AdoptedCluster, RestoresAVolumeUnlessItIsOnlyWatched) {
  state::Cluster cluster;
  cluster.mutable_outside();
  cluster.add_nodes()->mutable_place()->set_agent_id(model::agent_id_on(model::kOutside, "old-host"));
  model::Request request;
  request.mutable_restore_kept();
  EXPECT_TRUE(check_outside(cluster, request));
  cluster.mutable_spec()->set_outside(true);
  const auto watched = check_outside(cluster, request);
  ASSERT_FALSE(watched);
  EXPECT_TRUE(watched.error().detail.contains("moved first")) << watched.error().detail;
  cluster.mutable_spec()->add_node_groups()->set_name("data");
  cluster.add_nodes()->set_group("data");
  EXPECT_TRUE(check_outside(cluster, request)) << "on the way back";
}

}  // namespace
}  // namespace esaas::command
