#pragma once
// Credential: what a request presents, a token or a session's cookie, and whose it is. Thread-safe.

#include <string>
#include <string_view>

#include "api/http/cookies.h"
#include "core/commands/decide.h"
#include "reconcilers/loop/front.h"

namespace esaas::api::auth {

/// "NAME:SECRET"
inline constexpr std::string_view kSessionCookie = "esaas_session";
/// "ROLE:TENANT": a choice among the person's grants, which is checked with each request.
inline constexpr std::string_view kGrantCookie = "esaas_grant";

struct Credential {
  std::string hash;         ///< of the token or the cookie
  std::string person = {};  ///< empty for a token, as is the rest
  std::string grant = {};
  std::string csrf_token = {};
};

Credential session_credential(std::string_view cookie);
/// The value of kGrantCookie.
std::string grant_text(const model::Grant& grant);

/// The Authorization header, or else the cookie. kUnauthenticated: neither. kPermissionDenied: a change by cookie that
/// the console did not send.
Result<Credential> credential_of(const http::Request& request, const http::Cookies& cookies);

/// kPermissionDenied when a browser says that a page of another origin sent the request.
Result<void> check_same_origin(const http::Request& request);

/// kUnauthenticated: unknown, revoked or expired at `now`.
Result<command::Caller> authenticate(const loop::Front& front, const Credential& credential,
                                     const std::string& peer_address, Time now);

/// For a long response: whether the credential still gives the rights that `caller` began with.
Result<void> check_still_valid(const loop::Front& front, const Credential& credential, const command::Caller& caller,
                               Time now);

}  // namespace esaas::api::auth
