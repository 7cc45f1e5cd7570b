#include "reconcilers/before7/launch/added_node.h"

#include <algorithm>

#include "core/model/capabilities.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// Silence alone does not show it: a cluster that is too busy to answer may need the new node most.
bool may_start_cold(const View& view) {
  bool counts = can::kPromoteStaleCopies.contains(view.cluster().spec().version());
  bool has_former_member = false;
  bool answers = view.fresh() != nullptr;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.is_master_eligible(node)) continue;
    answers = answers && view.fresh()->observed_at >= from_us(node.task().state_since_at_us());
    if (!may_run(node)) continue;
    counts |= node.task().inputs().has_awaited_data_nodes();
    has_former_member |= node.task().joined() || node.task().has_left_at_us();
  }
  return counts && !answers && (!has_former_member || view.is_not_recovered());
}

}  // namespace

bool may_join_with_data(const View& view, const Node& node) {
  return view.holds_data(node) && node.drain() != state::DRAIN_STATUS_FINISHED &&
         (has_place(node) || node.has_kept_volume());
}

const Node* find_awaited_node(const View& view, const Node& node) {
  if (!view.holds_data(node) || node.ever_joined() || !may_start_cold(view)) return nullptr;
  // The others may need its vote.
  if (view.is_master_eligible(node) && !view.is_not_recovered()) return nullptr;
  const auto awaited = std::ranges::find_if(view.cluster().nodes(), [&](const Node& other) {
    return other.ever_joined() && may_join_with_data(view, other) && !view.has_joined_unrecovered_master(other);
  });
  return awaited == view.cluster().nodes().end() ? nullptr : &*awaited;
}

}  // namespace esaas::reconcile
