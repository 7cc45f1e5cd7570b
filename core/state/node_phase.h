#pragma once
// A node's phase, and the steps by which the controller changes it (decision 0059). The phase follows from the node's
// record, so logs of every version have one. Pure.

#include <cstdint>
#include <vector>

#include "core/events/event.pb.h"
#include "core/state/state.pb.h"

namespace esaas::state {

enum class NodePhase : std::uint8_t {
  kStopped,   ///< it is to start, on its volume if it has one
  kStarting,  ///< its task runs, and it is no member
  kServing,
  kPreparing,  ///< for a restart
  kLeaving,    ///< its shards move away
  kDrained,
  kStopping,
  kRetired,      ///< it has left and keeps its volume, so it can start again
  kReleased,     ///< its volume is gone, or is being destroyed
  kUnreachable,  ///< its process may still run
  kLost,         ///< a person or an operator has declared its machine gone
};

NodePhase phase_of(const Node& node);

struct Transition {
  event::Event::PayloadCase step;
  std::vector<NodePhase> from;
  std::vector<NodePhase> to;
};

struct NodeStep {
  const Transition* transition = nullptr;
  const Node* node = nullptr;  ///< null: the event is no step of a node
};
NodeStep step_of(const Cluster& cluster, const event::Event& event);

}  // namespace esaas::state
