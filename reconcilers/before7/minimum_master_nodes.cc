#include "reconcilers/before7/minimum_master_nodes.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {
namespace {

using state::Node;

event::Event intended(std::uint32_t value) {
  event::Event event;
  event.mutable_minimum_master_nodes_intended()->set_value(value);
  return event;
}

/// Its kill was lost, and a rule keeps it from being sent again: maybe for want of a replica that only the quorum lets
/// in.
bool stays_for_now(const View& view, const Node& node) {
  return !node.removing() && view.now() >= from_us(node.task().kill_intended_at_us()) + view.settings().kill_repeat &&
         first_refusal(Before::kRestart, view, node);
}

std::uint32_t masters_being_stopped(const View& view, const Draft& draft) {
  return static_cast<std::uint32_t>(std::ranges::count_if(view.cluster().nodes(), [&](const Node& node) {
    return view.is_master_eligible(node) && is_joined(node) && view.is_listed(node) &&
           (draft.stops(node.name()) || (node.task().kill_intended() && !stays_for_now(view, node)));
  }));
}

std::uint32_t wanted_value(const View& view, const MasterCount& masters, bool one_leaves) {
  const std::uint32_t value = quorum(masters.to_be_ready_for);
  // While it is paused nobody is stopped: two masters with a quorum of one, and a cut between them, would be two
  // clusters.
  if (!one_leaves || view.is_paused() || masters.next != nullptr || masters.possible < 2) return value;
  // A raise is confirmed first. Otherwise the earlier value would pass for the confirmation of the lower one.
  if (value == view.cluster().minimum_master_nodes_intended() && value > masters.in_force_max) return value;
  return std::min(value, masters.possible - 1);
}

}  // namespace

std::uint32_t minimum_master_nodes_at_launch(const View& view, const Node& node) {
  const MasterCount masters = count_masters(view);
  const auto has_left_for_good = [&](const Node& other) {
    return state::is_outside(other) && view.is_master_eligible(other) && other.task().kill_intended() &&
           !other.task().joined();
  };
  const bool is_the_only_one =
      node.ever_joined() && masters.possible == 2 &&
      (masters.never_joined == 1 || std::ranges::any_of(view.cluster().nodes(), has_left_for_good));
  if (is_the_only_one && view.cluster().minimum_master_nodes_intended() <= 1) return 1;
  const bool is_new = node.attempt() == 0 && view.is_master_eligible(node);
  const std::uint32_t present = masters.possible + (is_new ? 1 : 0);
  return quorum(masters.start_together ? std::max(present, masters.planned) : present);
}

void reconcile_minimum_master_nodes(const View& view, Draft& draft, bool one_leaves) {
  const state::Cluster& cluster = view.cluster();
  if (view.fresh() == nullptr || !view.has_formed()) return;
  if (keeps_voting_configuration(view) && !is_led_by_an_older_master(view)) return;
  const MasterCount masters = count_masters(view);
  if (masters.possible == 0) return;
  const std::uint32_t wanted = wanted_value(view, masters, one_leaves);
  // The vote of one that is being stopped would be missing a moment later.
  if (wanted > masters.joined - (wanted > masters.in_force_max ? masters_being_stopped(view, draft) : 0)) {
    if (wanted != masters.in_force_min) draft.check_soon();
    return;
  }
  if (wanted == 1 && needs_no_stored_quorum(view)) return;
  if (cluster.minimum_master_nodes_intended() != wanted) {
    draft.act(action::kSetMinimumMasterNodes, intended(wanted));
  } else if (masters.in_force_min != wanted || masters.in_force_max != wanted) {
    draft.repeat(intended(wanted));
    draft.check_soon();
  }
}

}  // namespace esaas::reconcile
