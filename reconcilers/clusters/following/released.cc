#include "reconcilers/clusters/following/released.h"

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/nodes/volumes/release.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

void remove_node(const View& view, Draft& draft, const state::Node& node) {
  if (is_stopped(node))
    return release_place(view, draft, node,
                         gate::by_request(view.cluster().following().seq(), "The cluster is released."));
  if (may_run(node) && !node.task().kill_intended())
    stop_nodes(view, draft, {&node}, {Before::kHarmlessStop, "The cluster is released.", action::kStopReleasedNode});
}

void mirror_source(const state::Cluster& cluster, const state::Cluster& source, Draft& draft) {
  std::vector<event::Event> events;
  if (cluster.health().status() != source.health().status() || cluster.health().nodes() != 0) {
    event::ClusterHealthChanged& change = *events.emplace_back().mutable_cluster_health_changed();
    *change.mutable_before() = cluster.health();
    change.mutable_after()->set_status(source.health().status());
  }
  if (cluster.spec().security() != source.spec().security() && source.active_operation().empty()) {
    events.emplace_back().mutable_security_changed()->set_enabled(source.spec().security());
  }
  if (!cluster.allocation_intended().empty() || !cluster.allocation_applied().empty()) {
    // It was released during a restart, and the setting went with its nodes.
    events.emplace_back().mutable_allocation_intended()->set_transient(true);
    events.emplace_back().mutable_allocation_applied();
  }
  if (!events.empty()) draft.act(action::kMirrorSource, std::move(events));
}

}  // namespace

bool reconcile_released(const View& view, Draft& draft) {
  bool is_done = true;
  for (const state::Node& node : view.cluster().nodes()) {
    if (view.is_proxy(node) || view.has_kind(node)) continue;
    is_done = false;
    remove_node(view, draft, node);
  }
  for (const state::Operation* record : view.input().side_operations) {
    SideOperation operation(view, draft, *record);
    if (record->request().has_protect()) {
      operation.succeed("The protection is changed.");
    } else if (!record->request().has_release()) {
      operation.fail("The cluster is released.");
    } else if (is_done) {
      operation.succeed("The nodes and their data are deleted. Its proxies lead to " +
                        view.cluster().following().source() + "; delete the cluster when no client uses them.");
    }
  }
  if (is_done && view.source() != nullptr) mirror_source(view.cluster(), *view.source(), draft);
  return is_done;
}

}  // namespace esaas::reconcile
