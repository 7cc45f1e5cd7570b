#include "api/routes/people/sign_ins.h"

#include <utility>

#include "api/auth/passwords.h"
#include "api/auth/token.h"
#include "api/routes/submit.h"
#include "core/state/people.h"

namespace esaas::api {

namespace asio = boost::asio;

SignIns::SignIns(auth::SignInSettings given) : settings(std::move(given)) {
  if (settings.oidc) provider.emplace(*settings.oidc, settings.public_url);
}

void SignIns::finish() {
  hashing.finish();
  redeeming.finish();
}

Result<SignIns*> sign_ins_of(const Call& call) {
  if (call.foundation.sign_ins != nullptr && call.foundation.secrets != nullptr) return call.foundation.sign_ins;
  return fail(ErrorCode::kUnavailable, "this server has no accounts");
}

asio::awaitable<Result<std::uint32_t>> verify_password(const Call& call, std::string name, std::string password) {
  ESAAS_CO_TRY(SignIns* const sign_ins, sign_ins_of(call));
  ESAAS_CO_CHECK(sign_ins->addresses.check(call.exchange->peer_address, call.foundation.now()));
  std::function<Result<std::uint32_t>()> verify =
      [sign_ins, secrets = call.foundation.secrets, head = call.foundation.front.head(),
       address = call.exchange->peer_address, now = call.foundation.now(), name = std::move(name),
       password = std::move(password)]() -> Result<std::uint32_t> {
    const state::Person* person = state::find_person(*head, name);
    const std::uint32_t version = person == nullptr ? 0 : person->secret_version();
    // A new password ends the lock-out. Unknown names are locked too, or the lock-out would tell which exist.
    const std::string key = name + " " + std::to_string(version);
    ESAAS_CHECK(sign_ins->addresses.check(address, now));
    ESAAS_CHECK(sign_ins->names.check(key, now));
    if (auth::is_password_of(*secrets, person, password)) {
      sign_ins->names.forget(key);
      return version;
    }
    sign_ins->names.count_failure(key, now);
    sign_ins->addresses.count_failure(address, now);
    return fail(ErrorCode::kUnauthenticated, "the user name or the password is wrong", "", "wrong_password");
  };
  // Who signs in is known only by the address. Addresses take turns, as tenants do.
  const loop::ShareHolder known = call.exchange->holder;
  if (known.member.empty()) call.exchange->holder = {call.exchange->peer_address, call.exchange->peer_address, false};
  auto verified = co_await sign_ins->hashing.run<std::uint32_t>(call.exchange, std::move(verify));
  call.exchange->holder = known;
  if (!verified && verified.error().rule == "reads_waiting_max") verified.error().detail = "too many sign-ins wait";
  co_return verified;
}

asio::awaitable<Result<void>> begin_session(Call& call, command::SignIn sign_in, http::Response& response) {
  ESAAS_CO_TRY(const SignIns* const sign_ins, sign_ins_of(call));
  const std::string cookie = call.caller.person + ":" + auth::random_secret();
  call.credential = auth::session_credential(cookie);
  call.caller.address = call.exchange->peer_address;
  sign_in.hash = call.credential.hash;
  sign_in.lifetime = sign_ins->settings.session_lifetime;
  loop::Submission submission = make_submission(call, std::move(sign_in), {});
  submission.caller.url = call.target.path;  // the query may hold an authorization code
  ESAAS_CO_CHECK(co_await submit(call, std::move(submission)));
  auto caller = auth::authenticate(call.foundation.front, call.credential, call.caller.address, call.foundation.now());
  if (!caller)
    co_return fail(ErrorCode::kPermissionDenied, call.caller.person + " has no role any more", "", "no_role");
  call.caller = std::move(*caller);
  call.foundation.cookies.set(response, auth::kSessionCookie, cookie, sign_ins->settings.session_lifetime);
  call.foundation.cookies.remove(response, auth::kGrantCookie);
  co_return Result<void>{};
}

Result<void> require_session(const Call& call) {
  if (call.caller.session != 0) return {};
  return fail(ErrorCode::kPermissionDenied, "this request needs a session, not a token: sign in", "", "needs_session");
}

}  // namespace esaas::api
