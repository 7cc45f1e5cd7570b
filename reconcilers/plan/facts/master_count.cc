#include "reconcilers/plan/facts/master_count.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {

namespace {

using state::Node;

bool is_gone_for_good(const Node& node) {
  const bool may_start_again = node.has_kept_volume() || (has_place(node) && !is_given_up(node));
  return node.removing() && !may_run(node) && !may_start_again;
}

}  // namespace

MasterCount count_masters(const View& view) {
  MasterCount count;
  std::uint32_t staying = 0;  // of the possible ones: a node that leaves may never vote again
  for (const Node& node : view.cluster().nodes()) {
    if (!view.is_master_eligible(node)) continue;
    if (!node.removing()) ++count.planned;
    if (is_joined(node) && view.is_listed(node)) ++count.joined;
    if (node.attempt() > 0) {
      if (is_gone_for_good(node)) continue;
      ++count.possible;
      if (!node.removing()) ++staying;
      if (!node.ever_joined()) ++count.never_joined;
      if (!node.removing() && !may_run(node) && (!has_place(node) || is_unscheduled(node))) ++count.without_machine;
    } else if (!node.removing() && has_place(node) && !is_unscheduled(node) && count.next == nullptr &&
               view.has_formed()) {
      count.next = &node;
    }
  }
  count.to_be_ready_for = count.possible + (count.next != nullptr ? 1 : 0);
  count.start_together = !view.cluster().bootstrapped() && (!view.has_formed() || quorum(count.planned) <= staying);
  if (count.start_together) count.to_be_ready_for = std::max(count.to_be_ready_for, count.planned);
  const std::uint32_t applied = view.cluster().minimum_master_nodes_applied();
  const std::uint32_t seen = view.fresh() == nullptr ? applied : view.fresh()->minimum_master_nodes.value_or(applied);
  count.in_force_min = std::min(applied, seen);
  count.in_force_max = std::max(applied, seen);
  return count;
}

bool is_new_master(const View& view, const Node& node) {
  return node.attempt() == 0 && view.has_formed() && view.is_master_eligible(node);
}

std::optional<Refusal> refuse_unjoined_masters(const MasterCount& masters) {
  if (masters.joined >= masters.possible) return std::nullopt;
  return Refusal{lacks_only_machines(masters)
                     ? "A master-eligible node that has no machine must join before one more starts. If no machine is "
                       "free, add one or scale in."
                     : "Every master-eligible node must be joined before one more starts.",
                 {figure("joined", masters.joined), figure("could_be_up", masters.possible)}};
}

bool lacks_only_machines(const MasterCount& masters) {
  return masters.joined > 0 && masters.joined + masters.without_machine >= masters.possible;
}

const model::NodeGroup* group_that_lends_a_vote(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (view.fresh() != nullptr || keeps_voting_configuration(view)) return nullptr;
  const model::NodeGroup* lender = nullptr;
  std::uint32_t wanted = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_master_eligible(group) || group.count() == 0) continue;
    wanted += group.count();
    if (lender == nullptr) lender = &group;
  }
  const auto leaving = std::ranges::count_if(cluster.nodes(), [&](const Node& node) {
    return view.is_master_eligible(node) && node.removing() && node.attempt() > 0 && !is_gone_for_good(node);
  });
  const bool is_short = wanted + leaving + 1 == cluster.minimum_master_nodes_applied();
  return is_short && (view.has_no_master() || count_masters(view).planned > wanted) ? lender : nullptr;
}

bool needs_no_stored_quorum(const View& view) {
  if (view.cluster().minimum_master_nodes_intended() != 0 || count_masters(view).possible != 1) return false;
  return view.fresh() == nullptr || view.fresh()->minimum_master_nodes.value_or(0) == 0;
}

bool waits_for_quorum_of_two(const View& view, const Node& node) {
  if (node.ever_joined() && !std::ranges::contains(view.cluster().exclusions_intended(), node.name())) return false;
  if (node.removing() || !view.is_master_eligible(node) || !view.holds_data(node)) return false;
  if (view.cluster().minimum_master_nodes_applied() == 0 && !view.cluster().bootstrapped()) return false;
  if (keeps_voting_configuration(view)) return false;
  const MasterCount masters = count_masters(view);
  if (masters.in_force_min > 1) return false;
  return node.attempt() == 0 ? masters.next == &node && masters.possible == 1 : masters.possible > 1;
}

}  // namespace esaas::reconcile
