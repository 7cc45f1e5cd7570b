// Restores a snapshot into a new cluster like the one that took it: three operations, of which the last waits for the
// others (reconcilers/operations/side_snapshots.cc).

#include <boost/json/array.hpp>

#include <algorithm>
#include <utility>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/restore_outlook.h"
#include "api/routes/handlers.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/state/fleet_state.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

struct Requests {
  model::Request create;
  model::Request register_repository;
  model::Request restore;
};

/// Only the nodes: proxies, companions and policies would serve, consume and write as the original does.
void describe_twin(const state::Cluster& original, model::CreateCluster& create) {
  create.set_tenant(original.tenant());
  model::ClusterSpec& spec = *create.mutable_spec();
  spec.set_version(original.spec().version());
  spec.set_security(original.spec().security());
  *spec.mutable_plugins() = original.spec().plugins();
  for (const model::NodeGroup& group : original.spec().node_groups()) {
    if (group.count() > 0 && !state::is_companion(group)) *spec.add_node_groups() = group;
  }
}

Result<Requests> read_requests(const Call& call, const state::Cluster& original, json::object body) {
  const std::string& name = call.parameters[1];
  const auto repository = std::ranges::find(original.repositories(), name, &model::Repository::name);
  if (repository == original.repositories().end())
    return fail(ErrorCode::kNotFound, "the cluster has no repository " + name, "repository", "known_repository");
  if (repository->type() != "fs") {
    return fail(ErrorCode::kInvalidArgument,
                "repository: only one on a shared file system can be registered in the new cluster", "repository",
                "repository_type");
  }
  Requests requests;
  json::object named;
  if (const json::value* given = body.if_contains("name")) named["name"] = *given;
  body.erase("name");
  ESAAS_CHECK(from_json(named, *requests.create.mutable_create()));
  describe_twin(original, *requests.create.mutable_create());
  model::RegisterRepository& registration = *requests.register_repository.mutable_register_repository();
  registration.set_repository(name);
  registration.set_location(repository->location());
  registration.set_read_only(true);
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
  const auto outlook = co_await look_at_restore(call, original->name(), requests.restore.restore_snapshot());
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
