#pragma once
// SignIns: what signing in needs besides the log. It has threads of its own, so that a flood of attempts or a slow
// identity provider delays nobody who is signed in. Thread-safe; `finish` as for a ReadPool.

#include <optional>
#include <string>

#include "api/auth/identity_provider.h"
#include "api/auth/lockout.h"
#include "api/auth/settings.h"
#include "api/routes/call.h"

namespace esaas::api {

struct SignIns {
  explicit SignIns(auth::SignInSettings given);
  void finish();

  const auth::SignInSettings settings;
  std::optional<auth::IdentityProvider> provider;
  auth::Lockout names{5, std::chrono::minutes{15}};
  auth::Lockout addresses{30, std::chrono::minutes{1}};
  ReadPool hashing{"passwords", 1, 64};  ///< one thread: parallel guesses cannot overtake the lock-out
  ReadPool redeeming{"oidc", 2, 16};
};

/// kUnavailable on a server without a secret store.
Result<SignIns*> sign_ins_of(const Call& call);

/// The version of the password, when it is the right one. kUnauthenticated: wrong, or no such account;
/// kResourceExhausted: locked.
boost::asio::awaitable<Result<std::uint32_t>> verify_password(const Call& call, std::string name, std::string password);

/// Logs the sign-in of `call.caller.person`, makes the call one of the new session, and sets its cookie.
boost::asio::awaitable<Result<void>> begin_session(Call& call, command::SignIn sign_in, http::Response& response);

/// kPermissionDenied for a token: one that has leaked must not be able to take over its owner's account.
Result<void> require_session(const Call& call);

}  // namespace esaas::api
