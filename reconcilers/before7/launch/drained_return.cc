#include "reconcilers/before7/launch/drained_return.h"

#include <algorithm>
#include <utility>

#include "core/model/capabilities.h"

namespace esaas::reconcile {
namespace {

/// It is starting, or starts again after one crash. A node that keeps failing is not waited for.
bool is_about_to_join(const state::Node& node) {
  if (!is_reserved(node) || !node.has_task() || node.removing() || node.failures() > 1) return false;
  if (lost_its_agent(node) || is_out_of_sight(node) || state::was_ended_by_drain(node)) return false;
  return may_run(node) || node.task().state() == model::TASK_STATE_FAILED;
}

}  // namespace

std::optional<Refusal> refuse_return_in_silence(const View& view, const state::Node& node) {
  const state::Cluster& cluster = view.cluster();
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version()) || !view.holds_data(node)) return std::nullopt;
  if (!state::was_ended_by_drain(node) || view.answers_without(node) || view.is_not_recovered()) return std::nullopt;
  const auto masters = std::ranges::count_if(cluster.nodes(), [&](const state::Node& other) {
    return view.is_master_eligible(other) && (is_joined(other) || is_about_to_join(other));
  });
  const auto needed = std::max({cluster.minimum_master_nodes_intended(), cluster.minimum_master_nodes_applied(), 2U});
  if (std::cmp_less(masters, needed)) return std::nullopt;
  return Refusal{
      "The drained node starts once the cluster answers without it: a node with newer writes may have failed.", {}};
}

}  // namespace esaas::reconcile
