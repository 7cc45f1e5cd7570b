#include "reconcilers/clusters/operations/side_operations.h"

#include <algorithm>

#include "core/commands/kinds.h"
#include "core/model/request.h"
#include "core/state/close_blocks.h"
#include "core/state/kept.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/volumes/kept.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

/// The operation can do nothing now, and says why.
bool waits(const View& view, SideOperation& operation) {
  // A close that has blocked writes is seen through.
  if (operation.record().paused() && operation.series(state::kBlockForClose).size() == 0) {
    operation.hold(rule::kSideOperationPaused, "It is paused: its next step waits until it is continued.");
    return true;
  }
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) {
    operation.hold(rule::kSideOperationWaitsForResume, "The cluster is suspended; this continues when it is resumed.");
    return true;
  }
  if (view.fresh() != nullptr) return false;
  const bool is_new = !view.cluster().bootstrapped() && !view.cluster().active_operation().empty();
  operation.hold(rule::kSideOperationWaitsForHealth, is_new
                                                         ? "The new cluster is starting; this begins when it answers."
                                                         : "The cluster does not answer; this continues when it does.");
  return true;
}

bool is_answered(const View& view, const SideOperation& operation) {
  return std::ranges::any_of(view.cluster().requests(), [&](const state::ElasticsearchRequest& request) {
    return request.operation() == operation.record().id() && request.answered();
  });
}

void purge(const View& view, SideOperation& operation) {
  const std::string& name = operation.request().purge_kept().name();
  const model::Kept* kept = state::find_kept(view.cluster(), name);
  if (kept == nullptr) return operation.fail(name + " is no longer kept.");
  if (kept->purge_seq() == 0)
    operation.note(action::kPurgeKept, kept_purged(view.cluster(), *kept, operation.warrant()));
  operation.succeed(kept->has_volume() ? "The volume is destroyed as soon as its agent offers it."
                                       : "The index is deleted by the next pass.");
}

void reconcile_one(const View& view, Draft& draft, SideOperation& operation) {
  if (operation.request().rehearsal() == model::REHEARSAL_ONLY) {
    return reconcile_rehearsal_alone(view, draft, operation.record());
  }
  // What is wanted from now on is in the state already: nobody has to be asked.
  if (operation.request().has_policies()) return operation.succeed("The policies are set.");
  if (operation.request().has_lifecycle()) return operation.succeed("The lifecycle rules are set.");
  if (operation.request().has_limit_copy()) return operation.succeed("The limit is set.");
  if (operation.request().has_protect()) {
    return operation.succeed(operation.request().protect().enabled() ? "The cluster is protected from deletion."
                                                                     : "The cluster can be deleted again.");
  }
  if (operation.request().has_purge_kept()) return purge(view, operation);
  if (model::is_about_following(operation.request())) return;  // following/ has them
  if (operation.request().has_restore_kept()) return;          // and this one
  const model::Request& request = operation.request();
  const bool is_about_user = request.has_set_user() || request.has_remove_user();
  // What the engine has accepted is noted, whatever has happened to the cluster since.
  if (!(is_about_user && is_answered(view, operation)) && waits(view, operation)) return;
  const auto kind = command::find_kind(request);
  if (kind && kind->asks != nullptr) return ask_about_indices(operation, kind->asks(request));
  if (request.has_settings()) return reconcile_settings(operation);
  if (is_about_user) return reconcile_user(operation);
  if (request.has_content()) return reconcile_content(operation);
  if (request.has_replicas()) return reconcile_replicas(operation);
  if (request.has_register_repository()) return reconcile_repository(operation);
  if (request.has_take_snapshot()) return reconcile_take_snapshot(operation);
  if (request.has_delete_snapshot()) return reconcile_delete_snapshot(operation);
  if (request.has_restore_snapshot()) return reconcile_restore(operation);
}

}  // namespace

void reconcile_side_operations(const View& view, Draft& draft) {
  for (const state::Operation* record : view.input().side_operations) {
    SideOperation operation(view, draft, *record);
    reconcile_one(view, draft, operation);
  }
}

}  // namespace esaas::reconcile
