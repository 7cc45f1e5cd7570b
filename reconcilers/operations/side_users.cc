// Users of a secured cluster. The state lists one when the engine has accepted it.

#include "core/events/event.pb.h"
#include "core/state/security.h"
#include "reconcilers/effects/elasticsearch/security.h"
#include "reconcilers/operations/side_operation.h"

namespace esaas::reconcile {

void reconcile_user(SideOperation& operation) {
  const state::Cluster& cluster = operation.view().cluster();
  const bool removes = operation.request().has_remove_user();
  const model::ClusterUser& user = operation.request().set_user();
  const std::string& name = removes ? operation.request().remove_user().name() : user.name();
  event::Event event;
  event::ClusterUserChanged& change = *event.mutable_cluster_user_changed();
  if (const auto* known = state::find_user(cluster, name)) *change.mutable_before() = *known;
  if (!removes) *change.mutable_after() = user;
  if (removes && !change.has_before()) return operation.fail("There is no user " + name + ".");
  es::SettingRequest request = es::user_request(change, cluster.spec().version());
  const RequestAnswered answer = operation.ask({.purpose = std::string(removes ? es::kRemoveUser : es::kPutUser),
                                                .subject = removes ? name : es::secret_subject(user),
                                                .method = std::move(request.method),
                                                .path = std::move(request.path),
                                                .body = std::move(request.body)});
  if (answer.progress == RequestProgress::kWaits) return;
  if (answer.progress == RequestProgress::kRefused) return operation.fail(std::string(answer.why));
  operation.note("note_user", std::move(event));
  operation.succeed("User " + name + (removes ? " is removed." : " is set."));
}

}  // namespace esaas::reconcile
