// POST /v1/operations/{operation}/undo: takes an operation's change back by another operation, made from the log.

#include <boost/json/array.hpp>

#include "api/routes/body.h"
#include "api/routes/dry_run.h"
#include "api/routes/handlers.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/define_cluster.h"
#include "store/views/operation_view.h"
#include "store/views/undo.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

std::unexpected<Error> unknown_operation(std::string_view id) {
  return fail(ErrorCode::kNotFound, "there is no operation " + std::string(id));
}

asio::awaitable<Result<state::Operation>> read_operation(const Call& call, std::string id) {
  std::function<Result<state::Operation>()> read = [&log = call.foundation.log, id] {
    return store::OperationView(log).find(id);
  };
  co_return co_await call.foundation.reads.run<state::Operation>(call.exchange, std::move(read));
}

/// The cluster, the open operations and then the log, in this order: what comes between is in the log, or has changed
/// the revision.
asio::awaitable<Result<store::Undo>> read_undo(const Call& call, std::string id, std::string confirm,
                                               std::shared_ptr<const state::Cluster> cluster) {
  std::function<Result<store::Undo>()> read = [&log = call.foundation.log, id, confirm, cluster,
                                               open = call.foundation.front.operations()] {
    return store::UndoView(log).undo(id, *cluster, open, confirm);
  };
  co_return co_await call.foundation.reads.run<store::Undo>(call.exchange, std::move(read));
}

command::SubmitOperation make_operation(const Call& call, const state::Cluster& cluster, const model::Request& request,
                                        const std::string& reason) {
  command::SubmitOperation operation;
  operation.cluster = cluster.name();
  operation.request = request;
  operation.method = call.request().method;
  operation.url = call.request().target;
  operation.reason = reason.empty() ? "undo of " + call.parameters[0] : reason;
  return operation;
}

/// What a key that was seen before answered: the undo is made, and the log would refuse to make it again.
Result<std::optional<http::Response>> seen_before(const Call& call, const ChangeOptions& options) {
  if (options.idempotency_key.empty()) return std::nullopt;
  ESAAS_TRY(const auto entry, call.foundation.log.find_idempotency(call.caller.tenant + "/" + options.idempotency_key));
  if (!entry) return std::nullopt;
  if (!make_submission(call, {}, options).repeats(entry->body_hash, entry->compact_hash)) return std::nullopt;
  http::Response response;
  response.status = 202;
  append_accepted({entry->operation_id, entry->seq, entry->revision, true}, "", response.body);
  response.headers.emplace_back("Location", "/v1/operations/" + entry->operation_id);
  response.headers.emplace_back("Idempotency-Replayed", "true");
  return response;
}

/// Only when nobody has changed the cluster since the undo was worked out.
Answer submit_undo(const Call& call, ChangeOptions options, const state::Cluster& cluster, const store::Undo& undo,
                   const std::string& reason) {
  std::vector<command::SubmitOperation> steps;
  for (const model::Request& request : undo.requests) steps.push_back(make_operation(call, cluster, request, reason));
  steps.front().if_match = options.if_match.value_or(cluster.revision());
  auto submission = make_submission(call, command::all_or_none(steps), options);
  auto answer = co_await submit(call, std::move(submission));
  if (!answer) command::take_refused_step(answer.error());
  ESAAS_CO_TRY(const loop::Accepted accepted, std::move(answer));
  ESAAS_CO_TRY(const json::array operations, co_await list_operations_of(call, accepted));
  json::object body{{"operation_id", accepted.operation_id},
                    {"cluster", cluster.name()},
                    {"seq", accepted.seq},
                    {"revision", accepted.revision},
                    {"undoes", call.parameters[0]},
                    {"operations", operations},
                    {"changes", json::array(undo.changes.begin(), undo.changes.end())}};
  http::Response response = http::json_response(body, 202);
  response.headers.emplace_back("Location", "/v1/operations/" + accepted.operation_id);
  response.headers.emplace_back("ETag", '"' + std::to_string(accepted.revision) + '"');
  co_return response;
}

Answer preview_undo(const Call& call, const ChangeOptions& options, const state::Cluster& cluster,
                    const store::Undo& undo, const std::string& reason) {
  auto operation = make_operation(call, cluster, undo.requests.front(), reason);
  operation.if_match = options.if_match;
  auto first = make_submission(call, std::move(operation), options);
  std::vector<model::Request> later(undo.requests.begin() + 1, undo.requests.end());
  ESAAS_CO_TRY(json::object body, co_await preview_with_later(call, std::move(first), std::move(later)));
  body["undoes"] = call.parameters[0];
  body["changes"] = json::array(undo.changes.begin(), undo.changes.end());
  auto& requests = body["requests"].emplace_array();
  for (const model::Request& request : undo.requests) requests.push_back(esaas::to_json(request));
  co_return http::json_response(body);
}

}  // namespace

Answer undo_operation(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(const auto reason, take_reason(call.request(), object));
  ESAAS_CO_TRY(const auto confirm, take_text(object, "confirm"));
  ESAAS_CO_CHECK(refuse_rest(object, "confirm, reason"));
  const std::string& id = call.parameters[0];
  ESAAS_CO_TRY(const auto operation, co_await read_operation(call, id));
  if (!auth::may_see(call.caller, operation.tenant())) co_return unknown_operation(id);
  ESAAS_CO_TRY(auto before, seen_before(call, options));
  if (before) co_return std::move(*before);
  const auto cluster = call.foundation.front.cluster(operation.cluster());
  if (!cluster) co_return fail(ErrorCode::kNotFound, "cluster " + operation.cluster() + " of " + id + " is gone");
  ESAAS_CO_TRY(const auto undo, co_await read_undo(call, id, confirm, cluster));
  if (options.dry_run) co_return co_await preview_undo(call, options, *cluster, undo, reason);
  co_return co_await submit_undo(call, std::move(options), *cluster, undo, reason);
}

}  // namespace esaas::api
