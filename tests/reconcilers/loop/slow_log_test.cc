// What waited for the log is done only if its grounds still hold.
#include <gtest/gtest.h>

#include <chrono>

#include "tests/reconcilers/loop/controller_fixture.h"

namespace esaas::loop {
namespace {

class SlowLogTest : public ControllerFixture {
 protected:
  /// A second node of "search" is empty and leaves. Its kill is decided, and not durable yet.
  void SetUp() override {
    place_search();
    report(mesos::wire::TASK_RUNNING);
    answer({search_node().name()});
    settle();
    state::FleetState state = controller_->state();
    add_a_drained_node(state.clusters.at("search"));
    begin(std::move(state));
    subscribe();
    answer({search_node().name(), "old-0"});
    controller_->turn(now_);
    ASSERT_TRUE(controller_->state().find_cluster("search")->nodes(1).task().kill_intended());
    ASSERT_TRUE(ports_.calls_of(Call::KILL).empty());
  }

  static void add_a_drained_node(state::Cluster& cluster) {
    auto& group = *cluster.mutable_spec()->add_node_groups();
    group.set_name("old");
    group.add_roles(model::NODE_ROLE_DATA);
    state::Node node = cluster.nodes(0);
    node.set_name("old-0");
    node.set_group("old");
    node.set_removing(true);
    node.set_drain(state::DRAIN_STATUS_FINISHED);
    node.mutable_task()->set_task_id("search.old-0.task-1");
    *cluster.add_nodes() = std::move(node);
    cluster.add_exclusions_intended("old-0");
    cluster.add_exclusions_applied("old-0");
  }

  void answer(std::vector<std::string> nodes) {
    now_ += std::chrono::seconds{1};
    reconcile::Observation observation;
    observation.observed_at = now_;
    observation.health.set_status(model::HEALTH_STATUS_GREEN);
    observation.master = nodes.front();
    observation.excluded_nodes.emplace(nodes.begin() + 1, nodes.end());
    observation.nodes = std::move(nodes);
    controller_->polls().answered("search", std::move(observation), now_);
  }
};

TEST_F(SlowLogTest, AKillIsSentWhenItIsDurable) {
  settle();
  EXPECT_EQ(ports_.calls_of(Call::KILL).size(), 1U);
}

TEST_F(SlowLogTest, AKillIsNotSentWhenAnotherMemberWasLostMeanwhile) {
  report(mesos::wire::TASK_FAILED);
  settle();
  EXPECT_TRUE(ports_.calls_of(Call::KILL).empty());
}

}  // namespace
}  // namespace esaas::loop
