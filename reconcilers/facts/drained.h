#pragma once
// Whether Mesos ended a node's last task because an operator drained its agent. Pure.

#include <string_view>

#include "core/state/state.pb.h"

namespace esaas::reconcile {

/// Why the place of such a node is given up.
inline constexpr std::string_view kDrained = "An operator has drained its agent.";

/// The agent may be active again by now.
inline bool was_ended_by_drain(const state::Node& node) {
  return node.task().reason() == "REASON_AGENT_DRAINING" && node.task().agent_id() == node.place().agent_id();
}

}  // namespace esaas::reconcile
