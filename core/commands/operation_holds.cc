#include "core/commands/operation_holds.h"

#include "core/state/companions.h"

namespace esaas::command {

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

}  // namespace esaas::command
