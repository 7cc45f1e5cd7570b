#include "core/commands/overridable.h"

#include <algorithm>
#include <array>
#include "core/model/rule_ids.h"

namespace esaas::command {
namespace {

struct Binding {
  std::string_view rule;
  std::string_view why;
};

// An override may accept a loss: the last copy of a shard, the quorum for a while, even what nobody can tell because
// the cluster is silent (design law 10; without it a cluster that a wrong setting made silent could never be mended).
// It can not make Mesos give what it has not given, or let two masters be elected, which corrupts without a word.
constexpr std::string_view kOutside = "it waits for the platform, and the operation cannot proceed without that";
constexpr std::string_view kPlatform = "it waits for a platform, and the operation cannot proceed without that";
constexpr std::string_view kCatalogue = "a version that is not in the catalogue cannot be started";
constexpr std::string_view kTwoMasters =
    "two elected masters would both accept writes, and those of one would be silently lost";
constexpr std::string_view kVersions = "nodes of the two versions do not work together";
constexpr std::string_view kPaused = "the operation is paused: continue it instead";
constexpr std::string_view kRefused =
    "Elasticsearch itself refuses the request: fix the cause in its error message, and the next retry will succeed";
constexpr std::string_view kBeside =
    "it only reports what a side operation is waiting for: cancel the operation to stop waiting";
constexpr std::string_view kCalendar = "it holds a whole campaign: use esaas campaign override instead";
constexpr std::string_view kOwner = "only the owner of the old nodes can start, stop or change them";
constexpr std::string_view kNoRule = "it only reports what the operation is waiting for, which cannot be skipped";

constexpr std::array kBinding{
    Binding{"frozen", kCalendar},
    Binding{rule::kWaitsForWindow, kCalendar},
    Binding{rule::kWaitsForDowntime, "the machine may stop at any moment: return the agent instead"},
    Binding{rule::kOperationPaused, kPaused},
    Binding{rule::kSideOperationPaused, kPaused},
    Binding{rule::kSideOperationWaitsForHealth, kBeside},
    Binding{rule::kSideOperationWaitsForResume, kBeside},
    Binding{rule::kSideOperationWaitsForAnother, kBeside},
    Binding{rule::kSideOperationWaitsForSecurity, kBeside},
    Binding{rule::kSideOperationWaitsForShards, kBeside},
    Binding{rule::kSideOperationWaitsForRepository, kBeside},
    Binding{rule::kSideOperationWaitsForSnapshot, kBeside},
    Binding{rule::kElasticsearchDoesNotAnswer, kBeside},
    Binding{rule::kElasticsearchRefusesSetting, kRefused},
    Binding{rule::kWaitsForOffer, kOutside},
    Binding{rule::kWaitsForOwnAgent, kOutside},
    Binding{rule::kWaitsForPlatform, kPlatform},
    Binding{rule::kWaitsForOtherNetwork, kPlatform},
    Binding{rule::kWaitsForOldNode, kOwner},
    Binding{rule::kOldNodeMayStop, kOwner},
    Binding{rule::kOldNodeHasReturned, kOwner},
    Binding{rule::kUnknownMember, kOwner},
    Binding{rule::kWaitsForKeptVolume, kOutside},
    Binding{rule::kWaitsForUnreachableTask, kOutside},
    Binding{rule::kWaitsForMesosAnswer, kOutside},
    Binding{rule::kWaitsForRoomToGrow, kOutside},
    Binding{rule::kGrowthIsNotOnOffer, kOutside},
    Binding{rule::kReleaseIsRefused, kOutside},
    Binding{rule::kVersionInTheCatalogue, kCatalogue},
    Binding{rule::kVersionCanBeLaunched, kCatalogue},
    Binding{rule::kVersionsWorkTogether, kVersions},
    Binding{rule::kAllNodesStopFirst, kVersions},
    Binding{rule::kAllMastersPlacedFirst, kTwoMasters},
    Binding{rule::kOneNewMasterAtATime, kTwoMasters},
    Binding{rule::kMinimumMasterNodesFirst, kTwoMasters},
    Binding{rule::kKeysAreMissing, "the node could not join the others: restore the keys, or restart all nodes"},
    Binding{rule::kWaitsForNewestCopy, "later writes would be lost: start the node that is away, or declare it lost"},
};

// Each protects from a loss that an administrator may know not to be one, or accept.
constexpr std::array<std::string_view, 29> kOverridable{
    rule::kAnotherProxyServes,     rule::kClosedIndicesDoNotMove,   rule::kClusterIsNotRed,
    rule::kDataNodesBeforeMasters, rule::kDrainWaitsForShards,      rule::kHealthUnknown,
    rule::kKeepsLastStartedCopy,   rule::kKeepsQuorumOfMasters,     rule::kLeftNodeMayComeBack,
    rule::kMastersHaveJoinedFirst, rule::kNoPrimaryIsStarting,      rule::kNoSnapshotInProgress,
    rule::kNodesThatKeepDataFirst, rule::kOneCompanionAtATime,      rule::kOneMasterAtATime,
    rule::kOneNodeAtATime,         rule::kRestartedNodesHaveJoined, rule::kRestartedNodesHaveTheirPlugins,
    rule::kShardsAreAssignedAgain, rule::kTooFewNodesForReplicas,   rule::kTooLittleDiskForShards,
    rule::kVoteIsHandedOver,       rule::kWaitsAfterFailure,        rule::kWaitsForRehearsal,
    rule::kRehearsalWaitsForRoom,  rule::kWaitsForRecoveryGuard,    rule::kWaitsForWritesToEnd,
    rule::kClientsUseItsAddress,   rule::kDirectClientsAreSeen,
};

}  // namespace

std::string_view why_never_overridden(std::string_view rule) {
  if (std::ranges::find(kOverridable, rule) != kOverridable.end()) return {};
  const auto found = std::ranges::find(kBinding, rule, &Binding::rule);
  return found == kBinding.end() ? kNoRule : found->why;
}

std::vector<std::string_view> rules_with_an_answer() {
  std::vector<std::string_view> rules(kOverridable.begin(), kOverridable.end());
  for (const Binding& binding : kBinding) rules.push_back(binding.rule);
  return rules;
}

}  // namespace esaas::command
