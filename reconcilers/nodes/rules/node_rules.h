#pragma once
// The one table of what must hold before a node is drained, stopped or given up. What is not known refuses.

#include "reconcilers/nodes/rules/checks.h"
#include "reconcilers/plan/facts/assignment.h"
#include "reconcilers/plan/facts/health.h"

namespace esaas::reconcile {

using NodeRule = Rule<state::Node>;

/// What is about to happen to a node.
enum class Before : std::uint8_t {
  kPreparing,  ///< a member for its restart
  kRestart,
  kOutsiderRestart,  ///< it runs and is no member
  kRescue,           ///< a restart that is a silent or full cluster's only exit
  kRejoin,           ///< it needs another start to be of use
  kFullRestart,
  kCompanionStop,
  kGrowth,
  kMaintenance,  ///< of its agent
  kReplacement,
  kExclusion,
  kDrain,
  kLeave,  ///< the quorum is asked last, so its refusal means that all else is ready
  kUnjoinedLeave,
  kGivingUp,  ///< its volume, which is out of reach
  kRelease,
  kStopOfAll,     ///< no rule: the cluster as a whole has been judged
  kHarmlessStop,  ///< no rule: it has nothing to lose
};

std::span<const NodeRule> rules_for(Before step);
std::vector<NodeRule> all_node_rules();

inline std::optional<NamedRefusal> first_refusal(Before step, const View& view, const state::Node& node) {
  return first_refusal(rules_for(step), view, node);
}
/// False, with a hold, if a rule refuses.
bool is_allowed(Before step, const View& view, Draft& draft, const state::Node& node);

/// A person has named this node for a restart, the cluster is silent, and the restart cannot make that worse: the node
/// is the only master, or the others say that they have none. Nothing can be prepared then.
bool restarts_in_silence(const View& view, const state::Node& node);

}  // namespace esaas::reconcile
