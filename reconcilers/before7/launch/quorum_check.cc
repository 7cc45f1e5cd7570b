#include "reconcilers/before7/launch/quorum_check.h"

#include <algorithm>

#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// The quorum was raised for the new one, and one of the others was lost before it could start: those that are left
/// lack one vote. They would have elected one of them by the old value, so they have heard the new one, whether or not
/// its answer came. Likewise they have not heard a lower one that was on its way.
bool lacks_its_vote(const View& view, std::uint32_t needed) {
  const std::uint32_t required =
      std::max(view.cluster().minimum_master_nodes_intended(), view.cluster().minimum_master_nodes_applied());
  if (!view.has_no_master() || required < needed) return false;
  std::uint32_t votes = 0;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.is_master_eligible(node) || node.task().state() != model::TASK_STATE_RUNNING) continue;
    // It may be empty, and with the new one elect a master that lacks the newest state.
    if (!is_joined(node)) return false;
    ++votes;
  }
  return votes + 1 == required;
}

/// A cluster that was never seen takes no setting, so each master has the quorum that it was started with.
bool outgrows_first_quorum(const View& view, const Node& master) {
  if (view.has_formed() || !view.is_master_eligible(master)) return false;
  const auto masters_at = [&](std::uint64_t seq) {
    return static_cast<std::uint32_t>(std::ranges::count_if(view.cluster().nodes(), [&](const Node& node) {
      return view.is_master_eligible(node) && (!node.removing() || may_run(node)) && node.added_seq() <= seq;
    }));
  };
  const std::uint32_t masters = masters_at(master.added_seq());
  return masters > 2 && std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
           if (!view.is_master_eligible(other) || !may_run(other)) return false;
           if (other.removing()) return master.attempt() == 0 && !view.has_no_master();
           return 2 * quorum(masters_at(other.task().launch_seq())) <= masters;
         });
}

}  // namespace

std::optional<Refusal> refuse_launch_under_quorum(const View& view, const Node& node) {
  constexpr char kRaiseFirst[] = "minimum_master_nodes must be raised before one more master-eligible node starts.";
  if (outgrows_first_quorum(view, node)) return Refusal{kRaiseFirst, {}};
  if (!is_new_master(view, node)) return std::nullopt;
  const MasterCount masters = count_masters(view);
  const std::uint32_t needed = quorum(masters.to_be_ready_for);
  if (lacks_its_vote(view, needed)) return std::nullopt;
  // A single master may be silent for want of the vote of one that left, and this node is that vote.
  const bool is_second = masters.possible <= 1;
  if (auto refusal = is_second ? std::nullopt : refuse_unjoined_masters(masters)) return refusal;
  if (view.fresh() != nullptr && waits_for_quorum_of_two(view, node) &&
      !std::ranges::contains(view.cluster().exclusions_applied(), node.name())) {
    return Refusal{"A second master-eligible node is excluded from allocation first, until the quorum is two.", {}};
  }
  if (is_second || masters.in_force_min >= needed) return std::nullopt;
  return Refusal{kRaiseFirst, {figure("needed", needed), figure("in_force", masters.in_force_min)}};
}

}  // namespace esaas::reconcile
