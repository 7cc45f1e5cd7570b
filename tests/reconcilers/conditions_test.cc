// Which conditions a state has, and how severe they are.

#include "reconcilers/fleet/reports/conditions.h"

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>

#include "core/events/event.pb.h"
#include "core/state/evolve_cluster.h"
#include "reconcilers/reconcile.h"

namespace esaas::reports {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::IsEmpty;

template <typename Message>
std::shared_ptr<Message> message_from(const std::string& text) {
  auto message = std::make_shared<Message>();
  EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString(text, message.get())) << text;
  return message;
}

Situation situation_with(const std::string& cluster, Duration age = 1min, const std::string& head = "") {
  const std::string green =
      "name: 'a' tenant: 't' phase: CLUSTER_PHASE_RUNNING bootstrapped: true health { status: HEALTH_STATUS_GREEN } ";
  return {.fleet = {0, message_from<state::Fleet>(head), {message_from<state::Cluster>(green + cluster)}, {}},
          .now = Time{age}};
}

std::vector<std::string> types_in(const Situation& situation) {
  ConditionList list = conditions_of(situation);
  std::ranges::sort(list, is_worse);
  std::vector<std::string> types;
  for (const Condition& one : list) {
    if (one.type == ConditionType::kUnsafeSetup) continue;
    types.push_back(std::string(name_of(one.severity)) + " " + std::string(traits_of(one.type).name));
    EXPECT_FALSE(one.message().empty() || one.remedy_text().empty() || one.command().contains('{')) << types.back();
  }
  return types;
}

TEST(Conditions, ADrainOfHoursNeedsNobodyWhileItAdvances) {
  const std::string drain = "holds { rule: 'drain_waits_for_shards' why: 'x' } ";
  EXPECT_THAT(types_in(situation_with(drain, 1s)), IsEmpty());
  EXPECT_THAT(types_in(situation_with(drain)), ElementsAre("info waiting"));
  EXPECT_THAT(types_in(situation_with(drain, 10h)), ElementsAre("warning blocked"));
  EXPECT_THAT(types_in(situation_with(drain + "transfers { shards { advanced_at_us: 35900000000 } }", 10h)),
              ElementsAre("info waiting"));
  EXPECT_THAT(types_in(situation_with(drain + "transfers { shards { stalled: true } }")),
              ElementsAre("warning blocked", "warning transfer_stalled"));
}

TEST(Conditions, AWindowMayBeDaysAwayAndAnUnknownRuleNeedsAPerson) {
  EXPECT_THAT(types_in(situation_with("holds { rule: 'waits_for_window' why: 'x' }", 100h)),
              ElementsAre("info waiting"));
  EXPECT_THAT(types_in(situation_with("holds { rule: 'of_a_later_feature' why: 'x' }")),
              ElementsAre("warning blocked"));
}

TEST(Conditions, AFailingNodeComesBeforeTheSilenceThatItCauses) {
  const std::string node = "nodes { name: 'n' ever_joined: true failure { why: 'out of memory' } } ";
  const std::string silent = "health { status: HEALTH_STATUS_UNKNOWN } ";
  EXPECT_THAT(types_in(situation_with(node)), ElementsAre("warning node_fails"));
  EXPECT_THAT(types_in(situation_with(node + silent)), ElementsAre("critical node_fails", "critical silent"));
  EXPECT_THAT(types_in(situation_with(silent + "phase: CLUSTER_PHASE_SUSPENDED")), IsEmpty());
}

TEST(Conditions, AHoldThatMakesWritesFailIsCritical) {
  EXPECT_THAT(types_in(situation_with("holds { rule: 'writes_lack_copies' why: 'x' }")),
              ElementsAre("critical blocked"));
}

TEST(Conditions, ANodesOwnAgentHasAMinuteToOffer) {
  const std::string hold = "holds { rule: 'waits_for_own_agent' why: 'x' }";
  EXPECT_THAT(types_in(situation_with(hold, 8s)), ElementsAre("info waiting"));
  EXPECT_THAT(types_in(situation_with(hold, 61s)), ElementsAre("warning blocked"));
}

TEST(Conditions, SmallerNodesAreAdvisedOnlyWhereResourcesLack) {
  const auto remedy = [](const std::string& figure) {
    return conditions_of(situation_with("holds { rule: 'waits_for_offer' basis { name: '" + figure + "' } }"))
        .at(0)
        .remedy_text();
  };
  EXPECT_THAT(remedy("lacks_mem"), testing::HasSubstr("smaller"));
  EXPECT_THAT(remedy("agent_already_has_a_node_of_this_cluster"), testing::HasSubstr("a machine of its own"));
}

TEST(Conditions, OfAgents) {
  EXPECT_THAT(
      types_in(situation_with(
          "nodes { name: 'n' ever_joined: true place { hostname: 'h' } task { state: TASK_STATE_UNREACHABLE } }", 1min,
          "evacuations { agent_id: 'b' } evacuations { agent_id: 'c' downtime { stage: AGENT_STAGE_OVERDUE } }")),
      ElementsAre("warning node_down", "warning agent_unreachable", "warning agent_overdue", "info agent_leaving"));
}

TEST(Conditions, ANodeThatHangsDuringItsDrainIsDownAndNotStarting) {
  EXPECT_THAT(types_in(situation_with("nodes { name: 'n' ever_joined: true removing: true task { "
                                      "state: TASK_STATE_RUNNING left_at_us: 1 } }")),
              ElementsAre("warning node_down"));
}

TEST(Conditions, ABudgetEndsWithItsMonthAndAFreezeCountsFromItsBeginning) {
  const std::string head =
      "tenants { name: 't' alerted_month: '1970-01' alerted_percent: 100 } "
      "tenants { name: 'u' projected_month: '1970-01' quota_refused: 'too large' } "
      "calendar { freezes { begins_at_us: 3600000000 expires_at_us: 9000000000000 } }";
  EXPECT_THAT(types_in(situation_with("", 1min, head)),
              ElementsAre("warning quota_refused", "warning budget_exceeded", "info budget_at_risk"));
  EXPECT_THAT(types_in(situation_with("", 31 * 24h, head)), ElementsAre("warning quota_refused", "info frozen"));
}

TEST(Conditions, OfTheServiceKeepTheNamesThatDoctorHad) {
  Situation situation = situation_with("");
  InstallationFacts& facts = situation.installation.emplace();
  facts.setup.certificate_expires_at = Time{31 * 24h};
  facts.controllers.emplace().push_back({"b", "", true, false});
  EXPECT_THAT(types_in(situation), IsEmpty());
  facts.setup.certificate_expires_at = Time{29 * 24h};
  facts.backup_failure = "no space";
  facts.controllers.emplace().push_back({"b", "the topic is shorter", true, true});
  situation.status.emplace();
  std::vector<std::string> checks;
  for (const Condition& one : conditions_of(situation, Severity::kWarning)) checks.emplace_back(one.check);
  EXPECT_THAT(checks, testing::UnorderedElementsAre("log", "mesos", "confinement", "certificates", "backups", "kafka",
                                                    "standby"));
}

TEST(Conditions, TheLogNamesTheIndicesThatMakeAClusterRedOnce) {
  using enum reconcile::ShardState;
  state::Cluster cluster;
  reconcile::Observation seen;
  const auto look = [&] {
    const auto events = reconcile::observe(cluster, seen, {});
    for (const event::Event& event : events) state::apply(cluster, event.cluster_health_changed(), event);
    return events.size();
  };
  seen.health.set_status(model::HEALTH_STATUS_RED);
  seen.shards = {{"lost", 0, true, kUnassigned, "", ""}, {"thin", 0, false, kUnassigned, "", ""}};
  EXPECT_EQ(look(), 1U);
  EXPECT_EQ(look(), 0U);
  EXPECT_THAT(cluster.unhealthy_indices().names(), ElementsAre("lost"));
  for (const char* name : {"a", "b", "c", "d", "e"}) seen.shards.push_back({name, 0, true, kUnassigned, "", ""});
  EXPECT_EQ(look(), 1U);
  EXPECT_EQ(cluster.unhealthy_indices().names_size(), 5);
  EXPECT_EQ(cluster.unhealthy_indices().count(), 6U);
  seen.health.set_status(model::HEALTH_STATUS_GREEN);
  look();
  EXPECT_FALSE(cluster.has_unhealthy_indices());
}

}  // namespace
}  // namespace esaas::reports
