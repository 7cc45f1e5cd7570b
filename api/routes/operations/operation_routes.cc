// Operations: the list, one, any operation in one body, many in one body, and cancel, pause, continue.

#include <boost/json/array.hpp>

#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/operations/operation_body.h"
#include "api/routes/operations/operation_list.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/copies.h"
#include "core/commands/operation_holds.h"
#include "core/commands/operation_queue.h"
#include "core/model/request.h"
#include "core/model/rule_ids.h"
#include "core/state/transfers.h"
#include "store/views/operation_view.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

std::unexpected<Error> unknown_operation(std::string_view id) {
  return fail(ErrorCode::kNotFound, "there is no operation " + std::string(id));
}

/// The operation that this one is queued behind; empty when it is about to start.
std::string waits_for(const Call& call, const state::Operation& operation, const state::Cluster& cluster) {
  if (!model::runs_alongside(operation.request())) return cluster.active_operation();
  for (const std::string& id : cluster.side_operations()) {
    const auto other = call.foundation.front.operation(id);
    if (other && command::lane_of(other->request()) == command::lane_of(operation.request())) return id;
  }
  return {};
}

/// No plan has it: a queued operation is not planned.
state::Hold rescue_hold(const state::Operation& operation) {
  state::Hold hold;
  hold.set_rule(rule::kWaitsForRescue);
  hold.set_why("The writes that the switch lost are rescued first.");
  hold.set_since_at_us(operation.requested_at_us());
  return hold;
}

/// An open operation, with what holds its cluster back, and what it has asked of Elasticsearch: why it waits.
json::object present_open(const Call& call, const state::Operation& operation) {
  auto object = present(operation, *call.foundation.front.head());
  object["holds"].emplace_array();
  const auto cluster = call.foundation.front.cluster(operation.cluster());
  if (!cluster) return object;
  if (operation.status() == model::OPERATION_STATUS_QUEUED) {
    object["waits_for"] = waits_for(call, operation, *cluster);
    if (command::waits_for_rescue(*cluster, operation.request()))
      object["holds"].get_array().push_back(present(rescue_hold(operation), *cluster, call.foundation.now()));
    return object;
  }
  if (const auto lines = state::progress_lines(*cluster, &operation); !lines.empty())
    object["doing"] = json::array(lines.begin(), lines.end());
  auto& requests = object["requests"].emplace_array();
  for (const auto& request : cluster->requests()) {
    if (request.operation() == operation.id()) requests.push_back(esaas::to_json(request));
  }
  auto& holds = object["holds"].get_array();  // only now: adding a member invalidates references
  for (const auto& hold : cluster->holds()) {
    if (command::holds_operation(hold, operation, *cluster))
      holds.push_back(present(hold, *cluster, call.foundation.now()));
  }
  return object;
}

asio::awaitable<Result<state::Operation>> read_finished(const Call& call, std::string id) {
  std::function<Result<state::Operation>()> read = [&log = call.foundation.log, id] {
    return store::OperationView(log).find(id);
  };
  co_return co_await call.foundation.reads.run<state::Operation>(call.exchange, std::move(read));
}

Answer submit_control(const Call& call, const ChangeOptions& options, command::ControlOperation control) {
  auto submission = make_submission(call, std::move(control), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(auto accepted, co_await submit(call, std::move(submission)));
  accepted.operation_id = call.parameters[0];
  http::Response response;
  response.status = 202;
  append_accepted(accepted, "", response.body);
  response.headers.emplace_back("Location", "/v1/operations/" + call.parameters[0]);
  co_return response;
}

template <command::OperationVerb kVerb>
Answer control_operation(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(const auto object, read_object(call.request()));
  ESAAS_CO_CHECK(refuse_rest(object, "none"));
  command::ControlOperation control{call.parameters[0], kVerb};
  co_return co_await submit_control(call, options, std::move(control));
}

/// Out of force goes one rule, or every one that holds now; for a node, or for all.
template <command::OperationVerb kVerb>
Answer override_rules(Call& call) {
  constexpr bool kOne = kVerb == command::OperationVerb::kOverride;
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::ControlOperation control{call.parameters[0], kVerb};
  if constexpr (kOne) {
    ESAAS_CO_TRY(control.rule, take_text(object, "rule"));
  }
  ESAAS_CO_TRY(control.node, take_text(object, "node"));
  ESAAS_CO_TRY(control.why, take_text(object, "why", kReasonLengthMax));
  ESAAS_CO_CHECK(refuse_rest(object, kOne ? "rule, node, why" : "node, why"));
  co_return co_await submit_control(call, options, std::move(control));
}

}  // namespace

Answer submit_operation(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto reason, take_reason(call.request(), object));
  ESAAS_CO_TRY(auto operation, read_operation(object, call.caller, "cluster, request, reason"));
  operation.reason = std::move(reason);
  call.cluster = operation.cluster;
  const auto kind = operation.request.kind_case();
  auto answer = co_await submit_operation(call, std::move(options), std::move(operation));
  if (!answer) name_in_body(answer.error(), kind);
  co_return answer;
}

Answer get_operation(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  const auto& id = call.parameters[0];
  if (const auto open = call.foundation.front.operation(id)) {
    if (!auth::may_see(call.caller, open->tenant())) co_return unknown_operation(id);
    co_return http::json_response(present_open(call, *open));
  }
  ESAAS_CO_TRY(const auto finished, co_await read_finished(call, id));
  if (!auth::may_see(call.caller, finished.tenant())) co_return unknown_operation(id);
  co_return http::json_response(present(finished, *call.foundation.front.head()));
}

Answer cancel_operation(Call& call) { return control_operation<command::OperationVerb::kCancel>(call); }

Answer pause_operation(Call& call) { return control_operation<command::OperationVerb::kPause>(call); }

Answer continue_operation(Call& call) { return control_operation<command::OperationVerb::kContinue>(call); }

Answer override_rule(Call& call) { return override_rules<command::OperationVerb::kOverride>(call); }

Answer force_operation(Call& call) { return override_rules<command::OperationVerb::kForce>(call); }

}  // namespace esaas::api
