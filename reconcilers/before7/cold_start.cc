#include "reconcilers/before7/cold_start.h"

#include <algorithm>
#include <utility>

#include "reconcilers/before7/launch/added_node.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A node forgets a master that fails, and then has only the addresses of its launch. No restart helps while the master
/// waits for another node too.
bool has_outlived_its_masters(const View& view, const Node& node) {
  return std::ranges::all_of(view.cluster().nodes(), [&](const Node& other) {
    if (view.is_master_eligible(other) && has_place(other) && other.place_seq() < node.task().launch_seq())
      return false;
    return &other == &node || !other.ever_joined() || !may_join_with_data(view, other) ||
           other.task().state() == model::TASK_STATE_RUNNING;
  });
}

}  // namespace

bool is_in_cold_start(const View& view, const Node& node) {
  const state::Task& task = node.task();
  return task.inputs().has_awaited_data_nodes() && task.state() == model::TASK_STATE_RUNNING && !task.joined() &&
         !task.has_left_at_us() && view.fresh() == nullptr &&
         view.cluster().health().status() == model::HEALTH_STATUS_UNKNOWN &&
         view.now() >= from_us(std::max(task.state_since_at_us(), view.cluster().health_since_at_us())) +
                           view.settings().unanswered_max;
}

bool hold_cold_start(const View& view, Draft& draft) {
  const auto& nodes = view.cluster().nodes();
  if (std::ranges::none_of(nodes, [&](const Node& node) { return is_in_cold_start(view, node); })) return false;
  const auto away = std::ranges::find_if(nodes, [&](const Node& node) {
    return node.ever_joined() && may_join_with_data(view, node) && node.task().state() != model::TASK_STATE_RUNNING;
  });
  if (away == nodes.end()) return false;
  draft.hold(rule::kWaitsForMaster, "",
             {"The cluster starts when node " + away->name() + " is back, because it may have the newest writes." +
                  how_to_give_up(view, away->name()),
              {}},
             view.now() + std::chrono::minutes{1});
  return true;
}

bool awaits_lost_data_nodes(const View& view, const Node& node) {
  if (!view.is_not_recovered() || !is_in_cold_start(view, node)) return false;
  const auto left =
      std::ranges::count_if(view.cluster().nodes(), [&](const Node& other) { return may_join_with_data(view, other); });
  return std::cmp_less(left, node.task().inputs().awaited_data_nodes());
}

bool seeks_lost_masters(const View& view, const Node& node) {
  if (!view.is_not_recovered() || view.is_master_eligible(node) || view.has_joined_unrecovered_master(node))
    return false;
  // The master only counts, so a data node that it does not wait for would end its wait early.
  if (view.holds_data(node) && !(node.ever_joined() && may_join_with_data(view, node))) return false;
  const bool has_outlived = has_outlived_its_masters(view, node);
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& master) {
    const bool is_successor = view.cluster().has_metadata_lost_seq() && !master.lost_volume_id().empty();
    return (has_outlived || is_successor) && master.place_seq() > node.task().launch_seq() &&
           is_in_cold_start(view, master);
  });
}

}  // namespace esaas::reconcile
