// Plain words: what a change would come to, and what every rule says about being overridden.
#include <gmock/gmock.h>

#include <set>

#include "core/commands/overridable.h"
#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"
#include "reconcilers/fleet/preview/consequences.h"
#include "reconcilers/fleet/preview/explain.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/mesos_answer.h"

namespace esaas::reconcile {
namespace {

using testing::HasSubstr;
using testing::Not;

state::Cluster cluster_of(std::uint32_t data, std::uint32_t proxies = 0) {
  state::Cluster cluster;
  cluster.set_name("search");
  cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  cluster.mutable_spec()->set_version("2.4.6");
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(data);
  if (proxies == 0) return cluster;
  model::NodeGroup& proxy = *cluster.mutable_spec()->add_node_groups();
  proxy.set_name("proxy");
  proxy.add_roles(model::NODE_ROLE_PROXY);
  proxy.set_count(proxies);
  return cluster;
}

std::string told(const state::Cluster& cluster, const model::Request& request) {
  std::string text;
  for (const std::string& sentence : consequences(&cluster, request)) text += sentence + "\n";
  return text;
}

TEST(Consequences, ARestartCountsNodesOfElasticsearchAndSaysWhatEachWaitsFor) {
  model::Request request;
  request.mutable_restart();
  const std::string text = told(cluster_of(3, 2), request);
  EXPECT_THAT(text, HasSubstr("3 nodes restart, one at a time"));
  EXPECT_THAT(text, HasSubstr("as long as it would stop the last copy of a shard"));
  request.mutable_restart()->set_full(true);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("3 nodes restart, all at once"));
  EXPECT_THAT(told(cluster_of(1), request), HasSubstr("1 node restarts: the cluster is unavailable until it is back"));
}

TEST(Consequences, TheClusterAnswersMeanwhileOnlyWhereThatIsSo) {
  model::Request request;
  request.mutable_restart();
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("the cluster stays available, except for indices without"));
  EXPECT_THAT(told(cluster_of(1, 2), request),
              HasSubstr("1 node restarts with its own data; the cluster is unavailable until it is back."));
  state::Cluster one_master = cluster_of(1);
  model::NodeGroup& more = *one_master.mutable_spec()->add_node_groups();
  more.set_name("more");
  more.add_roles(model::NODE_ROLE_DATA);
  more.set_count(2);
  EXPECT_THAT(told(one_master, request), HasSubstr("is unavailable while its only master restarts"));
  request.mutable_restart()->set_group("more");
  EXPECT_THAT(told(one_master, request), HasSubstr("2 nodes restart, one at a time, each with its own data; the "
                                                   "cluster stays available, except for indices without replicas."));
}

TEST(Consequences, AReleaseRemovesTheNodesButNotTheProxiesAndADetachNothing) {
  const state::Cluster cluster = cluster_of(3, 2);
  model::Request request;
  request.mutable_release();
  EXPECT_EQ(node_changes(&cluster, cluster, request).removed, 3U);
  request.mutable_release()->set_detach(true);
  EXPECT_EQ(node_changes(&cluster, cluster, request).removed, 0U);
}

TEST(Consequences, OneNodeGetsAPlaceAndMoreGetPlaces) {
  model::Request request;
  model::NodeGroup& group = *request.mutable_create()->mutable_spec()->add_node_groups();
  group.set_count(1);
  EXPECT_THAT(consequences(nullptr, request), testing::ElementsAre("1 node is placed and started."));
  group.set_count(3);
  EXPECT_THAT(consequences(nullptr, request), testing::ElementsAre("3 nodes are placed and started."));
}

TEST(Consequences, AnUpgradeSaysHowAndThatThereIsNoWayBack) {
  model::Request request;
  request.mutable_upgrade()->set_version("5.6.16");
  const std::string full = told(cluster_of(3), request);
  EXPECT_THAT(full, HasSubstr("Elasticsearch 2.4.6 becomes 5.6.16"));
  EXPECT_THAT(full, HasSubstr("all at once"));
  EXPECT_THAT(full, HasSubstr("This cannot be undone."));
  EXPECT_THAT(full, HasSubstr("No snapshot is taken"));
  request.mutable_upgrade()->set_repository("backup");
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("a snapshot of all indices is taken to the repository backup"));
  request.mutable_upgrade()->set_version("7.17.28");
  const state::Cluster cluster = cluster_of(3);
  const Observation seen;
  EXPECT_THAT(consequences(&cluster, request, &seen), testing::IsEmpty()) << "it is refused anyway";
}

TEST(Consequences, ANodeThatTheQuorumNeedsIsReplacedToGrow) {
  model::Request request;
  request.mutable_resize()->set_group("data");
  request.mutable_resize()->mutable_resources()->set_mem_mib(4096);
  EXPECT_THAT(told(cluster_of(1), request), HasSubstr("each node is replaced by a new one"));
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("each in place with its own data"));
}

TEST(Consequences, ScaleOutMovesShardsToAndScaleInAway) {
  model::Request request;
  request.mutable_scale()->set_group("data");
  request.mutable_scale()->set_count(5);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("2 nodes are added; no other node restarts"));
  request.mutable_scale()->set_count(2);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("1 node leaves: shards move to the remaining nodes first"));
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("the other nodes cannot take the shards"));
}

TEST(Consequences, UpAndOutRestartsWhatWasThere) {
  model::Request request;
  request.mutable_resize()->set_group("data");
  request.mutable_resize()->mutable_resources()->set_mem_mib(4096);
  request.mutable_resize()->set_count(5);
  const std::string text = told(cluster_of(3), request);
  EXPECT_THAT(text, HasSubstr("3 nodes restart, one at a time"));
  EXPECT_THAT(text, HasSubstr("2 nodes are added"));
}

TEST(Consequences, ReplicasBelowOneAndAboveTheNodesAreWarnedOf) {
  model::Request request;
  request.mutable_replicas()->set_replicas(0);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("Without replicas each shard is on one node only"));
  request.mutable_replicas()->set_replicas(3);
  EXPECT_THAT(told(cluster_of(3), request), HasSubstr("3 nodes can hold 2 of them only"));
  request.mutable_replicas()->set_replicas(2);
  EXPECT_THAT(told(cluster_of(3), request), Not(HasSubstr("yellow")));
}

TEST(Consequences, ProxiesSayWhoGetsIn) {
  model::Request request;
  request.mutable_proxies()->set_count(1);
  const std::string text = told(cluster_of(3), request);
  EXPECT_THAT(text, HasSubstr("No password is required."));
  EXPECT_THAT(text, HasSubstr("With a single proxy, clients lose access"));
  request.mutable_proxies()->set_count(0);
  EXPECT_THAT(told(cluster_of(3, 2), request), HasSubstr("no stable address any more"));
}

std::set<std::string_view> names_of_all_rules() {
  std::set<std::string_view> names;
  for (const NodeRule& rule : all_node_rules()) names.insert(rule.name);
  for (const LaunchRule& rule : kLaunchRules) names.insert(rule.name);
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
  EXPECT_TRUE(concerns(hold, beside, cluster));
  EXPECT_FALSE(concerns(hold, active, cluster));
  hold.clear_basis();
  EXPECT_FALSE(concerns(hold, beside, cluster));
  EXPECT_TRUE(concerns(hold, active, cluster));
}

TEST(Explain, ASilentClusterIsToldWhatCanBeDone) {
  const auto told = [](std::uint32_t masters, const std::string& version) {
    state::Cluster cluster = cluster_of(masters);
    cluster.mutable_spec()->set_version(version);
    cluster.add_holds()->set_rule(rule::kHealthUnknown);
    return to_text(explain_cluster({.cluster = cluster, .open = {}, .reasons = {}, .now = from_us(10'000'000)}));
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

Explanation explained(const state::Cluster& cluster, std::int64_t now_s) {
  return explain_cluster({.cluster = cluster, .open = {}, .reasons = {}, .now = from_us(now_s * 1'000'000)});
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
  EXPECT_EQ(why.held[0].hold->rule(), rule::kWaitsAfterFailure);
  EXPECT_EQ(why.held[1].hold->rule(), rule::kHealthUnknown);
  EXPECT_EQ(why.held[1].remedy, "") << "a restart does not help a node that does not start";
  EXPECT_EQ(why.held[2].hold->rule(), "policy_replicas_min");
  EXPECT_THAT(to_text(why), HasSubstr("    | java.lang.IllegalArgumentException: unknown setting\n"));
  EXPECT_THAT(explain_node({.cluster = cluster, .open = {}, .reasons = {}, .now = from_us(1)}, node).answer,
              testing::StartsWith("Node data-0 failed 3 times"));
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
  EXPECT_FALSE(is_shown(hold, from_us(1'000'000)));
  for (const std::string_view rule : {rule::kWaitsAfterFailure, rule::kWaitsForMesosAnswer}) {
    hold.set_rule(std::string(rule));
    EXPECT_TRUE(is_shown(hold, from_us(1'000'000))) << rule;
  }
}

TEST(Explain, ANodeThatEndedTooEarlySaysWhenItIsLaunchedAgain) {
  state::Cluster cluster = cluster_of(3);
  state::Node& node = *cluster.add_nodes();
  node.set_name("data-0");
  node.set_group("data");
  node.set_failures(2);
  node.set_not_before_at_us(2'000'000);
  const WhyInput input{.cluster = cluster, .open = {}, .latest = nullptr, .reasons = {}, .now = from_us(1'000'000)};
  const Explanation why = explain_node(input, node);
  ASSERT_EQ(why.next.size(), 1U);
  EXPECT_EQ(why.next[0].at_us, 2'000'000);
  EXPECT_THAT(why.next[0].text, HasSubstr("after 2 tasks that ended too early"));
}

}  // namespace
}  // namespace esaas::reconcile
