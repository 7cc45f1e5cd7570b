#include "reconcilers/rollout/upgrade.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>

#include "core/commands/official_plugins.h"
#include "core/events/event.pb.h"
#include "core/model/upgrade_path.h"
#include "reconcilers/requests/repository_writers.h"
#include "reconcilers/requests/requests.h"
#include "reconcilers/rollout/full_restart.h"
#include "reconcilers/rollout/rehearsal.h"
#include "reconcilers/rollout/setting_changes.h"
#include "reconcilers/rollout/take_back.h"
#include "reconcilers/rules/operation_rules.h"
#include "reconcilers/rules/stop_rules.h"

namespace esaas::reconcile {
namespace {

constexpr std::string_view kIndexVersions = "index_versions_are_known";
constexpr std::string_view kWaitsForSnapshot = "waits_for_snapshot";
/// Longer than questions.h lets pass before it asks for snapshots in another way.
constexpr Duration kToldWithin = std::chrono::minutes{2};

void fail_operation(Draft& draft, const state::Operation& operation, std::string why) {
  event::Event event;
  event::OperationFinished& payload = *event.mutable_operation_finished();
  payload.set_id(operation.id());
  payload.set_status(model::OPERATION_STATUS_FAILED);
  payload.set_detail(std::move(why));
  draft.act("finish_operation", std::move(event));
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
  draft.hold(kIndexVersions, "", {"Elasticsearch has not reported which version created index " + unknown + ".", {}});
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
  const std::string name = "before-" + operation.id();
  const RequestAnswered answer =
      ask(view, draft,
          {.operation = operation.id(),
           .purpose = std::string(kTakeSnapshot),
           .subject = repository + "/" + name,
           .method = "PUT",
           .path = "/_snapshot/" + path_escaped(repository) + "/" + path_escaped(name) + "?wait_for_completion=false"});
  if (answer.progress == RequestProgress::kRefused) {
    // One that was asked for before the answer was lost is there, and ours: the operation's id is in its name.
    const bool is_there = answer.why.find("already exists") != std::string_view::npos ||
                          answer.why.find("same name") != std::string_view::npos;
    if (!is_there) {
      fail_operation(draft, operation, "No snapshot could be taken: " + std::string(answer.why));
      return false;
    }
  }
  if (answer.progress == RequestProgress::kWaits) return false;
  const auto& snapshots = view.fresh()->snapshots;
  const auto found = std::ranges::find_if(
      snapshots, [&](const SnapshotInfo& one) { return one.repository == repository && one.name == name; });
  const std::string_view found_state = found == snapshots.end() ? std::string_view{} : std::string_view(found->state);
  if (found_state == "SUCCESS") return true;
  if (found_state == "FAILED" || found_state == "PARTIAL" || found_state == "INCOMPATIBLE") {
    fail_operation(draft, operation,
                   "Snapshot " + repository + "/" + name + " is " + std::string(found_state) +
                       (found->reason.empty() ? "" : ": " + found->reason) + ". Nothing was changed.");
    return false;
  }
  const bool is_absent =
      found_state == "MISSING" ||
      (found_state.empty() && std::ranges::count(view.fresh()->unreadable_repositories, repository) != 0);
  if (is_absent && answer.request != nullptr &&
      view.fresh()->observed_at - from_us(answer.request->answered_at_us()) > kToldWithin) {
    fail_operation(
        draft, operation,
        "Elasticsearch accepted the request but does not list snapshot " + repository + "/" + name +
            ": it cannot read the repository. Register it again to fix this or see the cause. Nothing was changed.");
    return false;
  }
  draft.hold(kWaitsForSnapshot, "",
             {"The upgrade begins when snapshot " + repository + "/" + name + " is done.",
              {figure("state", std::string(found_state.empty() ? "not seen" : found_state))}});
  return false;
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
  draft.act("change_version", std::move(events));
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
  if (auto refusal = refuse_unknown_health(view)) return draft.hold(kHealthKnown, "", std::move(*refusal));
  std::optional<Refusal> red;
  if (!view.is_known_and_not_red()) red = Refusal{"The cluster is red.", health_basis(view)};
  if (!may_change(view, draft, "cluster_is_not_red", std::move(red))) return;
  if (!has_no_obstacles(view, draft, *operation)) return;
  if (!is_rehearsed(view, draft, *operation)) return;
  if (!has_snapshot(view, draft, *operation)) return;
  if (!remove_old_settings(view, draft, *operation)) return;
  change_version(view, draft, target);
}

}  // namespace esaas::reconcile
