#include "reconcilers/nodes/volumes/maintenance.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/plan/view.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr std::string_view kDrainFits = "drain_fits_before_maintenance";
constexpr std::string_view kMovesFirst = "node_moves_before_maintenance";

std::uint64_t seconds_of(Duration duration) {
  return static_cast<std::uint64_t>(
      std::max<std::int64_t>(std::chrono::duration_cast<std::chrono::seconds>(duration).count(), 0));
}

/// The node's last started copies have to be moved away first, and what moves already is waited for.
std::optional<NamedRefusal> refuse_before_it_moved(const View& view, const Node& node,
                                                   const MaintenanceWindow& window) {
  auto last_copy = checks::not_the_last_copy(view, node);
  if (!last_copy) {
    if (!is_moving(view, node)) return std::nullopt;
    return NamedRefusal{kMovesFirst, {"The node is moving to another agent.", {}}};
  }
  if (auto refusal = first_refusal(Before::kDrain, view, node)) return refusal;
  const Duration takes = drain_at_most(node, view.settings());
  const Duration left = window.unavailability.begins_at - view.now();
  if (takes <= left) return NamedRefusal{kMovesFirst, {last_copy->why + " It is moved first.", {}}};
  return NamedRefusal{kDrainFits,
                      {last_copy->why + " Moving its data may not finish before the maintenance begins.",
                       {figure("drain_seconds_at_most", seconds_of(takes)), figure("seconds_left", seconds_of(left))}}};
}

/// A node that is stopped, that Elasticsearch never had, or that starts elsewhere without loss, is not missed.
bool is_missed(const View& view, const Node& node) {
  return node.ever_joined() && may_run(node) && !view.keeps_nothing(node);
}

}  // namespace

MaintenanceVerdict judge_maintenance(const MaintenanceWindow& window, std::span<const Input> clusters) {
  for (const Input& input : clusters) {
    const View view(input);
    for (const Node& node : input.cluster.nodes()) {
      if (!has_place(node) || node.place().agent_id() != window.agent_id || !is_missed(view, node)) continue;
      auto refusal = first_refusal(Before::kMaintenance, view, node);
      if (!refusal) refusal = refuse_before_it_moved(view, node, window);
      if (!refusal) continue;
      return {.accepted = false,
              .why = "Cluster " + input.cluster.name() + ", node " + node.name() + ": " + refusal->refusal.why,
              .rule = std::string(refusal->rule),
              .basis = std::move(refusal->refusal.basis)};
    }
  }
  return {};
}

}  // namespace esaas::reconcile
