#include "core/commands/operation_holds.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/state/companions.h"

namespace esaas::command {
namespace {

std::string timer_subject(const state::Operation& operation, std::string_view rule) {
  std::uint64_t done = 0;
  for (const state::Step& step : operation.steps()) done += step.done();
  return fmt::format("{} {} {}", operation.id(), rule, done);
}

}  // namespace

bool holds_operation(const state::Hold& hold, const state::Operation& operation, const state::Cluster& cluster) {
  bool names_another = false;
  for (const model::Figure& figure : hold.basis()) {
    if (figure.name() != "operation") continue;
    if (figure.value() == operation.id()) return true;
    names_another = true;
  }
  if (names_another || hold.rule().starts_with("policy_")) return false;
  if (cluster.active_operation() != operation.id()) return false;
  // Only its own operations, and those that stop everything, wait for a companion with a kind.
  const state::Node* node = state::find_node(cluster, hold.node());
  const model::NodeGroup* group = node == nullptr ? nullptr : state::find_group(cluster.spec(), node->group());
  if (group == nullptr || !group->has_companion() || cluster.phase() != state::CLUSTER_PHASE_RUNNING) return true;
  return state::companion_of(cluster, operation.request()) == group;
}

state::TimerSet timers_of_blocked_operations(const state::FleetState& state, const state::Cluster& cluster) {
  state::TimerSet timers;
  const auto add = [&](const std::string& id) {
    const state::Operation* operation = state.find_operation(id);
    if (operation == nullptr || operation->paused()) return;
    for (const state::Hold& hold : cluster.holds()) {
      if (holds_operation(hold, *operation, cluster))
        timers.emplace(event::Timer::RULE, timer_subject(*operation, hold.rule()));
    }
  };
  add(cluster.active_operation());
  std::ranges::for_each(cluster.side_operations(), add);
  return timers;
}

Duration blocked_for(const state::Cluster& cluster, const state::Operation& operation, std::string_view rule,
                     Time now) {
  const auto since = state::timer_since(cluster, event::Timer::RULE, timer_subject(operation, rule));
  return std::max(now - since.value_or(now), Duration{});
}

}  // namespace esaas::command
