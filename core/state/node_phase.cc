#include "core/state/node_phase.h"

#include <algorithm>

#include "core/events/visit.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"

namespace esaas::state {
namespace {

/// Everything else that changes a phase is reported and not decided: a node joins, ends or goes out of sight.
const std::vector<Transition>& transitions() {
  using enum NodePhase;
  using event::Event;
  static const std::vector<Transition> table{
      {Event::kTaskLaunchIntended, {kStopped, kRetired}, {kStarting, kLeaving, kDrained}},
      {Event::kNodeRestartBegan, {kStarting, kServing, kStopped}, {kPreparing, kStopped}},
      {Event::kNodeRestartPrepared, {kPreparing}, {kPreparing}},
      {Event::kDrainBegan, {kLeaving, kStopping}, {kLeaving, kStopping}},
      {Event::kNodeRemovalCancelled,
       {kLeaving, kUnreachable, kRetired},
       {kStarting, kServing, kPreparing, kUnreachable, kStopped}},
      {Event::kDrainFinished, {kLeaving, kStopping, kRetired}, {kDrained, kStopping, kRetired}},
      {Event::kTaskKillIntended,
       {kStarting, kServing, kPreparing, kLeaving, kDrained, kUnreachable},
       {kStopping, kUnreachable}},
      {Event::kKeptBegan, {kStopped, kRetired}, {kStopped, kRetired, kReleased}},
      {Event::kPlaceReleaseIntended, {kStopped, kRetired, kReleased}, {kReleased}},
      {Event::kNodeRemoved, {kStopped, kRetired, kReleased}, {}},
  };
  return table;
}

}  // namespace

NodePhase phase_of(const Node& node) {
  using enum NodePhase;
  if (lost_its_agent(node)) return kLost;
  if (!may_run(node)) {
    if (is_given_up(node)) return kReleased;
    if (!node.removing()) return kStopped;
    return has_place(node) || node.has_kept_volume() ? kRetired : kReleased;
  }
  if (is_out_of_sight(node)) return kUnreachable;
  if (node.task().kill_intended()) return kStopping;
  if (node.removing()) return node.drain() == DRAIN_STATUS_FINISHED ? kDrained : kLeaving;
  if (node.has_restart() && node.restart().seq() >= node.task().launch_seq()) return kPreparing;
  return node.task().joined() ? kServing : kStarting;
}

NodeStep step_of(const Cluster& cluster, const event::Event& event) {
  const auto found = std::ranges::find(transitions(), event.payload_case(), &Transition::step);
  if (found == transitions().end()) return {};
  NodeStep step{&*found};
  event::visit(event, [&](const auto& payload) {
    if constexpr (requires { std::string_view(payload.node()); }) step.node = find_node(cluster, payload.node());
  });
  return step;
}

}  // namespace esaas::state
