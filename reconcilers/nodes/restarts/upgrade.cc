#include "reconcilers/nodes/restarts/upgrade.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>

#include "core/commands/official_plugins.h"
#include "core/events/event.pb.h"
#include "core/model/upgrade_path.h"
#include "reconcilers/nodes/restarts/full_restart.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/restarts/setting_changes.h"
#include "reconcilers/nodes/restarts/take_back.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/plan/requests/requests.h"
#include "reconcilers/plan/steps/snapshots.h"

namespace esaas::reconcile {
namespace {

void fail_operation(Draft& draft, const state::Operation& operation, std::string why) {
  event::Event event;
  event::OperationFinished& payload = *event.mutable_operation_finished();
  payload.set_id(operation.id());
  payload.set_status(model::OPERATION_STATUS_FAILED);
  payload.set_detail(std::move(why));
  draft.act(action::kFinishOperation, std::move(event));
}

/// An index that was deleted just before the start is not held against it.
bool has_no_obstacles(const View& view, Draft& draft, const state::Operation& operation) {
  const Observation& seen = *view.fresh();
  if (to_us(seen.observed_at) <= operation.started_at_us()) {
    draft.check_soon();
    return false;
  }
  const std::string& target = operation.request().upgrade().version();
  const auto obstacles = upgrade_obstacles(view.cluster(), seen, target);
  if (!obstacles.empty()) {
    fail_operation(
        draft, operation,
        fmt::format("Nothing was changed: {} cannot run this cluster yet. {}", target, fmt::join(obstacles, " ")));
    return false;
  }
  const std::string unknown = index_without_version(seen);
  if (unknown.empty()) return true;
  draft.hold(rule::kIndexVersionsAreKnown, "",
             {"Elasticsearch has not reported which version created index " + unknown + ".", {}});
  return false;
}

bool has_snapshot(const View& view, Draft& draft, const state::Operation& operation) {
  const std::string& repository = operation.request().upgrade().repository();
  if (repository.empty()) return true;
  // Since the upgrade was asked for, the repository may have been registered where another cluster writes.
  if (auto refusal = has_other_writer(view, repository)) {
    fail_operation(draft, operation, "No snapshot could be taken: " + refusal->why);
    return false;
  }
  WantedRequest request = snapshot_request(kTakeSnapshot, repository, "before-" + operation.id());
  request.operation = operation.id();
  const RequestAnswered answer = ask(view, draft, request);
  if (answer.progress == RequestProgress::kWaits) return false;
  const std::string& name = request.subject;
  const auto [kind, snapshot, failure] =
      outcome_of_snapshot(view, name, answer.why, from_us(answer.request->answered_at_us()));
  if (kind == SnapshotOutcome::kRefused) {
    fail_operation(draft, operation, "No snapshot could be taken: " + failure);
  } else if (kind == SnapshotOutcome::kFailed) {
    fail_operation(draft, operation, "Snapshot " + name + " is " + failure + ". Nothing was changed.");
  } else if (kind == SnapshotOutcome::kNotListed) {
    fail_operation(
        draft, operation,
        "Elasticsearch accepted the request but does not list snapshot " + name +
            ": it cannot read the repository. Register it again to fix this or see the cause. Nothing was changed.");
  } else if (kind == SnapshotOutcome::kPending) {
    draft.hold(rule::kWaitsForSnapshot, "",
               {"The upgrade begins when snapshot " + name + " is done.",
                {figure("state", snapshot == nullptr ? std::string("not seen") : snapshot->state)}});
  }
  return kind == SnapshotOutcome::kDone;
}

/// Its own tool refuses to install them.
std::optional<event::Event> without_included_plugins(const state::Cluster& cluster, const std::string& target) {
  event::Event event;
  event::PluginsChanged& changed = *event.mutable_plugins_changed();
  *changed.mutable_before() = cluster.spec().plugins();
  *changed.mutable_after() = command::without_included(cluster.spec().plugins(), target);
  if (changed.before_size() == changed.after_size()) return std::nullopt;
  return event;
}

/// Before anything is done: a node of the new version starts with the cluster's settings and plugins.
bool is_rehearsed(const View& view, Draft& draft, const state::Operation& operation) {
  const std::string& target = operation.request().upgrade().version();
  model::ClusterSpec after = view.cluster().spec();
  after.set_version(target);
  *after.mutable_plugins() = command::without_included(view.cluster().spec().plugins(), target);
  const Rehearsed rehearsed = rehearse(view, draft, operation, after);
  if (rehearsed.failure)
    take_back(view, draft, operation, "No node starts with this configuration: " + *rehearsed.failure);
  return rehearsed.is_over && !rehearsed.failure;
}

void change_version(const View& view, Draft& draft, const std::string& target) {
  const std::string& before = view.cluster().spec().version();
  const model::UpgradePath path = model::upgrade_path(before, target);
  const bool is_full = path.kind == model::UpgradeKind::kFullRestart;
  std::vector<event::Event> events(1);
  event::ClusterVersionChanged& payload = *events.front().mutable_cluster_version_changed();
  payload.set_before(before);
  payload.set_after(target);
  payload.set_full_restart(is_full);
  if (auto plugins = without_included_plugins(view.cluster(), target)) events.push_back(std::move(*plugins));
  if (is_full) {
    events.push_back(full_restart_began(view, "From " + before + " to " + target + ": " + path.why + "."));
  }
  draft.act(action::kChangeVersion, std::move(events));
}

/// A rule of the cluster as a whole that holds the change of version back.
bool may_change(const View& view, Draft& draft, std::string_view rule, std::optional<Refusal> refusal) {
  if (!refusal || is_overridden(view, rule, "")) return true;
  draft.hold(rule, "", std::move(*refusal));
  return false;
}

}  // namespace

void reconcile_upgrade(const View& view, Draft& draft) {
  remove_archived_settings(view, draft);
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr || !operation->request().has_upgrade()) return;
  const std::string& target = operation->request().upgrade().version();
  if (view.cluster().spec().version() == target) return;
  if (operation->paused()) return hold_paused(view, draft);
  // What nobody says can not be looked at: this one can not be put out of force.
  if (auto refusal = refuse_unknown_health(view)) return draft.hold(rule::kHealthUnknown, "", std::move(*refusal));
  std::optional<Refusal> red;
  if (!view.is_known_and_not_red()) red = Refusal{"The cluster is red.", health_basis(view)};
  if (!may_change(view, draft, rule::kClusterIsNotRed, std::move(red))) return;
  if (!has_no_obstacles(view, draft, *operation)) return;
  if (!is_rehearsed(view, draft, *operation)) return;
  if (!has_snapshot(view, draft, *operation)) return;
  if (!remove_old_settings(view, draft, *operation)) return;
  change_version(view, draft, target);
}

}  // namespace esaas::reconcile
