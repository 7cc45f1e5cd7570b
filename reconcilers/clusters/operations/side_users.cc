// Users of a secured cluster. The state lists one when the engine has accepted it.

#include "core/events/event.pb.h"
#include "core/state/security.h"
#include "reconcilers/engines/rest/security.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/steps/side_operation.h"

namespace esaas::reconcile {
namespace {

/// A request that was sent twice has a copy that may still be on its way. After the user's next change it would bring
/// back a password that was withdrawn.
Time last_copy_arrives(const View& view, const state::ElasticsearchRequest& request) {
  const Time intended = from_us(request.intended_at_us());
  const Time answered = from_us(request.answered_at_us());
  // Users are documents, so these requests do not wait in the master's queue.
  const Duration lasts = view.with_slowness(std::chrono::seconds{20});
  const bool may_be_repeated = intended < view.input().started_at || answered >= intended + lasts / 2;
  return may_be_repeated ? answered + lasts : Time{};
}

/// A node without security would refuse the request, although an earlier copy of it may have been carried out.
bool waits_for_security(SideOperation& operation, const state::ElasticsearchRequest* sent) {
  if ((sent != nullptr && sent->answered()) || !has_plain_node(operation.view())) return false;
  if (sent == nullptr && !operation.view().cluster().spec().security()) {
    operation.fail("Security was turned off.");
  } else {
    operation.hold(rule::kSideOperationWaitsForSecurity, "Nodes run without security; this continues when it is on.");
  }
  return true;
}

/// True when the user's own role is written or deleted, or the user needs none.
bool settle_role(SideOperation& operation, const model::ClusterUser& user, bool deletes) {
  const state::Cluster& cluster = operation.view().cluster();
  auto request = es::role_request(user, cluster.spec().version(), cluster.has_outside());
  if (!request) return true;
  const RequestAnswered answer =
      operation.ask({.purpose = std::string(deletes ? es::kRemoveUserRole : es::kPutUserRole),
                     .subject = user.name(),
                     .method = deletes ? "DELETE" : std::move(request->method),
                     .path = std::move(request->path),
                     .body = deletes ? "" : std::move(request->body)});
  if (answer.progress == RequestProgress::kRefused) operation.fail(std::string(answer.why));
  return answer.progress != RequestProgress::kWaits && answer.progress != RequestProgress::kRefused;
}

}  // namespace

void reconcile_user(SideOperation& operation) {
  const state::Cluster& cluster = operation.view().cluster();
  const bool removes = operation.request().has_remove_user();
  const model::ClusterUser& user = operation.request().set_user();
  const std::string& name = removes ? operation.request().remove_user().name() : user.name();
  event::Event event;
  event::ClusterUserChanged& change = *event.mutable_cluster_user_changed();
  if (const auto* known = state::find_user(cluster, name)) *change.mutable_before() = *known;
  if (!removes) *change.mutable_after() = user;
  const std::string_view purpose = removes ? es::kRemoveUser : es::kPutUser;
  const std::string subject = removes ? name : es::secret_subject(user);
  const state::ElasticsearchRequest* sent = operation.find(purpose, subject);
  if (removes && !change.has_before() && sent == nullptr) return operation.fail("There is no user " + name + ".");
  if (waits_for_security(operation, sent)) return;
  if (!settle_role(operation, removes ? change.before() : user, removes)) return;
  es::SettingRequest request = es::user_request(change, cluster.spec().version(), cluster.has_outside());
  const RequestAnswered answer = operation.ask({.purpose = std::string(purpose),
                                                .subject = subject,
                                                .method = std::move(request.method),
                                                .path = std::move(request.path),
                                                .body = std::move(request.body)});
  if (answer.progress == RequestProgress::kWaits) return;
  if (answer.progress == RequestProgress::kRefused) return operation.fail(std::string(answer.why));
  const bool is_noted = change.before().SerializeAsString() == change.after().SerializeAsString();
  if (!is_noted) operation.note(action::kNoteUser, std::move(event));
  const Time ends = last_copy_arrives(operation.view(), *answer.request);
  if (operation.view().now() < ends) return operation.check_at(ends);
  operation.succeed("User " + name + (removes ? " is removed." : " is set."));
}

}  // namespace esaas::reconcile
