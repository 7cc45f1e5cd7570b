// Who has waited longest has the first claim: also when he needs more than what becomes free at a time.

#include "reconcilers/nodes/placement/waiting.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include "core/model/rule_ids.h"
#include "tests/reconcilers/timers.h"

namespace esaas::reconcile {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

class WaitingTest : public ::testing::Test {
 protected:
  void waits(const std::string& name, std::uint32_t mem_mib, Duration since) {
    state::Cluster cluster;
    cluster.set_name(name);
    cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
    cluster.mutable_spec()->add_node_groups()->set_name("data");
    state::Node& node = *cluster.add_nodes();
    node.set_name("data-0");
    node.set_group("data");
    node.mutable_resources()->set_mem_mib(mem_mib);
    test::start_timer(cluster, event::Timer::OFFER, "", now_ - since);
    state_.clusters.insert_or_assign(name, std::move(cluster));
  }
  static AgentRoom agent(const std::string& id, std::int64_t free, std::int64_t whole) {
    return {.agent_id = id, .free = {.mem_mib = free}, .whole = {.mem_mib = whole}};
  }
  void settle() {
    std::vector<std::string_view> names;
    for (const auto& [name, cluster] : state_.clusters) names.emplace_back(name);
    settle_claims(claims_, state_, names, agents_, now_);
  }
  /// The agent that the cluster has claimed; empty: none.
  [[nodiscard]] std::string claimed_by(const std::string& cluster) const {
    for (const auto& [agent, claim] : claims_) {
      if (claim.cluster == cluster) return agent;
    }
    return {};
  }

  state::FleetState state_;
  std::vector<AgentRoom> agents_{agent("A", 0, 1600), agent("B", 800, 1600), agent("C", 1000, 1000)};
  Claims claims_;
  Time now_ = from_us(1'476'014'400'000'000);
};

TEST_F(WaitingTest, TheLongestWaitClaimsTheAgentThatLacksTheLeast) {
  waits("late", 1500, minutes{2});
  waits("large", 1500, minutes{3});
  settle();
  EXPECT_EQ(claimed_by("large"), "B");
  EXPECT_EQ(claimed_by("late"), "") << "of three agents one may be claimed";
}

TEST_F(WaitingTest, NothingIsClaimedAtOnceOrInVain) {
  waits("new", 1500, seconds{30});
  waits("huge", 9000, minutes{30});
  settle();
  EXPECT_TRUE(claims_.empty());
}

TEST_F(WaitingTest, AClaimEndsWithTheWait) {
  waits("large", 1500, minutes{3});
  settle();
  ASSERT_EQ(claimed_by("large"), "B");
  state_.clusters.at("large").clear_timers();
  settle();
  EXPECT_TRUE(claims_.empty());
}

TEST_F(WaitingTest, WhatWasClaimedInVainIsGivenUpForAnother) {
  waits("large", 1500, minutes{3});
  settle();
  now_ += kClaimLasts;
  settle();
  EXPECT_EQ(claimed_by("large"), "A");
}

}  // namespace
}  // namespace esaas::reconcile
