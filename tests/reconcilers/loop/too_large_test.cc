// A new cluster that fits on no agent can be corrected.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/loop/controller_fixture.h"
#include "tests/reconcilers/world.h"

namespace esaas::loop {
namespace {

class TooLargeTest : public ControllerFixture {
 protected:
  /// The node wants 8 GiB of memory, and has seen an offer of 4 GiB.
  TooLargeTest() {
    subscribe();
    EXPECT_TRUE(submit(command::CreateTenant{"shop"}));
    Submission large = create("search");
    auto& spec = *std::get<command::SubmitOperation>(large.command).request.mutable_create()->mutable_spec();
    spec.mutable_node_groups(0)->mutable_resources()->set_mem_mib(8192);
    EXPECT_TRUE(submit(std::move(large)).has_value());
    offer("o1");
    now_ += std::chrono::seconds{6};
    settle();
  }

  void resize(std::uint32_t mem_mib) {
    command::SubmitOperation operation;
    operation.cluster = "search";
    operation.request.mutable_resize()->set_group("data");
    operation.request.mutable_resize()->mutable_resources()->set_mem_mib(mem_mib);
    const auto answer = submit(command::Command{operation});
    ASSERT_TRUE(answer.has_value()) << answer.error().detail;
  }

  [[nodiscard]] const state::Cluster& cluster() const { return *controller_->state().find_cluster("search"); }
  [[nodiscard]] const model::Request& active() const {
    return controller_->state().find_operation(cluster().active_operation())->request();
  }
};

TEST_F(TooLargeTest, ASmallerSizeStartsAtOnceAndTheNodeIsPlacedWithIt) {
  ASSERT_FALSE(search_node().has_place());
  resize(1024);
  EXPECT_TRUE(active().has_resize());
  const auto finished = logged(event::Event::kOperationFinished);
  ASSERT_EQ(finished.size(), 1U);
  EXPECT_THAT(finished[0].operation_finished().detail(), testing::HasSubstr("because data-0 fits on no agent"));
  offer("o2");
  ASSERT_EQ(cluster().nodes_size(), 1) << "no replacement waits for the node that never was";
  EXPECT_EQ(search_node().place().resources().mem_mib(), 1024U);
  EXPECT_EQ(logged(event::Event::kTaskLaunchIntended).size(), 1U);
}

TEST_F(TooLargeTest, ALargerSizeIsNoCorrectionAndQueues) {
  resize(16384);
  EXPECT_TRUE(active().has_create());
  EXPECT_EQ(cluster().queued_operations_size(), 1);
}

TEST(TooLargeInPart, MastersOfWhichOneFitsNowhereFormTheClusterAtTheSmallerSize) {
  test::World world(3);
  world.agents[2].free.mem_mib = 2048;
  model::NodeGroup group = test::World::group("data", 3);
  group.mutable_resources()->set_mem_mib(4096);
  world.create({group});
  ASSERT_FALSE(world.settle(10));
  world.give_up_operation();  // the world starts nothing in the place of an active operation
  world.resize("data", 1024);
  ASSERT_TRUE(world.settle()) << world.show();
  EXPECT_EQ(world.joined().size(), 3U);
  for (const state::Node& node : world.cluster().nodes())
    EXPECT_EQ(node.place().resources().mem_mib(), 1024U) << node.name();
  EXPECT_THAT(world.violations, testing::IsEmpty());
}

}  // namespace
}  // namespace esaas::loop
