#include "reconcilers/nodes/restarts/renewal.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/nodes/restarts/full_restart.h"
#include "reconcilers/nodes/rules/calendar_rules.h"
#include "reconcilers/plan/facts/certificates.h"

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

event::Event restart_of_all(const state::Cluster& cluster, std::string why) {
  event::Event event;
  event.mutable_restart_requested()->set_why(std::move(why));
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_companion(group)) event.mutable_restart_requested()->add_groups(group.name());
  }
  return event;
}

/// A node with a new certificate cannot join one whose certificate has expired, so all restart at once.
void renew_expired(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const std::string why = "The certificates of the nodes have expired.";
  // A full restart would stop the others, and start none until that one is back.
  const auto away = std::ranges::find_if(
      cluster.nodes(), [&](const state::Node& node) { return !view.is_companion(node) && is_out_of_sight(node); });
  if (away != cluster.nodes().end()) {
    return draft.hold(rule::kCertificatesHaveExpired, "",
                      {why + " All nodes restart with new ones when " + away->name() + " is back or given up.", {}});
  }
  if (cluster.has_full_restart() && !cluster.full_restart().stopped())
    return draft.hold(rule::kCertificatesHaveExpired, "", {why + " All nodes restart with new ones.", {}});
  if (draft.has_action(action::kBeginFullRestart)) return;
  draft.act(action::kRenewExpiredCertificates, {restart_of_all(cluster, why), full_restart_began(view, why)});
}

}  // namespace

Time renewal_due(const View& view) { return view.now() + view.settings().certificate_lifetime / 3 * 2; }

void reconcile_renewal(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (!cluster.spec().security()) return;
  if (auto refusal = refuse_lost_keys(view)) return draft.hold(rule::kKeysAreMissing, "", std::move(*refusal));
  if (has_expired_certificate(view)) return renew_expired(view, draft);
  if (const auto expiry = first_expiry(view)) draft.check_at(*expiry);
  bool is_due = false;
  for (const state::Node& node : cluster.nodes()) {
    // An outdated node is restarted anyway.
    if (view.is_companion(node) || !may_run(node) || !state::runs_as_wanted(cluster, node)) continue;
    const Time due = due_of(view, node.task());
    if (due > view.now()) draft.check_at(due);
    is_due = is_due || due <= view.now();
  }
  if (!is_due || (!has_expiring_certificate(view) && waits_for_calendar(view, draft, ""))) return;
  draft.act(action::kRenewCertificates, restart_of_all(cluster, "Their certificates are due for renewal."));
}

}  // namespace esaas::reconcile
