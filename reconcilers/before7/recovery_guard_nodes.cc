#include "reconcilers/before7/recovery_guard_nodes.h"

#include <algorithm>
#include <cstdint>

#include "core/model/resources.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"
#include "core/state/removals.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/shard_facts.h"

namespace esaas::reconcile::guard {
namespace {

using state::Node;

/// Another one follows as soon as it may: in between the guards stay, for they would be set again at once.
bool is_next(const View& view, const Node& node) {
  if (node.removing() || !view.holds_data(node) || !may_run(node)) return false;
  if (!state::runs_as_wanted(view.cluster(), node)) return true;
  const auto& groups = view.cluster().spec().node_groups();
  const auto group = std::ranges::find(groups, node.group(), &model::NodeGroup::name);
  return group != groups.end() && !equal(node.resources(), group->resources()) && may_grow(node, group->resources());
}

}  // namespace

bool is_in_step(const View& view, const Node& node) {
  if (!view.holds_data(node)) return false;
  // Somebody else stops it, as in a drain by Mesos.
  if (node.task().state() == model::TASK_STATE_KILLING && !node.task().kill_intended()) return true;
  if (node.removing()) return node.drain() == state::DRAIN_STATUS_FINISHED && is_reserved(node);
  if (node.has_restart()) return is_recent(view, expected_back_at_us(node.restart())) || is_joined(node);
  // A stop of all nodes was called off after their kills were logged. Those are now repeated one by one.
  if (!node.has_growth())
    return node.task().kill_intended() && is_joined(node) && !node.has_kept_volume() &&
           view.cluster().phase() == state::CLUSTER_PHASE_RUNNING && !state::is_released(view.cluster());
  if (is_stopped(node)) return is_recent(view, node.task().state_since_at_us());
  if (node.task().kill_intended()) return true;
  const auto status = node.growth().status();
  return !view.is_paused() && (status == state::GROWTH_STATUS_INTENDED || status == state::GROWTH_STATUS_RESERVED);
}

bool needs_guard(const View& view, const Node& node) { return !node.removing() || view.copies_on(node) > 0; }

std::vector<const Node*> nodes_in_step(const View& view) {
  std::vector<const Node*> nodes;
  for (const Node& node : view.cluster().nodes()) {
    // A full restart ends the restarts of single nodes, but waits for a node that grows or leaves.
    const bool is_awaited = (node.has_growth() || node.removing()) && is_joined(node);
    if (view.cluster().has_full_restart() && !is_awaited) continue;
    if (is_in_step(view, node)) nodes.push_back(&node);
  }
  return nodes;
}

bool is_more_to_come(const View& view, const Draft& draft) {
  if (draft.has_action(action::kBeginRestart) || draft.has_action(action::kGrowPlace)) return true;
  if (view.input().operation == nullptr || view.is_paused() || view.cluster().has_full_restart()) return false;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) { return is_next(view, node); });
}

bool has_leaving_node(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return node.removing() && view.holds_data(node) && is_reserved(node);
  });
}

bool is_long_ago(const View& view) {
  std::int64_t last_at_us = 0;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.holds_data(node)) continue;
    last_at_us = std::max({last_at_us, expected_back_at_us(node.restart()), node.task().kill_intended_at_us(),
                           node.task().launched_at_us()});
  }
  return !is_recent(view, last_at_us);
}

std::ptrdiff_t count_data_nodes(const View& view) {
  return std::ranges::count_if(view.cluster().nodes(),
                               [&](const Node& node) { return view.holds_data(node) && node.attempt() > 0; });
}

std::vector<std::string> nodes_away(const View& view) {
  std::vector<std::string> away;
  for (const Node& node : view.cluster().nodes()) {
    if (!view.holds_data(node) || !node.ever_joined()) continue;
    const bool has_volume = has_place(node) || node.has_kept_volume();
    if (!has_volume || node.declared_lost() || is_given_up(node)) continue;
    // The master lists a node that hangs for over a minute.
    const auto member = view.evidence().members.find(node.name());
    const bool is_there =
        member != view.evidence().members.end() && (member->second.has_answered || !view.fresh()->asked.nodes);
    if (!is_joined(node) || !is_there) away.push_back(node.name());
  }
  return away;
}

bool knows_of_every_node(const View& view) {
  return std::ranges::all_of(view.cluster().nodes(), [&](const Node& node) {
    if (!view.holds_data(node) || !node.has_task()) return true;
    return (is_joined(node) && view.is_listed(node)) || view.answers_without(node);
  });
}

}  // namespace esaas::reconcile::guard
