#include "reconcilers/nodes/rules/checks.h"

#include <algorithm>
#include <utility>

#include "reconcilers/plan/facts/disk_room.h"
#include "reconcilers/plan/facts/health.h"
#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/facts/votes.h"
#include "reconcilers/plan/requests/index_replicas.h"
#include "reconcilers/plan/voter_id.h"

namespace esaas::reconcile::checks {

using state::Node;

namespace {

/// It was started again and may join at any moment: the vote of an absent node may be its own.
bool may_get_its_vote_back(const View& view, const Node& node) {
  const std::vector<std::string>* voters = voters_of(view);
  return voters != nullptr && std::ranges::any_of(*voters, is_id) && view.is_master_eligible(node) &&
         !is_joined(node) && view.now() < from_us(node.task().launched_at_us()) + view.settings().join_patience;
}

Refusal must_join_first() { return {"The node is starting, and must join to hand its vote over.", {}}; }

}  // namespace

std::optional<Refusal> health_known(const View& view, const Node&) { return refuse_unknown_health(view); }

std::optional<Refusal> health_known_without(const View& view, const Node& node) {
  if (view.fresh() == nullptr) return std::nullopt;
  const gate::Doubt doubt = view.doubt_about(node);
  if (doubt == gate::Doubt::kMetadataIsNewer && view.holds_data(node))
    return Refusal{"The masters were lost, and the new ones may not list the indices on this volume.", {}};
  const bool is_starting = doubt == gate::Doubt::kPrimaryIsMissing && view.is_known_and_not_red();
  if (doubt != gate::Doubt::kOutdated && !is_starting) return std::nullopt;
  return Refusal{"The cluster has not yet reported its health without the nodes that have stopped.", {}};
}

std::optional<Refusal> not_red(const View& view, const Node& node) {
  // Without an answer, an override of health_unknown is enough only for a node that comes back.
  const bool leaves = node.removing() || !may_run(node);
  if (view.is_known_and_not_red() || (view.fresh() == nullptr && !leaves)) return std::nullopt;
  const std::string why = leaves
                              ? "The cluster is red: some primary is not active, so no node may leave."
                              : "The cluster is red: some primary is not active, and this node may be needed for it.";
  return Refusal{why + (view.fresh() == nullptr ? "" : indices_without_primary(*view.fresh())) + why_unassigned(view),
                 health_basis(view)};
}

std::optional<Refusal> no_closed_indices(const View& view, const Node& node) {
  if (view.fresh() == nullptr || !view.holds_data(node) || view.fresh()->closed_indices.empty()) return std::nullopt;
  const auto& closed = view.fresh()->closed_indices;
  return Refusal{"Closed indices do not move away from a node that leaves. Open or delete " + listed(closed, 10) + ".",
                 {figure("closed_indices", closed.size())}};
}

/// A copy can leave only to a node that stays, and that may take it.
std::optional<Refusal> room_for_all_copies(const View& view, const Node& node) {
  if (view.fresh() == nullptr || !view.holds_data(node)) return std::nullopt;
  return refuse_shards_without_room(*view.fresh(), departure_of(view, node));
}

/// The same, and before anything moves: a cluster that has no room for another index is of no use.
std::optional<Refusal> room_for_more(const View& view, const Node& node) {
  if (auto refusal = room_for_all_copies(view, node)) return refusal;
  if (view.fresh() == nullptr || !view.holds_data(node)) return std::nullopt;
  return refuse_full_cluster(view.cluster(), *view.fresh(), departure_of(view, node));
}

/// Disks are asked for while some node leaves (questions.h).
std::optional<Refusal> room_on_disks(const View& view, const Node& node) {
  if (view.fresh() == nullptr || !view.holds_data(node) || !node.ever_joined() || copies_to_move(view, node) == 0) {
    return std::nullopt;
  }
  return refuse_drain_without_disk(view.cluster(), *view.fresh(), std::array{&node});
}

/// A drained node that starts again for its vote can get shards before it is excluded again.
std::optional<Refusal> room_for_copies_left(const View& view, const Node& node) {
  if (node.drain() != state::DRAIN_STATUS_FINISHED || copies_to_move(view, node) == 0) return std::nullopt;
  return room_for_all_copies(view, node);
}

std::optional<Refusal> no_copy_left(const View& view, const Node& node) {
  if (!view.holds_data(node)) return std::nullopt;
  if (copies_to_move(view, node) > 0) return refuse_while_moving(view, node);
  // An older list that was long on its way may have come last.
  if (view.fresh() == nullptr || !view.fresh()->excluded_nodes) return std::nullopt;
  if (std::ranges::find(*view.fresh()->excluded_nodes, node.name()) != view.fresh()->excluded_nodes->end()) {
    return std::nullopt;
  }
  return Refusal{"The node is not excluded from allocation any more: shards may be moving back to it.", {}};
}

std::optional<Refusal> not_the_last_copy(const View& view, const Node& node) {
  const std::optional<ShardKey> shard = last_copies_on(view, node).any;
  if (!shard) return std::nullopt;
  Refusal refusal{"The node holds the last started copy of shard " + name_of(*shard) + ".", health_basis(view)};
  refusal.basis.push_back(shard_figure(*shard));
  return refusal;
}

/// The master lists a node that has died or hangs for up to a minute, with its copies as started. The node's own
/// answer is newer evidence. It is asked for while some node leaves (questions.h).
std::optional<Refusal> other_copies_answer(const View& view, const Node& node) {
  if (view.fresh() == nullptr || !view.holds_data(node) || view.copies_on(node) == 0) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (other.removing() || !view.holds_data(other)) continue;
    const bool answers = std::ranges::binary_search(view.fresh()->node_infos, other.name(), {}, &NodeInfo::name);
    if (answers || view.copies_on(other) == 0) continue;
    return Refusal{other.name() + " does not answer, so the replicas on this node may be the last copies.", {}};
  }
  return std::nullopt;
}

std::optional<Refusal> quorum_stays(const View& view, const Node& node) {
  if (!view.is_master_eligible(node)) return std::nullopt;
  const VoteCount votes = count_votes(view, node);
  if (votes.needed > 0 && votes.others >= votes.needed) return std::nullopt;
  return Refusal{"Without the node there would be too few masters for an election.",
                 {figure("other_masters", votes.others), figure("needed", votes.needed)}};
}

/// A new master gets a vote as it joins, before any answer tells of it. Several that are stopped just then take the
/// majority with them.
std::optional<Refusal> not_about_to_vote(const View& view, const Node& node) {
  if (!view.is_master_eligible(node) || !keeps_voting_configuration(view) || !view.has_formed()) return std::nullopt;
  if (node.task().state() != model::TASK_STATE_RUNNING) return std::nullopt;
  if (view.now() >= from_us(node.task().state_since_at_us()) + view.settings().join_patience) return std::nullopt;
  return must_join_first();
}

std::optional<Refusal> vote_is_handed_over(const View& view, const Node& node) {
  if (may_get_its_vote_back(view, node)) return must_join_first();
  if (!may_have_vote(view, node)) return std::nullopt;
  std::string why = "The node is still in the voting configuration and must be excluded before it leaves.";
  if (keeps_lost_vote(view)) {
    why +=
        " A removed master also still has a vote, which Elasticsearch before 7.8 does not withdraw: scale the group "
        "out by one node, which gets that vote, and in again afterwards.";
  }
  return Refusal{std::move(why), {}};
}

std::optional<Refusal> masters_have_joined(const View& view, const Node& node) {
  if (!view.is_master_eligible(node)) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || other.attempt() == 0 || !view.is_master_eligible(other)) continue;
    if (is_out_of_sight(other) || (other.removing() && !may_run(other))) continue;
    if (is_joined(other) && view.is_listed(other)) continue;
    return Refusal{other.name() + " has not joined again, and may need this node's vote until it has.", {}};
  }
  return std::nullopt;
}

}  // namespace esaas::reconcile::checks
