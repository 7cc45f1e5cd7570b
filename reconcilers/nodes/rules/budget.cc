// The disruption budget: one node of a cluster is down at a time, whatever takes it down.

#include "reconcilers/nodes/rules/checks.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/facts/logins.h"

namespace esaas::reconcile::checks {
namespace {

using state::Node;

Refusal taken_by(const Node& other, std::string_view doing) {
  return {other.name() + std::string(doing) + ": only one node of a cluster may be down at a time.", {}};
}

/// After a lost kill, two nodes could wait for each other. One that was told to stop goes first.
bool goes_first(const Node& node, const Node& other, bool is_ahead) {
  if (!node.task().kill_intended()) return false;
  return node.removing() || (may_run(other) && (other.task().kill_intended() ? is_ahead : is_joined(other)));
}

}  // namespace

std::optional<Refusal> within_budget(const View& view, const Node& node) {
  // A restart waits for nodes that leave or grow, so those wait only for others that run with data or a vote.
  const bool has_priority = node.removing() || keeps_from_launch(node);
  bool is_ahead = false;
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node) is_ahead = true;
    if (&other == &node || view.is_companion(other) || goes_first(node, other, is_ahead)) continue;
    if (has_priority && (!may_run(other) || !other.ever_joined() || view.keeps_nothing(other))) continue;
    if (other.has_restart()) return taken_by(other, " is being restarted");
    if (other.task().kill_intended() && may_run(other)) return taken_by(other, " is being stopped");
    if (has_priority) continue;
    if (other.has_growth() && keeps_from_launch(other)) return taken_by(other, " is growing");
    if (other.removing() && may_run(other) && !view.keeps_nothing(other)) return taken_by(other, " is leaving");
  }
  return std::nullopt;
}

std::optional<Refusal> none_is_starting(const View& view, const Node& node) {
  if (node.task().kill_intended()) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    if (&other == &node || other.removing() || !other.ever_joined() || view.keeps_nothing(other)) continue;
    if (may_run(other) && !is_joined(other)) return taken_by(other, " has not joined again");
  }
  return refuse_before_logins(view, node);
}

std::optional<Refusal> none_is_stopping(const View& view, const Node& node) {
  if (node.task().kill_intended()) return std::nullopt;
  for (const Node& other : view.cluster().nodes()) {
    // A stop that waits for the cluster to answer may be waiting for this node.
    const bool waits = std::ranges::any_of(view.cluster().holds(), [&](const state::Hold& hold) {
      return hold.rule() == rule::kHealthUnknown && hold.node() == other.name();
    });
    if (phase_of(other) == NodePhase::kStopping && !waits) return taken_by(other, " is being stopped");
  }
  return std::nullopt;
}

}  // namespace esaas::reconcile::checks
