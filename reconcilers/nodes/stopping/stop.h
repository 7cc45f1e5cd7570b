#pragma once
// The one function that stops nodes. A check before a stop always races with a failure, so no stop gives anything up:
// the node keeps its volume, and can start again. Pure.

#include "reconcilers/nodes/rules/node_rules.h"

namespace esaas::reconcile {

struct Stop {
  Before step;
  std::string why;
  std::string action = action::kStopNode;
  bool hangs = false;
};

/// Kills the nodes in one action when the step's rules allow it, and holds or waits otherwise. A kill that is in the
/// log already is sent again, under the same rules.
void stop_nodes(const View& view, Draft& draft, const std::vector<const state::Node*>& nodes, const Stop& stop);

/// Those that run, have not been told to stop, and are meant.
std::vector<const state::Node*> nodes_to_stop(const View& view, const auto& is_meant) {
  std::vector<const state::Node*> nodes;
  for (const state::Node& node : view.cluster().nodes()) {
    if (may_run(node) && !node.task().kill_intended() && is_meant(node)) nodes.push_back(&node);
  }
  return nodes;
}

}  // namespace esaas::reconcile
