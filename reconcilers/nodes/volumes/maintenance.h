#pragma once
// Whether an agent may be taken down for maintenance: the answer to an inverse offer, which is asked for again and
// again until the window. Yes tells the operator that what runs there can be missed now. So each cluster with a node
// there is asked whether it could do without the node: it is known and not red, a quorum of masters is left, of each
// shard there is another started copy, and the node is not on its way to another agent (evacuation.h). Pure.

#include <span>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "reconcilers/plan/input.h"

namespace esaas::reconcile {

struct MaintenanceWindow {
  std::string agent_id;
  Unavailability unavailability;
};

struct MaintenanceVerdict {
  bool accepted = true;
  std::string why;  ///< when declined: which cluster, which node, and the rule's sentence
  std::string rule;
  std::vector<model::Figure> basis;
};

/// `clusters` are those with a place on the agent; all others make no difference. The first refusal is the answer.
MaintenanceVerdict judge_maintenance(const MaintenanceWindow& window, std::span<const Input> clusters);

}  // namespace esaas::reconcile
