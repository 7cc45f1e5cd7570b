// Restores a snapshot into a new cluster like the one that took it: three operations, of which the last waits for the
// others (reconcilers/clusters/operations/side_snapshots.cc).

#include <boost/json/array.hpp>

#include <algorithm>
#include <utility>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/handlers.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/drills.h"
#include "core/state/fleet_state.h"
#include "reconcilers/fleet/preview/outlook.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

struct Requests {
  model::Request create;
  model::Request register_repository;
  model::Request restore;
};

Result<Requests> read_requests(const Call& call, const state::Cluster& original, json::object body) {
  const std::string& name = call.parameters[1];
  Requests requests;
  ESAAS_TRY(*requests.register_repository.mutable_register_repository(), command::registration_in_twin(original, name));
  json::object named;
  if (const json::value* given = body.if_contains("name")) named["name"] = *given;
  body.erase("name");
  ESAAS_CHECK(from_json(named, *requests.create.mutable_create()));
  command::describe_twin(original, *requests.create.mutable_create());
  model::RestoreSnapshot& restore = *requests.restore.mutable_restore_snapshot();
  json::object which;
  if (const json::value* given = body.if_contains("indices")) which["indices"] = *given;
  body.erase("indices");
  ESAAS_CHECK(refuse_rest(body, "name, indices, reason"));
  ESAAS_CHECK(from_json(which, restore));
  restore.set_repository(name);
  restore.set_snapshot(call.parameters[2]);
  return requests;
}

/// To the preview of the creation.
Result<http::Response> with_later_steps(const http::Response& preview, const model::RestoreSnapshot& wanted,
                                        bool is_checked) {
  ESAAS_TRY(json::value body, parse_json(preview.body));
  body.at("impact").as_object()["unknown"] = json::array(1, "seconds");
  json::array& sentences = body.at("consequences").as_array();
  sentences.emplace_back("Then repository " + wanted.repository() + " is registered there as read-only, and snapshot " +
                         wanted.snapshot() + " is restored. If that fails, the cluster stays until it is deleted.");
  if (!is_checked)
    sentences.emplace_back("The original does not answer, so it is not known whether it has this snapshot.");
  return http::json_response(body.as_object());
}

/// Each step has an idempotency key of its own, so that a repeated request goes on where the first one ended.
Answer submit_step(const Call& call, ChangeOptions options, std::string_view step, command::SubmitOperation operation,
                   model::Request request) {
  if (!options.idempotency_key.empty()) options.idempotency_key.append("\t").append(step);
  operation.request = std::move(request);
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

}  // namespace

/// Answers with the restore. A dry run is that of the creation.
Answer restore_into(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::SubmitOperation operation;
  ESAAS_CO_TRY(operation.reason, take_reason(call.request(), body));
  ESAAS_CO_TRY(const auto original, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(const Requests requests, read_requests(call, *original, std::move(body)));
  // What would refuse the restore in the new cluster refuses it in the original too, before anything is created.
  ChangeOptions look;
  look.dry_run = true;
  look.if_match = std::exchange(options.if_match, std::nullopt);
  operation.cluster = original->name();
  if (const auto tried = co_await submit_step(call, look, "", operation, requests.restore);
      !tried && (tried.error().code == ErrorCode::kInvalidArgument || tried.error().field == "If-Match"))
    co_return std::unexpected(tried.error());
  // No cluster is created for a name with a typing error. An original that does not answer may be why it is needed.
  reconcile::Questions questions;
  questions.snapshots.emplace_back(call.parameters[1], call.parameters[2]);
  const auto seen = co_await look_at(call, original->name(), std::move(questions));
  const auto outlook = reconcile::outlook_of(requests.restore.restore_snapshot(), seen ? &*seen : nullptr);
  if (outlook && !outlook->lacks.empty()) co_return fail(ErrorCode::kNotFound, outlook->lacks);
  operation.cluster = requests.create.create().name();
  auto answer = co_await submit_step(call, options, "create", operation, requests.create);
  if (!answer) co_return answer;
  if (options.dry_run) co_return with_later_steps(*answer, requests.restore.restore_snapshot(), outlook.has_value());
  answer = co_await submit_step(call, options, "register", operation, requests.register_repository);
  if (answer) answer = co_await submit_step(call, options, "restore", operation, requests.restore);
  if (!answer)
    answer.error().detail = "cluster " + operation.cluster + " is created, but stays empty: " + answer.error().detail;
  co_return answer;
}

}  // namespace esaas::api
