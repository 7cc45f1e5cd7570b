#include "api/routes/api_service.h"

#include <algorithm>
#include <chrono>

#include <boost/json/serialize.hpp>
#include "api/auth/credential.h"

#include "api/http/problem.h"
#include "api/messages/recognise.h"
#include "api/routes/ambiguous_input.h"
#include "api/routes/call.h"
#include "api/routes/etag.h"
#include "api/routes/monitoring/metrics.h"
#include "api/routes/past_call.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/base/redaction.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;

std::string_view path_of(std::string_view target) { return target.substr(0, target.find('?')); }

bool is_dry_run(const http::Target& target) {
  const auto found = std::ranges::find(target.query, "dry_run", [](const auto& parameter) { return parameter.first; });
  return found != target.query.end() && found->second != "false";
}

void add_unless_set(http::Response& response, const char* header, const std::string& value) {
  if (std::ranges::none_of(response.headers, [&](const auto& one) { return one.first == header; }))
    response.headers.emplace_back(header, value);
}

std::string needed_for(const auth::Access& access) {
  std::string text;
  for (const auto role : {model::TOKEN_ROLE_VIEWER, model::TOKEN_ROLE_OPERATOR, model::TOKEN_ROLE_BILLING,
                          model::TOKEN_ROLE_ADMIN, model::TOKEN_ROLE_SEARCHER, model::TOKEN_ROLE_GATEWAY}) {
    if (access.roles.contains(role)) text.append(text.empty() ? "" : " or ").append(auth::name_of(role));
  }
  return text + (access.all_tenants ? " of all tenants" : "");
}

Result<std::string> with_messages(const std::string& body) {
  ESAAS_TRY(boost::json::value answer, parse_json(body));
  boost::json::object messages = messages_in(answer);
  if (!answer.is_object() || messages.empty()) return body;
  answer.get_object()["messages"] = std::move(messages);
  return boost::json::serialize(answer);
}

/// Off the HTTP thread, since a trace has thousands of sentences. If that fails, the answer is still of use in English.
asio::awaitable<void> add_messages(const Reads& reads, std::shared_ptr<http::Exchange> exchange,
                                   http::Response& response) {
  std::function<Result<std::string>()> read = [body = response.body] { return with_messages(body); };
  auto body = co_await reads.run<std::string>(std::move(exchange), std::move(read));
  if (body) response.body = std::move(*body);
}

}  // namespace

ApiService::ApiService(Foundation foundation)
    : foundation_(std::move(foundation)),
      token_uses_(foundation_.front, foundation_.now),
      refusals_(foundation_.front, foundation_.now),
      requests_(foundation_.limits.connections_max),
      routes_(all_routes()) {
  for (std::size_t i = 0; i < routes_.size(); ++i) router_.add(routes_[i].verb, routes_[i].path, i);
  foundation_.metrics.name_routes(routes_);
}

std::uint64_t ApiService::body_bytes_max(http::Verb verb, std::string_view target) const {
  const bool batch = verb == http::Verb::kPost && path_of(target) == "/v1/operations/batch";
  return batch ? foundation_.limits.batch_body_bytes_max : foundation_.limits.body_bytes_max;
}

asio::awaitable<http::Response> ApiService::handle(std::shared_ptr<http::Exchange> exchange) {
  const auto begin = std::chrono::steady_clock::now();
  Way way{.route_index = routes_.size()};
  auto result = co_await dispatch(exchange, way);
  if (!result) note_refusal(*exchange, way, result.error());
  refusals_.tell_rest();
  auto response =
      result ? std::move(*result) : http::problem_response(result.error(), path_of(exchange->request.target));
  if (!way.warning.empty()) response.headers.emplace_back("ESaaS-Warning", way.warning);
  if (exchange->request.messages == "true" && response.content_type.ends_with("json") && !response.body.empty())
    co_await add_messages(foundation_.reads, exchange, response);
  foundation_.metrics.count_request(way.route_index, response.status, std::chrono::steady_clock::now() - begin);
  co_return response;
}

/// Reads that find nothing are nobody's business. Of a change that was not answered in time nobody knows whether it was
/// refused. Who sends no token has none that could be wrong.
void ApiService::note_refusal(const http::Exchange& exchange, const Way& way, const Error& error) {
  const http::Request& request = exchange.request;
  const bool is_at_the_door = error.code == ErrorCode::kPermissionDenied ||
                              (error.code == ErrorCode::kUnauthenticated && !request.authorization.empty());
  if (!is_at_the_door && (!way.is_change || error.code == ErrorCode::kDeadlineExceeded)) return;
  auth::Refusal refusal{.caller = way.caller,
                        .status = http::status_of(error),
                        .rule = error.rule.empty() ? std::string(esaas::name_of(error.code)) : error.rule,
                        .why = without_secrets(error.detail),
                        .cluster = way.cluster};
  refusal.caller.address = exchange.peer_address;
  refusal.caller.method = request.method;
  // The query of a sign-in may hold an authorization code.
  const bool is_open = way.route_index < routes_.size() && routes_[way.route_index].access.open;
  refusal.caller.url = without_secrets(is_open ? path_of(request.target) : std::string_view(request.target));
  refusals_.note(std::move(refusal));
}

asio::awaitable<Result<http::Response>> ApiService::dispatch(std::shared_ptr<http::Exchange> exchange, Way& way) {
  const auto& request = exchange->request;
  ESAAS_CO_TRY(auto target, http::parse_target(request.target));
  auto match = router_.match(request.verb, target.segments);
  if (match.outcome == http::Router::Outcome::kNoPath) {
    co_return fail(ErrorCode::kNotFound, "there is no resource " + target.path);
  }
  if (match.outcome == http::Router::Outcome::kNoVerb) {
    auto response = http::problem_response(405, "this resource allows " + match.allow, "", target.path);
    response.headers.emplace_back("Allow", std::move(match.allow));
    co_return response;
  }
  way.route_index = match.route;
  way.is_change = request.verb != http::Verb::kGet && request.verb != http::Verb::kHead && !is_dry_run(target);
  const Route& route = routes_[match.route];
  Call call{foundation_, exchange, std::move(target), std::move(match.parameters), {}};
  call.route = &route;
  loop::FairShares::Lease share;
  if (!route.access.open) {
    if (!request.repeated_header.empty()) {
      co_return fail(ErrorCode::kInvalidArgument, "the header is given twice", request.repeated_header);
    }
    ESAAS_CO_TRY(call.credential, auth::credential_of(request, foundation_.cookies));
    ESAAS_CO_TRY(call.caller,
                 auth::authenticate(foundation_.front, call.credential, exchange->peer_address, foundation_.now()));
    way.caller = call.caller;
    if (route.path.starts_with("/v1/clusters/{cluster}")) way.cluster = call.parameters.front();
    exchange->holder = loop::share_holder_of(call.caller);
    if (!exchange->holder.is_privileged && (share = requests_.take(exchange->holder)) == nullptr) {
      co_return fail(ErrorCode::kResourceExhausted, "too many requests of this tenant or token are under way", "",
                     "requests_share");
    }
    if (call.caller.session == 0) token_uses_.note(call.caller, request.method, request.target);
    if (!auth::allows(route.access, call.caller)) {
      co_return fail(ErrorCode::kPermissionDenied,
                     "the role " + std::string(auth::name_of(call.caller.role)) +
                         (call.caller.tenant.empty() ? "" : " of one tenant") + " may not do this: it needs " +
                         needed_for(route.access),
                     "", "role_allows_route");
    }
    // The ledger lists what Mesos has, also of tenants that only a lost log knew.
    if (route.verb == http::Verb::kGet && (route.path != "/v1/ledger" || !call.caller.tenant.empty())) {
      ESAAS_CO_CHECK(co_await check_tenant_parameter(call));
    }
    ESAAS_CO_TRY(way.warning, check_ambiguous_input(call));
  }
  if (route.takes_at) {
    if (const auto at = take_at(call.target)) co_return co_await answer_as_of(call, route, *at);
  }
  const std::string etag = current_etag(call);
  auto answered = co_await answer(call, route);
  if (answered && !etag.empty()) add_unless_set(*answered, "ETag", etag);
  if (route.access.open) way.caller = call.caller;  // whose sign-in it was
  if (!call.cluster.empty()) way.cluster = call.cluster;
  if (call.refused_part) {
    way.is_change = true;
    note_refusal(*exchange, way, *call.refused_part);
  }
  co_return answered;
}

}  // namespace esaas::api
