// A definition that would leave shards without a node is refused when it is made.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/commands/groups.h"
#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

/// A warm node has the only shard of an index that requires its tier.
class ScaleInTest : public ControllerFixture {
 protected:
  ScaleInTest() {
    subscribe();
    EXPECT_TRUE(submit(command::CreateTenant{"shop"}));
    Submission tiered = create("search");
    auto& spec = *std::get<command::SubmitOperation>(tiered.command).request.mutable_create()->mutable_spec();
    resources_ = spec.node_groups(0).resources();
    *spec.add_node_groups() = add("warm", model::NODE_ROLE_WARM).request.scale().add();
    EXPECT_TRUE(submit(std::move(tiered)).has_value());
    settle();
    reconcile::Observation seen;
    seen.observed_at = now_;
    seen.health.set_status(model::HEALTH_STATUS_GREEN);
    seen.master = "data-0";
    seen.nodes = {"data-0", "warm-0"};
    reconcile::IndexInfo& index = seen.indices.emplace_back();
    index.name = "logs";
    index.shards = 1;
    index.filters = {"require.tier=warm"};
    seen.shards.push_back({"logs", 0, true, reconcile::ShardState::kStarted, "warm-0", ""});
    controller_->polls().answered("search", seen, now_);
  }

  static command::SubmitOperation step(model::ScaleNodeGroup scale) {
    command::SubmitOperation operation;
    operation.cluster = "search";
    *operation.request.mutable_scale() = std::move(scale);
    return operation;
  }
  command::SubmitOperation add(const std::string& name, model::NodeRole role) {
    model::NodeGroup group;
    group.set_name(name);
    group.add_roles(role);
    *group.mutable_resources() = resources_;
    return step(command::addition_of(group, 1));
  }

  model::Resources resources_;
  const command::SubmitOperation removal_ = step(command::removal_of("warm", "search"));
};

TEST_F(ScaleInTest, NoStepIsAcceptedIfOneStrandsAShard) {
  const auto answer = submit(command::DefineCluster{"search", {add("front", model::NODE_ROLE_COORDINATING), removal_}});
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().rule, "room_for_shards");
  EXPECT_EQ(answer.error().field, "steps[1].count");
  EXPECT_EQ(controller_->state().find_cluster("search")->queued_operations_size(), 0);
}

TEST_F(ScaleInTest, ARefusalSaysThatItsFactsMayBeOutdated) {
  now_ += std::chrono::milliseconds{300};
  const auto answer = submit(removal_);
  ASSERT_FALSE(answer);
  EXPECT_THAT(answer.error().detail, testing::HasSubstr("As of 1 s ago"));
}

TEST_F(ScaleInTest, AGroupOfAnEarlierStepMayTakeIt) {
  EXPECT_TRUE(submit(command::DefineCluster{"search", {add("tepid", model::NODE_ROLE_WARM), removal_}}));
}

TEST_F(ScaleInTest, AGroupOfAQueuedOperationMayTakeIt) {
  EXPECT_FALSE(submit(removal_));
  EXPECT_TRUE(submit(add("tepid", model::NODE_ROLE_WARM)));
  EXPECT_TRUE(submit(removal_));
}

}  // namespace
}  // namespace esaas::loop
