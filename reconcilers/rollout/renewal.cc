#include "reconcilers/rollout/renewal.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/state/launch_inputs.h"

namespace esaas::reconcile {
namespace {

Time due_of(const View& view, const state::Task& task) {
  const Duration third = view.settings().certificate_lifetime / 3;
  const Time launched = from_us(task.launched_at_us());
  // An adopted task's certificate is of unknown age, but has at least a third left.
  if (!task.inputs().has_renew_at_us()) return launched + third / 2;
  // A lifetime that was shortened since counts too.
  return std::min(from_us(task.inputs().renew_at_us()), launched + 2 * third);
}

}  // namespace

Time renewal_due(const View& view) { return view.now() + view.settings().certificate_lifetime / 3 * 2; }

void reconcile_renewal(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (!cluster.spec().security()) return;
  bool is_due = false;
  for (const state::Node& node : cluster.nodes()) {
    // An outdated node is restarted anyway.
    if (view.is_companion(node) || !may_run(node) || !state::runs_as_wanted(cluster, node)) continue;
    const Time due = due_of(view, node.task());
    if (due > view.now()) draft.check_at(due);
    is_due = is_due || due <= view.now();
  }
  if (!is_due) return;
  event::Event event;
  event.mutable_restart_requested()->set_why("Their certificates are due for renewal.");
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_companion(group)) event.mutable_restart_requested()->add_groups(group.name());
  }
  draft.act("renew_certificates", std::move(event));
}

}  // namespace esaas::reconcile
