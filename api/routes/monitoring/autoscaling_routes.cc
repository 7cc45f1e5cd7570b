// Routes of autoscaling: policies, and accepting advice.

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/autoscaling.h"
#include "core/state/monitoring.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

}  // namespace

Result<http::Response> get_autoscaling(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array items;
  for (const state::Scaler& scaler : cluster->monitoring().scalers()) {
    const model::NodeGroup* group = state::find_group(cluster->spec(), scaler.group());
    json::object& item = items.emplace_back(esaas::to_json(scaler)).get_object();
    item["count"] = group == nullptr ? 0 : group->count();
    item["can_accept"] = state::has_open_advice(*cluster, scaler);
  }
  return http::json_response(json::object{{"items", std::move(items)}});
}

Answer change_autoscaling(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::SetAutoscaling command;
  command.cluster = call.parameters[0];
  command.group = call.parameters[1];
  command.if_match = options.if_match;
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), body));
  const bool sets = call.request().verb == http::Verb::kPut;
  json::value policy;
  if (sets) {
    policy = body["policy"];
    body.erase("policy");
  }
  ESAAS_CO_CHECK(refuse_rest(body, sets ? "policy, reason" : "reason"));
  if (sets && !policy.is_object())
    co_return fail(ErrorCode::kInvalidArgument, "policy: must be an object", "policy", "required");
  if (sets) ESAAS_CO_CHECK(from_json(policy, command.policy.emplace()));
  co_return co_await answer_change(call, std::move(command), options, json::object());
}

Answer accept_scaling(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  ESAAS_CO_TRY(const std::string reason, take_reason(call.request(), body));
  ESAAS_CO_TRY(const auto seen, take_number(body, "decision_seq"));
  ESAAS_CO_CHECK(refuse_rest(body, "decision_seq, reason"));
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const state::Scaler* scaler = state::find_scaler(*cluster, call.parameters[1]);
  if (scaler == nullptr || !state::has_open_advice(*cluster, *scaler) || (seen && *seen != scaler->decision_seq())) {
    Error refusal{ErrorCode::kConflict,
                  "group " + call.parameters[1] + " has no such advice; it may have been followed or replaced", "",
                  "advice_is_open"};
    co_return co_await refuse_unless_repeated(call, std::move(options), std::move(refusal));
  }
  command::SubmitOperation operation =
      command::scaling_operation(cluster->name(), scaler->decision(), scaler->decision_seq());
  if (!reason.empty()) operation.reason = reason;
  if (!options.if_match) options.if_match = cluster->revision();
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

}  // namespace esaas::api
