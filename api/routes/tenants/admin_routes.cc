// Tenants and tokens.

#include <boost/json/array.hpp>

#include <algorithm>

#include "api/auth/token.h"
#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/people/sign_ins.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "store/log/event_log.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// How long a token lives when its maker does not say.
constexpr Duration kTokenLifetime = std::chrono::hours{90 * 24};

/// The tokens that a route is about: all of the caller's tenant, or the caller's personal ones.
enum class Whose : std::uint8_t { kTenant, kOwn };

bool is_own(const state::Token& token, const command::Caller& caller) {
  return token.has_person() && token.person() == caller.person;
}

template <Whose kWhose>
Result<http::Response> list_tokens_of(Call& call) {
  Query query(call.target);
  const auto page = read_page(query);
  ESAAS_CHECK(query.done());
  auto tokens = call.foundation.front.tokens();
  std::ranges::sort(tokens, std::ranges::less{}, [](const auto& token) { return token->token_id(); });
  PageBuilder builder(page);
  for (const auto& token : tokens) {
    const bool is_listed =
        kWhose == Whose::kOwn ? is_own(*token, call.caller) : auth::may_see(call.caller, token->tenant());
    if (!is_listed || !builder.is_after_cursor(token->token_id())) continue;
    if (!builder.add(token->token_id(), present(*token))) break;
  }
  return http::json_response(builder.finish());
}

Result<command::IssueToken> read_token(json::object& object, const Call& call) {
  command::IssueToken issue;
  ESAAS_TRY(issue.tenant, take_text(object, "tenant"));
  if (issue.tenant.empty()) issue.tenant = call.caller.tenant;
  ESAAS_TRY(const auto role_name, take_text(object, "role"));
  const auto role = auth::parse_role(role_name);
  if (!role) {
    return fail(ErrorCode::kInvalidArgument, "role: must be viewer, searcher, operator, billing or admin", "role",
                "known_role");
  }
  issue.role = *role;
  ESAAS_TRY(issue.description, take_text(object, "description"));
  ESAAS_TRY(issue.service, take_text(object, "service"));
  ESAAS_TRY(const auto expires_at, take_text(object, "expires_at"));
  issue.expires_at = call.foundation.now() + kTokenLifetime;
  if (!expires_at.empty()) {
    auto time = parse_rfc3339(expires_at);
    if (!time) return fail(ErrorCode::kInvalidArgument, "expires_at: " + time.error().detail, "expires_at", "rfc3339");
    issue.expires_at = *time;
  }
  ESAAS_CHECK(refuse_rest(object, "tenant, role, description, service, expires_at"));
  return issue;
}

template <Whose kWhose>
Answer issue_token_of(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  if (kWhose == Whose::kOwn) ESAAS_CO_CHECK(require_session(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(auto issue, read_token(object, call));
  issue.is_personal = kWhose == Whose::kOwn;
  const auto made = auth::make_token();
  issue.token_id = made.token_id;
  issue.hash = made.hash;
  json::object answer{{"token_id", made.token_id},
                      {"token", made.token},
                      {"tenant", issue.tenant},
                      {"role", auth::name_of(issue.role)},
                      {"expires_at", to_rfc3339(issue.expires_at)},
                      {"description", issue.description}};
  if (issue.is_personal) answer["person"] = call.caller.person;
  if (!issue.service.empty()) answer["service"] = issue.service;
  auto submission = make_submission(call, std::move(issue), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  if (accepted.replayed) {
    co_return fail(
        ErrorCode::kConflict,
        "the first request with this key has issued the token, which is shown only once; revoke it and issue "
        "another",
        "Idempotency-Key", "token_is_shown_once");
  }
  auto response = http::json_response(answer, 201);
  response.headers.emplace_back("Location", "/v1/tokens/" + made.token_id);
  co_return response;
}

}  // namespace

Result<http::Response> list_tenants(Call& call) {
  Query query(call.target);
  const auto page = read_page(query);
  ESAAS_CHECK(query.done());
  auto names = call.foundation.front.tenants();
  std::ranges::sort(names);
  PageBuilder builder(page);
  for (const auto& name : names) {
    if (!auth::may_see(call.caller, name) || !builder.is_after_cursor(name)) continue;
    if (!builder.add(name, json::object{{"name", name}})) break;
  }
  return http::json_response(builder.finish());
}

Result<http::Response> get_tenant(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  return http::json_response(json::object{{"name", tenant->name()}});
}

Answer create_tenant(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::CreateTenant create;
  ESAAS_CO_TRY(create.name, take_text(object, "name"));
  ESAAS_CO_CHECK(refuse_rest(object, "name"));
  if (!call.parameters.empty()) {
    if (!create.name.empty() && create.name != call.parameters[0])
      co_return fail(ErrorCode::kInvalidArgument, "name: differs from the one in the path", "name", "same_name");
    create.name = call.parameters[0];
    if (options.if_match) {
      state::FleetState fleet;
      fleet.head = *call.foundation.front.head();
      ESAAS_CO_CHECK(
          command::check_precondition(fleet, {{command::Resource::Kind::kTenant, create.name}, *options.if_match}));
    }
    if (call.foundation.front.tenant(create.name)) co_return http::json_response(json::object{{"name", create.name}});
  }
  const std::string name = create.name;
  std::function<Result<bool>()> was_used = [&log = call.foundation.log, name] { return is_or_was_tenant(log, name); };
  ESAAS_CO_TRY(create.was_used, co_await call.foundation.reads.run<bool>(call.exchange, std::move(was_used)));
  auto submission = make_submission(call, std::move(create), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return http::json_response(json::object{{"name", name}, {"seq", accepted.seq}}, 201);
}

Answer delete_tenant(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::DeleteTenant command;
  command.name = call.parameters[0];
  command.method = call.request().method;
  command.url = call.request().target;
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), object));
  ESAAS_CO_CHECK(refuse_rest(object, "reason"));
  auto submission = make_submission(call, std::move(command), options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return http::json_response(json::object{{"name", call.parameters[0]}, {"seq", accepted.seq}});
}

Result<http::Response> list_tokens(Call& call) { return list_tokens_of<Whose::kTenant>(call); }

Result<http::Response> get_token(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const auto head = call.foundation.front.head();
  const auto token = std::ranges::find(head->tokens(), call.parameters[0], &state::Token::token_id);
  if (token == head->tokens().end() || !auth::may_see(call.caller, token->tenant()))
    return fail(ErrorCode::kNotFound, "there is no token " + call.parameters[0]);
  return http::json_response(present(*token));
}

Answer issue_token(Call& call) { return issue_token_of<Whose::kTenant>(call); }

Answer revoke_token(Call& call) {
  ESAAS_CO_TRY(auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_CHECK(refuse_rest(object, "none"));
  auto submission = make_submission(call, command::RevokeToken{call.parameters[0]}, options);
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  co_return http::json_response(json::object{{"token_id", call.parameters[0]}, {"seq", accepted.seq}});
}

Result<http::Response> list_own_tokens(Call& call) { return list_tokens_of<Whose::kOwn>(call); }

Answer issue_own_token(Call& call) { return issue_token_of<Whose::kOwn>(call); }

Answer revoke_own_token(Call& call) {
  ESAAS_CO_CHECK(read_change_options(call));
  const auto head = call.foundation.front.head();
  const auto token = std::ranges::find(head->tokens(), call.parameters[0], &state::Token::token_id);
  if (token == head->tokens().end() || !is_own(*token, call.caller))
    co_return fail(ErrorCode::kNotFound, "you have no token " + call.parameters[0]);
  co_return co_await revoke_token(call);
}

}  // namespace esaas::api
