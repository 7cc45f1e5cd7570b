#include "reconcilers/fleet/reports/hold_conditions.h"

#include <algorithm>
#include <unordered_map>

#include "core/commands/operation_holds.h"
#include "core/model/rule_ids.h"
#include "core/model/rule_names.h"
#include "core/state/timetable.h"
#include "core/state/transfers.h"
#include "reconcilers/clusters/policies/policies.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/requests/policy_requests.h"

namespace esaas::reports {
namespace {

constexpr Duration kShownAfter = std::chrono::seconds{5};
/// A normal step that has made no progress for so long is blocked.
constexpr Duration kStepPatience = std::chrono::minutes{10};
/// A machine that is up offers a stopped node's resources again within this.
constexpr Duration kOfferPatience = std::chrono::minutes{1};

struct HoldClass {
  ConditionType type = ConditionType::kBlocked;
  Remedy remedy = {};  ///< empty: that of the type
  bool is_step = false;
};
using HoldClasses = std::unordered_map<std::string_view, HoldClass>;

constexpr Remedy kRemedyAtPlatform{"A platform administrator has to remove the cause that the message names.",
                                   "esaas doctor"};

void add_obstacles(HoldClasses& classes) {
  using namespace rule;
  const auto add = [&](std::initializer_list<std::string_view> rules, Remedy remedy) {
    for (const std::string_view name : rules) classes[name].remedy = remedy;
  };
  add({kWaitsForOffer, kWaitsForAnotherAgent, kWaitsForRoomToGrow, kAllMastersPlacedFirst, kNodesThatKeepDataFirst},
      {"Ask for fewer or smaller nodes, or add machines.", "esaas why cluster {cluster}"});
  add({kWaitsForOwnAgent, kWaitsForUnreachableTask, kWaitsForKeptVolume, kWaitsForNewestCopy},
      {"Start the machine. If it never comes back, do what the message says.", "esaas cluster show --nodes {cluster}"});
  add({kWaitsAfterFailure, kWaitsForMaster, kWaitsForJoin, kLeavingNodeMustJoinToBeDrained, kCompanionDoesNotAnswer,
       kWaitsForRestartedNode, kRestartedNodesHaveJoined},
      traits_of(ConditionType::kNodeFails).remedy);
  add({kNewestCopyFails, kWaitsForFirstCommit},
      {"Read the logs of the data nodes.", "esaas cluster logs {cluster} NODE"});
  add({kWaitsForMesosAnswer, kReleaseIsRefused, kLedgerDiffers},
      {"A platform administrator has to compare the ledger with what the platform holds and allows.",
       "esaas capacity --ledger --cluster {cluster}"});
  add({kVersionInTheCatalogue, kCompanionCanBeLaunched, kAddressIsReachable},
      {"A platform administrator has to correct the configuration."});
  add({kTooFewNodesForReplicas, kWritesLackCopies}, {"Lower the replicas of those indices, or keep more nodes."});
  add({kTooLittleDiskForShards}, {"Delete indices, or give the group larger disks."});
  add({kClosedIndicesDoNotMove}, {"Open or delete the closed indices."});
  add({kKeepsLastStartedCopy}, {"Wait for the shard's replica, or add one."});
  add({kSourceIsDown, kStandbyIsBehind}, {"Bring the source back, or force the switch and lose its last writes."});
  add({kClientsUseItsAddress, kDirectClientsAreSeen}, {"Move those clients to the cluster's address."});
  add({kWritersAreNotStopped}, {"Block the writes at the source."});
  add({kSideOperationWaitsForResume},
      {"Resume the cluster, or cancel the operation.", "esaas cluster resume {cluster}"});
  add({kSideOperationWaitsForRepository}, {"Register the repository again, which repairs it or says why not."});
  add({kAnswerIsTooLarge}, {"Remove the excess through the engine's own API."});
  add({kRestartedNodesHaveTheirPlugins}, {"Check the plugin's address and version."});
  add({kElasticsearchRefusesSetting, kVersionCanBeLaunched}, {"Correct the setting that the message names."});
  add({kShardsAreAssignedAgain, kDrainWaitsForShards}, {"Check allocation filters and disk space."});
  add({kKeepsQuorumOfMasters}, {"Start the missing masters."});
  add({kSideOperationWaitsForSecurity}, {"Turn security on, or cancel the operation."});
  add({kCopyIsStalled}, {"The copy is retried. Check that both clusters are healthy."});
  add({kWritesAreBlocked}, {"This is retried. If a disk is full, free some space."});
  add({kWaitsForOldNode, kOldNodeMayStop, kUnknownMember},
      {"The owner of the old nodes has to do what the message says.", "esaas cluster old-node list {cluster}"});
  add({kWaitsForPlatform}, kRemedyAtPlatform);
  add({kClusterIsNotRed}, traits_of(ConditionType::kRed).remedy);
  add({kSideOperationWaitsForHealth, kElasticsearchDoesNotAnswer}, traits_of(ConditionType::kSilent).remedy);
}

HoldClasses make_hold_classes() {
  using namespace rule;
  using enum ConditionType;
  const Remedy when_paused = traits_of(ConditionType::kOperationPaused).remedy;
  HoldClasses classes{
      {kPlanningFailed, {kSetAside}},
      {kPlanningHung, {kSetAside}},
      {kKeysAreMissing, {kKeysUnusable}},
      {kOldNodeHasReturned, {kOldMasterReturned}},
      {kCertificatesHaveExpired,
       {kKeysUnusable, {"All nodes restart with new ones. Bring back any that is unreachable."}}},
      {reconcile::kPolicySnapshots, {kSnapshotFailed}},
      {reconcile::kPolicyDrill, {kDrillFailed}},
      {reconcile::kPolicyContentDrift, {kContentDrift}},
      {"policy_replicas_min", {kPolicyViolated, {"Raise the replicas, or let the policy correct them."}}},
      {"policy_shards_per_node_max", {kPolicyViolated, {"Let the policy correct it, add nodes, or delete indices."}}},
      {"policy_lifecycle", {kPolicyViolated, {"Check the lifecycle rules, and the repository that they name."}}},
      {"policy_node_files", {kPolicyViolated, {"If that lasts, read the nodes' logs, or restart them."}}},
      {"policy_repository_has_another_writer", {kPolicyViolated, {"Give this cluster a location of its own."}}},
      // These last as long as a person has said.
      {state::kFrozen, {kWaiting, traits_of(kFrozen).remedy}},
      {kWaitsForWindow, {kWaiting}},
      {kWaitsForDowntime, {kWaiting, {traits_of(kAgentLeaving).remedy.text}}},
      {rule::kOperationPaused, {kWaiting, {when_paused.text}}},
      {kSideOperationPaused, {kWaiting, {when_paused.text}}},
  };
  for (const char* step : {kAllNodesStopFirst,
                           kAnotherProxyServes,
                           kCompanionDoesNotAnswer,
                           kCompanionWaitsForCluster,
                           kDataNodesBeforeMasters,
                           kDrainWaitsForShards,
                           kGrowthIsNotOnOffer,
                           kMastersHaveJoinedFirst,
                           kMinimumMasterNodesFirst,
                           kNoPrimaryIsStarting,
                           kNoSnapshotInProgress,
                           kOneCompanionAtATime,
                           kOneMasterAtATime,
                           kOneNewMasterAtATime,
                           kOneNodeAtATime,
                           kRehearsalWaitsForRoom,
                           kRequestsEndFirst,
                           kRestartedNodesHaveJoined,
                           kShardsAreAssignedAgain,
                           kSideOperationWaitsForAnother,
                           kSideOperationWaitsForShards,
                           kSideOperationWaitsForSnapshot,
                           kVoteIsHandedOver,
                           kWaitsForAllNodes,
                           kWaitsForHealth,
                           kWaitsForProxies,
                           kWaitsForRecoveryGuard,
                           kWaitsForRehearsal,
                           kWaitsForRestartedNode,
                           kWaitsForSnapshot,
                           kWaitsForWritesToEnd})
    classes[step].is_step = true;
  add_obstacles(classes);
  return classes;
}

/// A rule that is not listed needs a person, so a new one is never overlooked.
HoldClass class_of(const state::Hold& hold) {
  static const HoldClasses classes = make_hold_classes();
  if (const auto found = classes.find(hold.rule()); found != classes.end()) return found->second;
  return {hold.rule().starts_with("policy_") ? ConditionType::kPolicyViolated : ConditionType::kBlocked};
}

/// `held` is the active operation if the hold keeps it. Its timer starts again with each node that is done, where the
/// hold of a rollout's last node is as old as the rollout.
bool is_normal_step(const state::Hold& hold, const state::Cluster& cluster, const state::Operation* held, Time now) {
  // A restore into a new cluster waits for its start, whose own holds tell if that is stuck.
  if (!cluster.bootstrapped() && cluster.phase() == state::CLUSTER_PHASE_RUNNING &&
      hold.rule().starts_with("side_operation_"))
    return true;
  if (hold.rule() == rule::kWaitsForOwnAgent || hold.rule() == rule::kWaitsForKeptVolume ||
      hold.rule() == rule::kWaitsForRoomToGrow)
    return now - from_us(hold.since_at_us()) < kOfferPatience;
  // Gateways move on by themselves. Other clients need a person.
  if (hold.rule() == rule::kClientsUseItsAddress) return now - from_us(hold.since_at_us()) < kOfferPatience;
  if (!class_of(hold).is_step) return false;
  if (cluster.transfers().shards().stalled() || cluster.transfers().snapshot().stalled()) return false;
  // A copy may take days, and has a rule of its own for a stall.
  if (cluster.has_following() && hold.rule() == rule::kSideOperationWaitsForShards) return true;
  const Duration lasts =
      held != nullptr ? command::blocked_for(cluster, *held, hold.rule(), now) : now - from_us(hold.since_at_us());
  return lasts < kStepPatience || state::is_advancing(cluster, kStepPatience, now);
}

/// Before 7.0 a master that was cut off when the other of two left may have stored that two are needed. What is stored
/// rules over what it is started with, so a restart changes nothing; a second master does (tried with 2.3.3).
bool may_lack_the_vote_of_one_that_left(const state::Cluster& cluster) {
  if (reconcile::keeps_voting_configuration(cluster.spec().version())) return false;
  std::uint32_t masters = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (state::is_master_eligible(group)) masters += group.count();
  }
  return masters == 1;
}

/// A smaller node helps only where an agent lacks resources.
Remedy remedy_for_placement(const state::Hold& hold, Remedy usual) {
  const auto counts = [&](std::string_view prefix) {
    return std::ranges::any_of(hold.basis(), [&](const model::Figure& one) { return one.name().starts_with(prefix); });
  };
  if (counts("lacks_") || !counts("agent_already_has_a_node")) return usual;
  return {"Each node needs a machine of its own: ask for fewer nodes, or add machines.", usual.command};
}

Remedy remedy_for_silence(const state::Cluster& cluster) {
  // A restart does not help a node that does not start.
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING ||
      std::ranges::any_of(cluster.nodes(), &state::Node::has_failure))
    return traits_of(ConditionType::kSilent).remedy;
  static const std::string restart =
      "If the cluster does not recover by itself, restart it (esaas cluster restart {cluster}). An administrator can "
      "allow the restart to stop unresponsive nodes with esaas operation override OPERATION health_unknown --why ... .";
  static const std::string add_a_vote =
      restart +
      " If its only master was one of two before and was cut off when the other left, it waits for a second vote, and "
      "no restart ends that: give its group 2 masters until it answers (esaas cluster scale, or an undo of the scale).";
  return {may_lack_the_vote_of_one_that_left(cluster) ? add_a_vote : restart};
}

}  // namespace

bool is_shown(const state::Hold& hold, const state::Cluster& cluster, Time now) {
  // New words, such as a report of progress, make a hold young again while the wait goes on.
  if (command::longest_block(cluster, hold.rule(), now) >= kShownAfter) return true;
  // Each failed try begins the first two anew, so they may never become old.
  return from_us(hold.since_at_us()) + kShownAfter <= now || hold.rule() == rule::kWaitsAfterFailure ||
         hold.rule() == rule::kWaitsForMesosAnswer || traits_of(class_of(hold).type).severity == Severity::kCritical;
}

void report_holds(const state::Cluster& cluster, const state::Operation* active, Time now, const Reporter& reporter) {
  for (const state::Hold& hold : cluster.holds()) {
    if (!is_shown(hold, cluster, now)) continue;
    const auto* held = active != nullptr && command::holds_operation(hold, *active, cluster) ? active : nullptr;
    HoldClass kind = class_of(hold);
    if (kind.type == ConditionType::kBlocked && is_normal_step(hold, cluster, held, now))
      kind = {ConditionType::kWaiting};
    if (hold.rule() == rule::kHealthUnknown) kind.remedy = remedy_for_silence(cluster);
    if (hold.rule() == rule::kWaitsForOffer) kind.remedy = remedy_for_placement(hold, kind.remedy);
    if (const state::Node* node = state::find_node(cluster, hold.node());
        hold.rule() == rule::kWaitsAfterFailure && node != nullptr && node->task().state() == model::TASK_STATE_ERROR)
      kind.remedy = kRemedyAtPlatform;
    Condition& condition = reporter.add(kind.type, [&hold] { return hold.why(); }, hold.since_at_us());
    if (!kind.remedy.text.empty()) condition.remedy = kind.remedy;
    if (hold.rule() == rule::kWritesLackCopies || hold.rule() == rule::kWritesAreBlocked)
      condition.severity = Severity::kCritical;
    condition.source = &hold;
    condition.node = hold.node();
    condition.rule = model::block_name(hold.rule());
    condition.id = std::hash<std::string>()(hold.rule());
    condition.is_root_cause = hold.rule() == rule::kWaitsAfterFailure || hold.rule() == rule::kAnswerIsTooLarge ||
                              hold.rule() == rule::kWaitsForPlatform;
    const auto named = std::ranges::find(hold.basis(), "operation", &model::Figure::name);
    if (held != nullptr) condition.operation = held->id();
    if (named != hold.basis().end()) condition.operation = named->value();
  }
}

}  // namespace esaas::reports
