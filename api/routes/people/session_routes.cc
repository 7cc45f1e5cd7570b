// Signing in with a password, signing out, and who the caller is.

#include <boost/json/serialize.hpp>

#include <algorithm>

#include "api/auth/passwords.h"
#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/people/sign_ins.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/commands/accounts.h"
#include "core/state/people.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object session_json(const Call& call) {
  json::object object{
      {"user", call.caller.actor()}, {"tenant", call.caller.tenant}, {"role", auth::name_of(call.caller.role)}};
  if (call.caller.is_searcher) object["is_searcher"] = true;
  const auto head = call.foundation.front.head();
  const state::Person* person = state::find_person(*head, call.caller.person);
  if (person != nullptr && call.caller.session != 0) {
    object["person"] = present(*person, call.foundation.now());
    object["session"] = call.caller.session;
    object["csrf_token"] = call.credential.csrf_token;
  }
  return object;
}

}  // namespace

Result<http::Response> get_sign_in_methods(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  json::object methods;
  const SignIns* sign_ins = call.foundation.sign_ins;
  if (sign_ins != nullptr && sign_ins->settings.oidc) methods["single_sign_on"] = sign_ins->settings.oidc->name;
  return http::json_response(methods);
}

Result<http::Response> get_session(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  return http::json_response(session_json(call));
}

Answer sign_in(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_CHECK(auth::check_same_origin(call.request()));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(const std::string typed, take_text(object, "name"));
  ESAAS_CO_TRY(std::string password, take_text(object, "password", auth::kPasswordBytesMax));
  ESAAS_CO_CHECK(refuse_rest(object, "name, password"));
  if (typed.empty() || password.empty())
    co_return fail(ErrorCode::kInvalidArgument, "name and password are required", typed.empty() ? "name" : "password",
                   "required");
  std::string name = command::normal_user_name(typed);
  // An unknown name is not logged: it may be a password that was typed into the wrong field.
  if (state::find_person(*call.foundation.front.head(), name) != nullptr) call.caller.person = name;
  command::SignIn command{};
  ESAAS_CO_TRY(command.secret_version, co_await verify_password(call, std::move(name), std::move(password)));
  http::Response response;
  ESAAS_CO_CHECK(co_await begin_session(call, std::move(command), response));
  response.body = json::serialize(session_json(call));
  co_return response;
}

Result<http::Response> switch_grant(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_CHECK(require_session(call));
  ESAAS_TRY(const SignIns* const sign_ins, sign_ins_of(call));
  ESAAS_TRY(const auto object, read_object(call.request()));
  model::Grant grant;
  ESAAS_CHECK(from_json(object, grant));
  call.credential.grant = auth::grant_text(grant);
  ESAAS_TRY(call.caller, auth::authenticate(call.foundation.front, call.credential, call.exchange->peer_address,
                                            call.foundation.now()));
  if (call.caller.tenant != grant.tenant() || call.caller.role != grant.role())
    return fail(ErrorCode::kPermissionDenied, "you do not have this role", "role", "own_role");
  auto response = http::json_response(session_json(call));
  call.foundation.cookies.set(response, auth::kGrantCookie, call.credential.grant, sign_ins->settings.session_lifetime);
  return response;
}

Answer sign_out(Call& call) {
  Query query(call.target);
  const bool everywhere = query.flag("everywhere");
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_CHECK(require_session(call));
  auto submission =
      make_submission(call, command::SignOut{call.caller.person, everywhere ? 0 : call.caller.session}, {});
  ESAAS_CO_TRY(const auto accepted, co_await submit(call, std::move(submission)));
  auto response = answer_accepted({}, accepted);
  call.foundation.cookies.remove(response, auth::kSessionCookie);
  call.foundation.cookies.remove(response, auth::kGrantCookie);
  co_return response;
}

}  // namespace esaas::api
