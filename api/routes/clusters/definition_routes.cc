// /v1/clusters/{cluster}/definition: a whole cluster is read, replaced or patched.

#include <boost/json/array.hpp>

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/definition_answer.h"
#include "api/routes/clusters/definition_plan.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/text.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/checks.h"
#include "core/definition/definition.h"
#include "core/definition/forms.h"
#include "core/events/event.pb.h"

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

/// The weak comparison of RFC 9110, 13.1.2.
bool is_named_by_if_none_match(const Call& call, const state::Cluster& cluster) {
  const std::string etag = '"' + etag_of(cluster) + '"';
  return std::ranges::any_of(split(call.request().if_none_match, ','), [&](std::string_view one) {
    one = trimmed(one);
    return one == "*" || one == etag || one == "W/" + etag;
  });
}

/// If-Match may also have the cluster's revision, as on the routes of operations. The controller then checks that the
/// definition is still the one that was read here.
Result<void> check_preconditions(const Call& call, const Asked& asked) {
  const state::Cluster* cluster = asked.request.cluster.get();
  if (cluster == nullptr && call.request().if_match == "*")
    return fail(ErrorCode::kConflict, "there is no cluster " + asked.request.name, "If-Match", "revision_matches");
  if (cluster != nullptr && is_named_by_if_none_match(call, *cluster))
    return fail(ErrorCode::kConflict, "cluster " + cluster->name() + " exists", "If-None-Match", "revision_matches");
  const auto present = find_cluster(call, asked.request.name);
  if (present && asked.options.if_match == (*present)->revision()) return {};
  return definition::check_tag(cluster, asked.options.if_match);
}

/// Any other step would take effect.
bool can_be_rehearsed(const definition::Step& step) {
  const auto* operation = std::get_if<command::SubmitOperation>(&step.command);
  if (operation == nullptr) return false;
  const model::Request& request = operation->request;
  return request.has_configure() || request.has_install_plugin() || request.has_upgrade() || request.has_move();
}

Result<Asked> read_asked(const Call& call) {
  Query query(call.target);
  Asked asked;
  asked.options.dry_run = query.flag("dry_run");
  const std::string rehearse = query.optional_choice("rehearse", "only|never");
  if (!rehearse.empty()) asked.options.rehearsal = rehearse == "only" ? model::REHEARSAL_ONLY : model::REHEARSAL_NONE;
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

Answer answer_defined(const Call& call, json::object answer, loop::Accepted accepted) {
  ESAAS_CO_TRY(json::array ids, co_await list_operations_of(call, accepted));
  answer["operations"] = std::move(ids);
  answer["revision"] = accepted.revision;
  if (accepted.replayed) answer["replayed"] = true;
  co_return answer_accepted(std::move(answer), accepted);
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
  if (asked.options.rehearsal == model::REHEARSAL_ONLY && !std::ranges::all_of(plan.steps, can_be_rehearsed))
    co_return command::refuse("rehearse", "only settings, new plugins, a version or a platform can be rehearsed",
                              "rehearsable");
  Result<loop::Preview> checked;
  // Passwords are neither stored nor compared for a request that is refused anyway.
  if (!plan.steps.empty() && (asked.options.dry_run || plan.has_passwords)) {
    auto trial = make_submission(call, define, asked.options);
    checked = co_await ask_for_preview(call, std::move(trial));
    if (!checked) co_return as_sent(std::move(checked).error(), asked, plan);
  }
  if (plan.has_passwords && !asked.options.dry_run) {
    ESAAS_CO_TRY(plan, co_await plan_on_pool(call, asked, std::move(kept)));
    define = command_of(call, asked, plan);
  } else if (plan.has_passwords && asked.request.cluster &&
             asked.request.form != DefinitionRequest::Form::kMergePatch) {
    plan.notes.emplace_back("A preview takes each password as new. One that its user has already changes nothing.");
  }
  json::object answer = present_steps(asked.request.cluster.get(), define, plan);
  if (asked.options.dry_run)
    co_return co_await answer_with_previews(call, std::move(define), *checked, std::move(answer));
  if (plan.steps.empty()) {
    ESAAS_CO_TRY(const auto cluster, find_cluster(call, define.cluster));
    for (const char* member : {"seq", "revision"}) answer[member] = cluster->revision();
    co_return http::json_response(answer);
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
  json::object answer = present_steps(nullptr, nothing, DefinitionPlan());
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
  if (is_named_by_if_none_match(call, *cluster)) {
    response.status = 304;
    response.body.clear();
    response.content_type = {};
  }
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
    if (found) asked.request.tenant = call.foundation.front.tenant((*found)->tenant());
    ESAAS_CO_CHECK(check_preconditions(call, asked));
    const auto kept = std::make_shared<store::SecretReferences>();
    auto answer = co_await define_once(call, asked, kept);
    if (came_to_nothing(answer)) co_await forget(call, kept);
    if (answer) co_return answer;
    const bool was_created_meanwhile =
        !found && find_cluster(call, call.parameters[0]) && answer.error().rule == "unique";
    if (answer.error().rule != "revision_matches" && !was_created_meanwhile) co_return answer;
  }
  co_return fail(ErrorCode::kUnavailable, "the cluster keeps changing: try again", "", "writers_max");
}

}  // namespace esaas::api
