#include "api/auth/credential.h"

#include <algorithm>
#include <array>
#include <utility>

#include "api/auth/access.h"
#include "api/auth/token.h"
#include "core/base/hash.h"
#include "core/state/people.h"

namespace esaas::api::auth {
namespace {

/// The chosen grant, or else the widest. Precondition: the account has one.
const model::Grant& grant_in_use(const model::Account& account, const std::string& chosen) {
  const auto found = std::ranges::find(account.grants(), chosen, grant_text);
  if (found != account.grants().end()) return *found;
  return *std::ranges::max_element(account.grants(), {}, [](const model::Grant& grant) {
    constexpr std::array kNarrowFirst{model::TOKEN_ROLE_BILLING, model::TOKEN_ROLE_VIEWER, model::TOKEN_ROLE_SEARCHER,
                                      model::TOKEN_ROLE_OPERATOR, model::TOKEN_ROLE_ADMIN};
    return std::pair(std::ranges::find(kNarrowFirst, grant.role()) - kNarrowFirst.begin(), grant.tenant().empty());
  });
}

std::unexpected<Error> session_has_ended() {
  return fail(ErrorCode::kUnauthenticated, "the session has ended: sign in again", "", "session_ended");
}

}  // namespace

Credential session_credential(std::string_view cookie) {
  return {.hash = to_bytes(blake2b_256(cookie)),
          .person = std::string(cookie.substr(0, cookie.find(':'))),
          .csrf_token = derived_secret("csrf", cookie)};
}

std::string grant_text(const model::Grant& grant) { return std::string(name_of(grant.role())) + ":" + grant.tenant(); }

Result<void> check_same_origin(const http::Request& request) {
  if (request.fetch_site.empty() || request.fetch_site == "same-origin") return {};
  return fail(ErrorCode::kPermissionDenied, "requests from other sites are refused", "Sec-Fetch-Site", "same_origin");
}

Result<Credential> credential_of(const http::Request& request, const http::Cookies& cookies) {
  const std::string_view cookie = request.authorization.empty() ? cookies.get(request, kSessionCookie) : "";
  if (cookie.empty()) {
    ESAAS_TRY(std::string hash, hash_of_bearer(request.authorization));
    return Credential{.hash = std::move(hash)};
  }
  Credential credential = session_credential(cookie);
  credential.grant = cookies.get(request, kGrantCookie);
  if (request.verb == http::Verb::kGet || request.verb == http::Verb::kHead) return credential;
  ESAAS_CHECK(check_same_origin(request));
  if (is_same_secret(request.csrf_token, credential.csrf_token)) return credential;
  return fail(ErrorCode::kPermissionDenied, "the CSRF token is missing or wrong: reload the page", "X-CSRF-Token",
              "csrf_token");
}

Result<command::Caller> authenticate(const loop::Front& front, const Credential& credential,
                                     const std::string& peer_address, Time now) {
  if (credential.person.empty()) return authenticate_hash(front, credential.hash, peer_address, now);
  const auto head = front.head();
  const state::Person* person = state::find_person(*head, credential.person);
  if (person == nullptr || person->account().grants().empty()) return session_has_ended();
  const auto session = std::ranges::find(person->sessions(), credential.hash, &state::Session::hash);
  if (session == person->sessions().end() || session->ends_at_us() <= to_us(now)) return session_has_ended();
  const model::Grant& grant = grant_in_use(person->account(), credential.grant);
  const auto searches_there = [&](const model::Grant& other) {
    return other.role() == model::TOKEN_ROLE_SEARCHER && (other.tenant().empty() || other.tenant() == grant.tenant());
  };
  return command::Caller{.token_id = {},
                         .tenant = grant.tenant(),
                         .role = grant.role(),
                         .address = peer_address,
                         .person = credential.person,
                         .session = session->seq(),
                         .is_searcher = std::ranges::any_of(person->account().grants(), searches_there)};
}

Result<void> check_still_valid(const loop::Front& front, const Credential& credential, const command::Caller& caller,
                               Time now) {
  ESAAS_TRY(const command::Caller current, authenticate(front, credential, caller.address, now));
  if (current.tenant == caller.tenant && current.role == caller.role) return {};
  return fail(ErrorCode::kPermissionDenied, "your role has changed");
}

}  // namespace esaas::api::auth
