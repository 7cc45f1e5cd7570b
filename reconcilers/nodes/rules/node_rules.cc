#include "reconcilers/nodes/rules/node_rules.h"

#include <algorithm>
#include <array>
#include <utility>

namespace esaas::reconcile {
namespace {

using state::Node;

struct Row {
  NodeRule rule;
  unsigned steps;
};

constexpr unsigned at(std::same_as<Before> auto... steps) { return ((1U << std::to_underlying(steps)) | ...); }

constexpr char kNeedsAnswer[] = "Without an answer from Elasticsearch, no step can be assumed safe.";
constexpr char kNeedsRoom[] = "A drain that can never end must not begin.";
constexpr char kNeedsCopy[] = "A shard is unavailable while its last started copy is down.";
constexpr char kNeedsTurn[] = "Two nodes that stop together may hold both copies of a shard.";
constexpr char kNeedsVote[] = "A voting node that disappears still counts towards the required majority.";
constexpr char kNeedsQuorum[] = "Without a quorum the cluster has no master and does nothing.";
constexpr char kNeedsHealth[] = "The cluster must regain its previous health between two restarts.";

/// In the order in which they are asked.
constexpr auto kTable = [] {
  using enum Before;
  using namespace checks;
  constexpr unsigned kRolling = at(kPreparing, kRestart);
  constexpr unsigned kLeaving = at(kExclusion, kDrain, kLeave, kGivingUp, kRelease);
  constexpr unsigned kMember = kRolling | kLeaving | at(kFullRestart, kGrowth, kMaintenance, kReplacement);
  return std::to_array<Row>({
      {{rule::kHealthUnknown, kNeedsAnswer, health_known}, kMember},
      {{rule::kHealthUnknown, kNeedsAnswer, health_known_unless_new}, at(kOutsiderRestart)},
      {{rule::kHealthUnknown, kNeedsAnswer, health_known_without}, at(kGivingUp)},
      {{rule::kClusterIsNotRed, "In a red cluster any node may hold the only copy of a shard.", not_red}, kMember},
      {{rule::kLeftNodeMayComeBack, "In a red cluster a node that was lost may hold the only copy of a shard.",
        may_come_back},
       at(kOutsiderRestart)},
      {{rule::kVersionsWorkTogether, "A node with an incompatible version cannot rejoin the cluster.",
        versions_work_together},
       kRolling | at(kOutsiderRestart, kRescue)},
      {{rule::kNoSnapshotInProgress, "A snapshot loses the shards of a node that stops.", no_snapshot},
       kRolling | at(kFullRestart, kGrowth)},

      {{rule::kClosedIndicesDoNotMove, "Elasticsearch before 7.2 neither shows nor moves the shards of closed indices.",
        no_closed_indices},
       kLeaving},
      {{rule::kTooFewNodesForReplicas, kNeedsRoom, room_for_all_copies}, at(kDrain)},
      {{rule::kTooFewNodesForReplicas, kNeedsRoom, room_for_more}, at(kExclusion)},
      {{rule::kTooLittleDiskForShards, "Disks that fill up stop every index on them.", room_on_disks}, at(kExclusion)},
      {{rule::kKeepsLastStartedCopy, kNeedsCopy, not_the_last_copy}, at(kLeave)},
      {{rule::kTooFewNodesForReplicas, kNeedsRoom, room_for_copies_left}, at(kLeave)},
      {{rule::kDrainWaitsForShards, "A node leaves only when it is empty.", no_copy_left}, at(kLeave)},
      {{rule::kHealthUnknown, kNeedsAnswer, other_copies_answer}, at(kLeave)},

      {{rule::kOneNodeAtATime, kNeedsTurn, within_budget},
       kRolling | at(kOutsiderRestart, kRescue, kFullRestart, kGrowth, kLeave)},
      {{rule::kOneNodeAtATime, kNeedsTurn, none_is_starting}, at(kGrowth, kLeave)},
      {{rule::kOneNodeAtATime, kNeedsTurn, none_is_stopping}, at(kRejoin)},
      {{rule::kOneCompanionAtATime, "Redundant instances must not be down at the same time.", companion_at_a_time},
       at(kCompanionStop)},
      {{rule::kAnotherProxyServes, "The cluster's address must answer all the time.", another_proxy_serves},
       at(kCompanionStop)},

      {{rule::kRestartedNodesHaveJoined, "While one node is still missing, no second node may stop.",
        others_have_joined},
       kRolling},
      {{rule::kNoPrimaryIsStarting, "A starting primary may need the data on this node.", no_primary_starts},
       kRolling | at(kFullRestart)},
      {{rule::kDataNodesBeforeMasters, "A node of an older version cannot join a master of a newer one.",
        data_before_masters},
       kRolling},
      {{rule::kRestartedNodesHaveTheirPlugins, "A plugin that fails to install must not break one node after another.",
        plugins_were_installed},
       at(kPreparing)},
      {{rule::kShardsAreAssignedAgain, kNeedsHealth, shards_assigned_again}, at(kPreparing)},

      {{rule::kOneMasterAtATime, "With two masters down, the cluster may lose its quorum.", masters_joined}, kRolling},
      {{rule::kMastersHaveJoinedFirst,
        "A starting master expects a fixed number of votes, so no voter may leave meanwhile.", masters_have_joined},
       at(kRelease)},
      {{rule::kVoteIsHandedOver, kNeedsVote, vote_is_handed_over}, at(kLeave)},
      {{rule::kVoteIsHandedOver, kNeedsVote, not_about_to_vote}, at(kUnjoinedLeave)},
      {{rule::kKeepsQuorumOfMasters, kNeedsQuorum, quorum_stays}, at(kGrowth, kMaintenance, kLeave)},
      {{rule::kKeepsQuorumOfMasters, kNeedsQuorum, quorum_stays_if_it_can}, kRolling},

      {{rule::kKeepsLastStartedCopy, kNeedsCopy, another_copy_started}, kRolling},
      {{rule::kKeepsLastStartedCopy, kNeedsCopy, not_the_last_copy}, at(kGrowth)},
      {{rule::kShardsAreAssignedAgain, kNeedsHealth, shards_assigned_again}, at(kGrowth)},
  });
}();

std::vector<NodeRule> rules_at(unsigned steps) {
  std::vector<NodeRule> rules;
  for (const Row& row : kTable) {
    if ((row.steps & steps) != 0) rules.push_back(row.rule);
  }
  return rules;
}

}  // namespace

std::span<const NodeRule> rules_for(Before step) {
  static const auto by_step = [] {
    std::array<std::vector<NodeRule>, std::to_underlying(Before::kHarmlessStop) + 1> rules;
    for (unsigned index = 0; index < rules.size(); ++index) rules[index] = rules_at(1U << index);
    return rules;
  }();
  return by_step[std::to_underlying(step)];
}

std::vector<NodeRule> all_node_rules() { return rules_at(~0U); }

bool is_allowed(Before step, const View& view, Draft& draft, const Node& node) {
  auto refusal = first_refusal(step, view, node);
  if (refusal) draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  return !refusal;
}

bool restarts_in_silence(const View& view, const Node& node) {
  if (node.restart_seq() <= node.task().inputs().restart_seq() || !view.is_master_eligible(node)) return false;
  if (view.fresh() != nullptr || view.cluster().health().status() != model::HEALTH_STATUS_UNKNOWN) return false;
  if (view.now() < from_us(view.cluster().health_since_at_us()) + view.settings().unanswered_max) return false;
  return view.has_no_master() || std::ranges::none_of(view.cluster().nodes(), [&](const Node& other) {
           return &other != &node && view.is_master_eligible(other);
         });
}

}  // namespace esaas::reconcile
