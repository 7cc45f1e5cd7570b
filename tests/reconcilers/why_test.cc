// What `why` says, and what every rule says about being overridden.
#include <gmock/gmock.h>

#include <set>

#include "core/commands/operation_holds.h"
#include "core/commands/overridable.h"
#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"
#include "reconcilers/fleet/reports/explain.h"
#include "reconcilers/fleet/reports/hold_conditions.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/mesos_answer.h"
#include "tests/reconcilers/timers.h"

namespace esaas::reports {
namespace {

using testing::HasSubstr;
using testing::Not;

state::Cluster cluster_of(std::uint32_t data) {
  state::Cluster cluster;
  cluster.set_name("search");
  cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  cluster.mutable_spec()->set_version("2.4.6");
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(data);
  return cluster;
}

/// It borrows the cluster, so that explanations can outlive it.
Situation around(const state::Cluster& cluster, std::int64_t now_s) {
  const std::shared_ptr<const state::Cluster> borrowed(&cluster, [](const state::Cluster*) {});
  return {.fleet = {0, std::make_shared<state::Fleet>(), {borrowed}, {}}, .now = from_us(now_s * 1'000'000)};
}

Explanation explained(const state::Cluster& cluster, std::int64_t now_s) {
  return explain_cluster({around(cluster, now_s)});
}

std::set<std::string_view> names_of_all_rules() {
  std::set<std::string_view> names;
  for (const auto& rule : reconcile::all_node_rules()) names.insert(rule.name);
  for (const auto& rule : reconcile::kLaunchRules) names.insert(rule.name);
  return names;
}

TEST(Rules, EachIsOverridableOrSaysWhyItBindsEverybody) {
  const std::string_view unknown = command::why_never_overridden("no_such_rule");
  ASSERT_FALSE(unknown.empty());
  for (const std::string_view rule : names_of_all_rules()) {
    EXPECT_NE(command::why_never_overridden(rule), unknown) << rule << " is not in core/commands/overridable.cc";
    EXPECT_FALSE(meaning_of_rule(rule).empty()) << rule;
  }
}

TEST(Rules, WhatAnAdministratorMayAcceptIsOverridable) {
  EXPECT_TRUE(command::why_never_overridden(rule::kHealthUnknown).empty());
  EXPECT_FALSE(command::why_never_overridden(rule::kOperationPaused).empty());
  EXPECT_TRUE(command::why_never_overridden(rule::kKeepsQuorumOfMasters).empty());
  EXPECT_TRUE(command::why_never_overridden(rule::kKeepsLastStartedCopy).empty());
}

TEST(Explain, HoldsOfAnOperationBesideAreItsOwn) {
  state::Cluster cluster = cluster_of(3);
  cluster.set_active_operation("op-1");
  cluster.add_side_operations("op-2");
  state::Operation active;
  active.set_id("op-1");
  state::Operation beside;
  beside.set_id("op-2");
  state::Hold hold;
  hold.set_rule(rule::kElasticsearchDoesNotAnswer);
  model::Figure& figure = *hold.add_basis();
  figure.set_name("operation");
  figure.set_value("op-2");
  EXPECT_TRUE(command::holds_operation(hold, beside, cluster));
  EXPECT_FALSE(command::holds_operation(hold, active, cluster));
  hold.clear_basis();
  EXPECT_FALSE(command::holds_operation(hold, beside, cluster));
  EXPECT_TRUE(command::holds_operation(hold, active, cluster));
}

TEST(Explain, ASilentClusterIsToldWhatCanBeDone) {
  const auto told = [](std::uint32_t masters, const std::string& version) {
    state::Cluster cluster = cluster_of(masters);
    cluster.mutable_spec()->set_version(version);
    cluster.add_holds()->set_rule(rule::kHealthUnknown);
    return to_text(explained(cluster, 10));
  };
  EXPECT_THAT(told(3, "2.4.6"), HasSubstr("what can be done: If the cluster does not recover by itself, restart"));
  EXPECT_THAT(told(3, "2.4.6"), HasSubstr("esaas operation override OPERATION health_unknown"));
  EXPECT_THAT(told(3, "2.4.6"), Not(HasSubstr("a second vote")));
  EXPECT_THAT(told(1, "2.4.6"), HasSubstr("give its group 2 masters until it answers"));
  EXPECT_THAT(told(1, "7.17.28"), Not(HasSubstr("a second vote"))) << "there is no such setting any more";
}

state::Hold& add_hold(state::Cluster& cluster, const std::string& rule, std::int64_t since_s) {
  state::Hold& hold = *cluster.add_holds();
  hold.set_rule(rule);
  hold.set_why("why of " + rule);
  hold.set_since_at_us(since_s * 1'000'000);
  return hold;
}

TEST(Explain, AFailedNodesOwnWordsComeFirst) {
  state::Cluster cluster = cluster_of(3);
  add_hold(cluster, "policy_replicas_min", 1);
  add_hold(cluster, rule::kHealthUnknown, 2);
  add_hold(cluster, rule::kWaitsAfterFailure, 3).set_node("data-0");
  EXPECT_THAT(explained(cluster, 60).answer, HasSubstr("why of waits_after_failure"));
  state::Node& node = *cluster.add_nodes();
  node.set_name("data-0");
  node.set_failures(3);
  node.mutable_failure()->set_why("unknown setting [thread_pool.bulk.queue_size]");
  node.mutable_failure()->add_lines("java.lang.IllegalArgumentException: unknown setting");
  const Explanation why = explained(cluster, 60);
  EXPECT_THAT(why.answer,
              testing::StartsWith("Node data-0 failed 3 times: unknown setting [thread_pool.bulk.queue_size]"));
  ASSERT_EQ(why.held.size(), 3U);
  EXPECT_EQ(why.held[0].rule, rule::kWaitsAfterFailure);
  EXPECT_EQ(why.held[1].rule, rule::kHealthUnknown);
  EXPECT_THAT(why.held[1].remedy_text(), Not(HasSubstr("restart")))
      << "a restart does not help a node that does not start";
  EXPECT_EQ(why.held[2].rule, "policy_replicas_min");
  EXPECT_THAT(to_text(why), HasSubstr("    | java.lang.IllegalArgumentException: unknown setting\n"));
  EXPECT_THAT(explain_node({around(cluster, 0)}, node).answer, testing::StartsWith("Node data-0 failed 3 times"));
}

TEST(Explain, WithoutItsLogATaskFailedAsMesosSays) {
  state::Cluster cluster = cluster_of(3);
  state::Node& node = *cluster.add_nodes();
  node.set_name("data-0");
  node.set_failures(1);
  node.mutable_task()->set_state(model::TASK_STATE_FAILED);
  node.mutable_task()->set_message("Command exited with status 1");
  EXPECT_THAT(explained(cluster, 60).answer, testing::StartsWith("Node data-0 failed: Command exited with status 1"));
}

TEST(Explain, AConfigurationThatWasTriedInVainIsNamed) {
  state::Cluster cluster = cluster_of(3);
  state::Rehearsal& rehearsal = *cluster.add_rehearsals();
  rehearsal.set_group("data");
  rehearsal.set_outcome(event::REHEARSAL_OUTCOME_FAILED);
  rehearsal.set_why("unknown setting [a]");
  EXPECT_THAT(explained(cluster, 60).answer,
              testing::StartsWith("No node starts with the new configuration of group data: unknown setting [a]"));
}

TEST(Explain, APolicyThatIsNotKeptHoldsNothingUp) {
  state::Cluster cluster = cluster_of(3);
  add_hold(cluster, "policy_replicas_min", 1);
  EXPECT_THAT(explained(cluster, 60).answer,
              testing::StartsWith("It is as requested, but a policy is violated: why of policy_replicas_min"));
}

TEST(Explain, ARefusalThatHoldsNothingAnyMoreIsNotInProgress) {
  state::Cluster cluster = cluster_of(3);
  state::ElasticsearchRequest& request = *cluster.add_requests();
  request.set_answered(true);
  request.set_why("index read-only");
  EXPECT_THAT(explained(cluster, 60).doing, testing::IsEmpty());
  add_hold(cluster, rule::kRecoveryGuardIsRefused, 1);
  EXPECT_THAT(explained(cluster, 60).doing, testing::ElementsAre(HasSubstr("index read-only")));
}

TEST(Explain, AWaitOfAMomentIsNoHoldAndNothingIsTriedInThePast) {
  state::Cluster cluster = cluster_of(3);
  add_hold(cluster, rule::kWaitsForOffer, 100).set_next_check_at_us(110'000'000);
  EXPECT_TRUE(explained(cluster, 101).held.empty());
  const Explanation soon = explained(cluster, 105);
  ASSERT_EQ(soon.held.size(), 1U);
  EXPECT_EQ(soon.next.at(0).at_us, 110'000'000);
  EXPECT_EQ(explained(cluster, 111).next.at(0).at_us, 0);
}

TEST(Explain, AFailureIsToldAtOnceForEachTryBeginsItAnew) {
  state::Hold hold;
  hold.set_since_at_us(1'000'000);
  hold.set_rule(rule::kWaitsForOffer);
  EXPECT_FALSE(is_shown(hold, {}, from_us(1'000'000)));
  for (const std::string_view rule : {rule::kWaitsAfterFailure, rule::kWaitsForMesosAnswer}) {
    hold.set_rule(std::string(rule));
    EXPECT_TRUE(is_shown(hold, {}, from_us(1'000'000))) << rule;
  }
}

TEST(Explain, AHoldStaysShownWhenItReportsProgress) {
  const Time began = from_us(1'000'000);
  const Time now = began + std::chrono::minutes{1};
  state::Hold hold;
  hold.set_rule(rule::kSideOperationWaitsForShards);
  hold.set_since_at_us(to_us(now));
  state::Cluster cluster;
  test::start_timer(cluster, event::Timer::RULE, "op-1 side_operation_waits_for_snapshot 0", began);
  test::start_timer(cluster, event::Timer::RULE, "op-2 side_operation_waits_for_shards 0", now);
  EXPECT_FALSE(is_shown(hold, cluster, now));
  test::start_timer(cluster, event::Timer::RULE, "op-3 side_operation_waits_for_shards 0", began);
  EXPECT_TRUE(is_shown(hold, cluster, now));
}

TEST(Explain, ANodeThatEndedTooEarlySaysWhenItIsLaunchedAgain) {
  state::Cluster cluster = cluster_of(3);
  state::Node& node = *cluster.add_nodes();
  node.set_name("data-0");
  node.set_group("data");
  node.set_failures(2);
  node.set_not_before_at_us(2'000'000);
  const Explanation why = explain_node({around(cluster, 1)}, node);
  ASSERT_EQ(why.next.size(), 1U);
  EXPECT_EQ(why.next[0].at_us, 2'000'000);
  EXPECT_THAT(why.next[0].text, HasSubstr("after 2 tasks that ended too early"));
}

}  // namespace
}  // namespace esaas::reports
