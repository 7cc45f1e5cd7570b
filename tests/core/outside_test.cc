#include "core/commands/outside.h"

#include <gtest/gtest.h>

#include "core/events/event.pb.h"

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

}  // namespace
}  // namespace esaas::command
