// /v1/clusters/{cluster}/definition: a whole cluster is read, replaced or patched.

#include <boost/json/array.hpp>

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/definition_plan.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/campaign_targets.h"
#include "core/definition/definition.h"
#include "core/definition/forms.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "store/log/event_log.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

/// An attempt fails only when another request has succeeded, so this many writers at once all get through.
constexpr int kAttemptsMax = 64;

struct Asked {
  DefinitionRequest request;
  ChangeOptions options;
  std::string reason;
  std::string confirm;
};

std::string etag_of(const state::Cluster& cluster) { return std::to_string(definition::tag_of(cluster)); }

Result<Asked> read_asked(const Call& call) {
  Query query(call.target);
  Asked asked;
  asked.options.dry_run = query.flag("dry_run");
  if (!query.optional_choice("rehearse", "never").empty()) asked.options.rehearsal = model::REHEARSAL_NONE;
  asked.confirm = query.text("confirm");
  if (call.request().verb == http::Verb::kPatch) {
    const bool is_file = query.optional_choice("form", "keyed|file") == "file";
    asked.request.form = is_file ? DefinitionRequest::Form::kFile : DefinitionRequest::Form::kMergePatch;
  }
  ESAAS_CHECK(query.done());
  ESAAS_TRY(asked.options.idempotency_key, idempotency_key_of(call.request()));
  ESAAS_TRY(asked.options.if_match, if_match_of(call.request()));
  ESAAS_TRY(asked.request.body, read_object(call.request()));
  ESAAS_TRY(asked.reason, take_reason(call.request(), asked.request.body));
  asked.request.has_etag = asked.options.if_match.has_value();
  asked.request.name = call.parameters[0];
  asked.request.default_tenant = call.caller.tenant;
  asked.request.companions = call.foundation.companions;
  asked.request.secrets = call.foundation.secrets;
  return asked;
}

command::DefineCluster command_of(const Call& call, const Asked& asked, const DefinitionPlan& plan) {
  command::DefineCluster define{.cluster = asked.request.name};
  if (asked.request.cluster != nullptr) define.tag = definition::tag_of(*asked.request.cluster);
  for (const definition::Step& step : plan.steps) {
    command::DefineCluster::Step& one = define.steps.emplace_back(step.command);
    std::visit([&](auto& any) { any.reason = asked.reason; }, one);
    if (auto* windows = std::get_if<command::SetWindows>(&one)) windows->owner.cluster = define.cluster;
    if (auto* scaling = std::get_if<command::SetAutoscaling>(&one)) scaling->cluster = define.cluster;
    if (auto* operation = std::get_if<command::SubmitOperation>(&one)) {
      operation->cluster = define.cluster;
      operation->method = call.request().method;
      operation->url = call.request().target;
      operation->request.set_rehearsal(asked.options.rehearsal);
      command::confirm(operation->request, asked.confirm);
    }
  }
  return define;
}

json::object present(const command::DefineCluster::Step& step, const std::string& what) {
  json::object object{{"what", what}};
  if (const auto* operation = std::get_if<command::SubmitOperation>(&step))
    object["request"] = esaas::to_json(operation->request);
  if (const auto* set = std::get_if<command::SetWindows>(&step)) object["windows"] = esaas::to_json(set->windows);
  if (const auto* set = std::get_if<command::SetAutoscaling>(&step)) {
    json::object& scaling = (object["autoscaling"] = json::object{{"group", set->group}}).get_object();
    if (set->policy) scaling["policy"] = esaas::to_json(*set->policy);
  }
  return object;
}

json::object present(const Asked& asked, const command::DefineCluster& define, const DefinitionPlan& plan) {
  const auto open =
      asked.request.cluster ? definition::open_operations_of(*asked.request.cluster) : std::vector<std::string>();
  json::array steps;
  for (std::size_t at = 0; at < plan.steps.size(); ++at)
    steps.push_back(present(define.steps[at], plan.steps[at].what));
  return {{"cluster", define.cluster},
          {"steps", std::move(steps)},
          {"notes", json::array(plan.notes.begin(), plan.notes.end())},
          {"operations", json::array()},
          {"earlier_operations", json::array(open.begin(), open.end())}};
}

/// Each request sets the revision, so all are between the first event and that.
Result<json::array> operations_of(const store::EventLog& log, const loop::Accepted& accepted) {
  json::array ids;
  ESAAS_TRY(const auto cursor, log.read(accepted.seq));
  for (std::uint64_t seq = accepted.seq; seq <= accepted.revision; ++seq) {
    ESAAS_TRY(const event::Event* event, cursor->next());
    if (event != nullptr && event->has_operation_requested()) ids.emplace_back(event->operation_requested().id());
  }
  return ids;
}

Answer answer_defined(const Call& call, json::object answer, loop::Accepted accepted) {
  std::function<Result<json::array>()> read = [&log = call.foundation.log, accepted] {
    return operations_of(log, accepted);
  };
  auto ids = co_await call.foundation.reads.run<json::array>(call.exchange, std::move(read));
  if (!ids) {
    co_return fail(ErrorCode::kDeadlineExceeded, "the change was made, but its operations could not be listed", "",
                   "answer_timeout");
  }
  answer["operations"] = std::move(*ids);
  answer["revision"] = accepted.revision;
  if (accepted.replayed) answer["replayed"] = true;
  co_return answer_accepted(std::move(answer), accepted);
}

/// Each operation as if it were the only one. One that needs an earlier step has no preview.
Answer answer_dry_run(const Call& call, const Asked& asked, command::DefineCluster define, json::object answer) {
  answer["dry_run"] = true;
  if (asked.request.cluster != nullptr) answer["etag"] = etag_of(*asked.request.cluster);
  for (std::size_t at = 0; at < define.steps.size(); ++at) {
    auto* operation = std::get_if<command::SubmitOperation>(&define.steps[at]);
    if (operation == nullptr || (asked.request.cluster == nullptr && at > 0)) continue;
    auto alone = make_submission(call, std::move(*operation), asked.options);
    auto previewed = co_await preview_operation(call, std::move(alone));
    if (previewed) {
      answer["steps"].at(at).as_object()["preview"] = std::move(*previewed);
    } else if (previewed.error().code >= ErrorCode::kResourceExhausted && previewed.error().rule != "tenant_quota") {
      co_return std::unexpected(std::move(previewed).error());
    } else {
      answer["notes"].as_array().emplace_back("The consequences of a step that needs an earlier one are not shown.");
    }
  }
  co_return http::json_response(answer);
}

asio::awaitable<Result<DefinitionPlan>> plan_on_pool(const Call& call, const Asked& asked,
                                                     std::shared_ptr<store::SecretReferences> kept) {
  std::function<Result<DefinitionPlan>()> plan = [request = asked.request, kept] {
    return plan_definition(request, kept.get());
  };
  co_return co_await call.foundation.reads.run<DefinitionPlan>(call.exchange, std::move(plan));
}

std::unexpected<Error> as_sent(Error error, const Asked& asked, const DefinitionPlan& plan) {
  definition::name_in_definition(error, plan.steps);
  definition::name_as_sent(error, plan.listed, asked.request.body);
  return std::unexpected(std::move(error));
}

Answer define_once(const Call& call, const Asked& asked, std::shared_ptr<store::SecretReferences> kept) {
  ESAAS_CO_TRY(DefinitionPlan plan, co_await plan_on_pool(call, asked, nullptr));
  command::DefineCluster define = command_of(call, asked, plan);
  // No password is stored for a request that is refused anyway.
  if (!plan.steps.empty() && (asked.options.dry_run || plan.has_passwords)) {
    auto trial = make_submission(call, define, asked.options);
    auto checked = co_await ask_for_preview(call, std::move(trial));
    if (!checked) co_return as_sent(std::move(checked).error(), asked, plan);
  }
  json::object answer = present(asked, define, plan);
  if (asked.options.dry_run) co_return co_await answer_dry_run(call, asked, std::move(define), std::move(answer));
  if (plan.steps.empty()) co_return http::json_response(answer);
  if (plan.has_passwords) {
    ESAAS_CO_TRY(plan, co_await plan_on_pool(call, asked, std::move(kept)));
    define = command_of(call, asked, plan);
    answer = present(asked, define, plan);
  }
  auto submission = make_submission(call, std::move(define), asked.options);
  auto accepted = co_await submit(call, std::move(submission));
  if (!accepted) co_return as_sent(std::move(accepted).error(), asked, plan);
  co_return co_await answer_defined(call, std::move(answer), std::move(*accepted));
}

/// The first answer's operations. The controller looks the key up before it refuses a command without steps.
asio::awaitable<std::optional<Result<http::Response>>> answer_if_repeated(const Call& call, const Asked& asked) {
  if (asked.options.idempotency_key.empty() || asked.options.dry_run) co_return std::nullopt;
  const command::DefineCluster nothing{.cluster = asked.request.name};
  auto submission = make_submission(call, nothing, asked.options);
  auto accepted = co_await submit(call, std::move(submission));
  if (!accepted && accepted.error().rule == "changes_something") co_return std::nullopt;
  if (!accepted) co_return Result<http::Response>(std::unexpected(std::move(accepted).error()));
  json::object answer = present(asked, nothing, DefinitionPlan());
  co_return co_await answer_defined(call, std::move(answer), std::move(*accepted));
}

}  // namespace

Result<http::Response> get_definition(Call& call) {
  Query query(call.target);
  const bool is_file = query.optional_choice("form", "keyed|file") == "file";
  ESAAS_CHECK(query.done());
  ESAAS_TRY(const auto cluster, find_cluster_to_be(call, call.parameters[0]));
  json::object listed = definition::shown(definition::definition_of(*cluster));
  auto response = http::json_response((is_file ? definition::as_file : definition::keyed)(std::move(listed)));
  response.headers.emplace_back("ETag", '"' + etag_of(*cluster) + '"');
  return response;
}

Answer define_cluster(Call& call) {
  ESAAS_CO_TRY(Asked asked, read_asked(call));
  if (auto repeated = co_await answer_if_repeated(call, asked)) co_return std::move(*repeated);
  const bool may_create =
      asked.request.form != DefinitionRequest::Form::kMergePatch && asked.request.body.contains("spec");
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    auto found = find_cluster_to_be(call, call.parameters[0]);
    if (!found && (!may_create || found.error().code != ErrorCode::kNotFound))
      co_return std::unexpected(std::move(found).error());
    asked.request.cluster = found.value_or(nullptr);
    ESAAS_CO_CHECK(definition::check_tag(asked.request.cluster.get(), asked.options.if_match));
    const auto kept = std::make_shared<store::SecretReferences>();
    auto answer = co_await define_once(call, asked, kept);
    if (came_to_nothing(answer)) co_await forget(call, kept);
    if (answer || answer.error().rule != "revision_matches") co_return answer;
  }
  co_return fail(ErrorCode::kUnavailable, "the cluster keeps changing: try again", "", "writers_max");
}

}  // namespace esaas::api
