#include "core/commands/operation_holds.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "core/state/companions.h"
#include "core/state/node_facts.h"
#include "core/state/proxies.h"

namespace esaas::command {
namespace {

/// The subject ends in the highest progress since the rule began to block, so the timer restarts only when that is
/// exceeded. A node that keeps restarting loses steps and regains them.
std::string timer_subject(const state::Cluster& cluster, const state::Operation& operation, std::string_view rule) {
  std::uint64_t done = 0;
  for (const state::Step& step : operation.steps()) done += step.done();
  const std::string prefix = fmt::format("{} {} ", operation.id(), rule);
  for (const state::Timers::Running& running : cluster.timers().items()) {
    const std::string& subject = running.timer().subject();
    if (running.timer().kind() != event::Timer::RULE || !subject.starts_with(prefix)) continue;
    std::uint64_t earlier = 0;
    std::from_chars(subject.data() + prefix.size(), subject.data() + subject.size(), earlier);
    done = std::max(done, earlier);
  }
  return prefix + std::to_string(done);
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
  const state::Node* node = state::find_node(cluster, hold.node());
  if (node != nullptr && cluster.phase() == state::CLUSTER_PHASE_RUNNING && state::is_relieved_proxy(cluster, *node))
    return operation.request().has_move() || (operation.request().has_proxies() && !state::is_out_of_sight(*node));
  // Only its own operations, and those that stop everything, wait for a companion with a kind.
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
        timers.emplace(event::Timer::RULE, timer_subject(cluster, *operation, hold.rule()));
    }
  };
  add(cluster.active_operation());
  std::ranges::for_each(cluster.side_operations(), add);
  return timers;
}

Duration blocked_for(const state::Cluster& cluster, const state::Operation& operation, std::string_view rule,
                     Time now) {
  const auto since = state::timer_since(cluster, event::Timer::RULE, timer_subject(cluster, operation, rule));
  return std::max(now - since.value_or(now), Duration{});
}

Duration longest_block(const state::Cluster& cluster, std::string_view rule, Time now) {
  Duration longest{};
  for (const state::Timers::Running& running : cluster.timers().items()) {
    if (running.timer().kind() == event::Timer::RULE && running.timer().subject().contains(fmt::format(" {} ", rule)))
      longest = std::max(longest, now - from_us(running.since_at_us()));
  }
  return longest;
}

}  // namespace esaas::command
