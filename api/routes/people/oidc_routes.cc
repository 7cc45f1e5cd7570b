// Single sign-on: the browser's way to the identity provider and back.

#include <algorithm>
#include <array>

#include "api/auth/token.h"
#include "api/http/target.h"
#include "api/routes/handlers.h"
#include "api/routes/people/sign_ins.h"
#include "api/routes/query.h"
#include "core/base/url.h"

namespace esaas::api {
namespace {

/// "SECRET.PAGE" of a sign-in under way. SameSite is Lax, because the provider's site sends the browser back.
constexpr std::string_view kFlowCookie = "esaas_oidc";
constexpr std::chrono::minutes kFlowLifetime{10};
constexpr std::size_t kPageBytesMax = 1000;
/// The console explains these. Any other cause is for administrators, who find it in the audit log.
constexpr std::array<std::string_view, 5> kExplained{"no_role", "account_disabled", "name_is_taken", "sign_in_expired",
                                                     "sign_in_locked"};

http::Response redirect_to(std::string location) {
  http::Response response;
  response.status = 303;
  response.content_type = {};
  response.headers.emplace_back("Location", std::move(location));
  response.headers.emplace_back("Referrer-Policy", "no-referrer");
  return response;
}

http::Response back_to_sign_in(Call& call, Error error) {
  const bool is_explained = std::ranges::find(kExplained, error.rule) != kExplained.end();
  auto response = redirect_to("/#/sign-in?error=" + (is_explained ? error.rule : "provider_failed"));
  call.refused_part = std::move(error);
  return response;
}

/// Only a fragment comes from outside, so the browser stays on this site.
std::string console_page(std::string_view encoded) {
  std::string location = "/#";
  for (const char c : http::decode_part(encoded, false).value_or("")) {
    location += c > ' ' && c <= '~' ? std::string(1, c) : percent_encode({&c, 1});
  }
  return location;
}

Result<auth::IdentityProvider*> provider_of(const Call& call) {
  SignIns* sign_ins = call.foundation.sign_ins;
  if (sign_ins != nullptr && sign_ins->provider) return &*sign_ins->provider;
  return fail(ErrorCode::kNotFound, "single sign-on is not configured");
}

/// A person who is renamed at the provider keeps the account. A group may be mapped to a tenant that does not exist
/// yet.
model::Account fitted(model::Account account, const loop::Front& front) {
  const auto head = front.head();
  const auto known = std::ranges::find_if(
      head->people(), [&](const state::Person& one) { return one.account().identity() == account.identity(); });
  if (known != head->people().end()) account.set_name(known->account().name());
  auto& grants = *account.mutable_grants();
  const auto is_void = [&](const model::Grant& grant) {
    return !grant.tenant().empty() && front.tenant(grant.tenant()) == nullptr;
  };
  grants.erase(std::remove_if(grants.begin(), grants.end(), is_void), grants.end());
  return account;
}

/// Unknown parameters are ignored here: providers add their own (RFC 6749, 4.1.2).
Result<std::string> authorization_code(const Call& call, std::string_view secret, const std::string& issuer) {
  Query query(call.target);
  if (secret.empty() || !auth::is_same_secret(query.text("state"), auth::IdentityProvider::state_of(secret))) {
    return fail(ErrorCode::kUnauthenticated, "the sign-in has expired, or began in another browser", "state",
                "sign_in_expired");
  }
  if (const std::string from = query.text("iss"); !from.empty() && from != issuer)
    return fail(ErrorCode::kUnauthenticated, "the response is from another issuer", "iss");
  std::string code = query.text("code", http::kTargetBytesMax);
  if (code.empty()) return fail(ErrorCode::kUnauthenticated, "the identity provider refused: " + query.text("error"));
  return code;
}

Answer redeem_code(Call& call, auth::IdentityProvider& provider) {
  SignIns& sign_ins = *call.foundation.sign_ins;
  const Time now = call.foundation.now();
  ESAAS_CO_CHECK(sign_ins.addresses.check(call.exchange->peer_address, now));
  const std::string flow(call.foundation.cookies.get(call.request(), kFlowCookie));
  const std::string secret = flow.substr(0, flow.find('.'));
  ESAAS_CO_TRY(const std::string code, authorization_code(call, secret, provider.issuer()));
  std::function<Result<model::Account>()> ask = [&provider, code, secret, now] {
    return provider.redeem(code, secret, now);
  };
  auto account = co_await sign_ins.redeeming.run<model::Account>(call.exchange, std::move(ask));
  if (!account) {
    sign_ins.addresses.count_failure(call.exchange->peer_address, now);
    co_return std::unexpected(std::move(account).error());
  }
  command::SignIn command{};
  call.caller.person = command.provided.emplace(fitted(std::move(*account), call.foundation.front)).name();
  auto response = redirect_to(console_page(flow.substr(std::min(secret.size() + 1, flow.size()))));
  ESAAS_CO_CHECK(co_await begin_session(call, std::move(command), response));
  call.foundation.cookies.remove(response, kFlowCookie);
  co_return response;
}

}  // namespace

Answer start_single_sign_on(Call& call) {
  Query query(call.target);
  const std::string page = query.text("return_to", kPageBytesMax);
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(auth::IdentityProvider* const provider, provider_of(call));
  const std::string secret = auth::random_secret();
  std::function<Result<std::string>()> ask = [provider, secret, now = call.foundation.now()] {
    return provider->authorization_url(secret, now);
  };
  auto url = co_await call.foundation.sign_ins->redeeming.run<std::string>(call.exchange, std::move(ask));
  if (!url) co_return back_to_sign_in(call, std::move(url).error());
  auto response = redirect_to(std::move(*url));
  call.foundation.cookies.set(response, kFlowCookie, secret + "." + percent_encode(page), kFlowLifetime,
                              http::SameSite::kLax);
  co_return response;
}

Answer finish_single_sign_on(Call& call) {
  ESAAS_CO_TRY(auth::IdentityProvider* const provider, provider_of(call));
  auto response = co_await redeem_code(call, *provider);
  if (!response) co_return back_to_sign_in(call, std::move(response).error());
  co_return response;
}

}  // namespace esaas::api
