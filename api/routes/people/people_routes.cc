// Accounts and their passwords.

#include <boost/json/serialize.hpp>

#include <optional>

#include "api/auth/passwords.h"
#include "api/routes/body.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/name_match.h"
#include "api/routes/page.h"
#include "api/routes/people/sign_ins.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/hash.h"
#include "core/base/proto_json.h"
#include "core/commands/accounts.h"
#include "core/commands/checks.h"
#include "core/state/people.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

struct AccountBody {
  json::object members;  ///< all but the password
  model::Account account;
  std::optional<std::string> password;
};

/// `name` is empty when the body has it.
Result<AccountBody> read_account(const Call& call, const std::string& name) {
  AccountBody body;
  ESAAS_TRY(body.members, read_object(call.request()));
  if (name.empty() || body.members.contains("password")) {
    ESAAS_TRY(body.password, take_text(body.members, "password", auth::kPasswordBytesMax));
  }
  json::object rest = body.members;
  const char* const special = name.empty() ? "name" : "disabled";
  for (const char* known : {special, "display_name", "grants"}) rest.erase(known);
  ESAAS_CHECK(refuse_rest(rest, std::string(special) + ", display_name, grants, password"));
  ESAAS_CHECK(from_json(body.members, body.account));
  for (int i = 0; i < body.account.grants_size(); ++i) {
    // A forgotten member must not make a platform administrator.
    const json::value* tenant =
        body.members.at("grants").at(static_cast<std::size_t>(i)).as_object().if_contains("tenant");
    if (tenant == nullptr || !tenant->is_string())
      return command::refuse("grants", "each grant needs a tenant; \"\" means all tenants", "required");
  }
  body.account.set_name(command::normal_user_name(name.empty() ? body.account.name() : name));
  ESAAS_CHECK(command::validate_user_name(body.account.name()));
  if (body.password) ESAAS_CHECK(auth::validate_password(*body.password, body.account.name()));
  return body;
}

/// Stores the password's hash first, and erases it when the command is refused.
template <typename Command>
Answer submit_account(Call& call, Command command, const AccountBody& body, const ChangeOptions& options) {
  const auto kept = std::make_shared<store::SecretReferences>();
  if (body.password && options.dry_run) {
    command.secret_version = 1;
  } else if (body.password) {
    ESAAS_CO_TRY(SignIns* const sign_ins, sign_ins_of(call));
    std::function<Result<std::uint32_t>()> keep = [secrets = call.foundation.secrets, name = body.account.name(),
                                                   password = *body.password] {
      return auth::store_password(*secrets, name, password);
    };
    ESAAS_CO_TRY(command.secret_version, co_await sign_ins->hashing.run<std::uint32_t>(call.exchange, std::move(keep)));
    kept->emplace(store::password_id(body.account.name()), command.secret_version);
  }
  loop::Submission submission = make_submission(call, std::move(command), options);
  // It is stored with the idempotency key, and a fast hash of a password could be cracked.
  submission.body_hash = to_bytes(blake2b_256(call.target.path + json::serialize(body.members)));
  submission.compact_hash.clear();
  if (options.dry_run) co_return co_await answer_preview(call, std::move(submission));
  const auto accepted = co_await submit(call, std::move(submission));
  auto response = accepted ? Result<http::Response>(answer_accepted({}, *accepted)) : std::unexpected(accepted.error());
  if (came_to_nothing(response)) co_await forget(call, kept);
  co_return response;
}

/// A command that needs only the name in the path.
template <typename Command>
Answer submit_for_person(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(const auto object, read_object(call.request()));
  ESAAS_CO_CHECK(refuse_rest(object, "none"));
  command::Command named = Command{command::normal_user_name(call.parameters[0])};
  co_return co_await answer_change(call, std::move(named), options, json::object());
}

}  // namespace

Result<http::Response> list_people(Call& call) {
  Query query(call.target);
  const NameMatch match(query.text("text"));
  PageBuilder builder(read_page(query));
  ESAAS_CHECK(query.done());
  const auto head = call.foundation.front.head();
  for (const state::Person& person : head->people()) {
    const model::Account& account = person.account();
    if (!command::manages(call.caller, account) || !builder.is_after_cursor(account.name())) continue;
    if (!match.finds(account.name()) && !match.finds(account.display_name())) continue;
    if (!builder.add(account.name(), present(person, call.foundation.now()))) break;
  }
  return http::json_response(builder.finish());
}

Result<http::Response> get_person(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const auto head = call.foundation.front.head();
  const state::Person* person = state::find_person(*head, command::normal_user_name(call.parameters[0]));
  if (person == nullptr || !command::manages(call.caller, person->account()))
    return fail(ErrorCode::kNotFound, "there is no account " + call.parameters[0]);
  return http::json_response(present(*person, call.foundation.now()));
}

Answer create_account(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(const AccountBody body, read_account(call, {}));
  command::CreateAccount create{.account = body.account};
  co_return co_await submit_account(call, std::move(create), body, options);
}

Answer change_account(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(const AccountBody body, read_account(call, call.parameters[0]));
  const model::Account& account = body.account;
  if (body.password && account.name() == call.caller.person) {
    co_return fail(ErrorCode::kConflict, "password: changing your own needs the current one: use your account page",
                   "password", "not_own_account");
  }
  const bool replaces = call.request().verb == http::Verb::kPut;
  if (replaces && body.password && state::find_person(*call.foundation.front.head(), account.name()) == nullptr) {
    command::CreateAccount create{.account = account};
    co_return co_await submit_account(call, std::move(create), body, options);
  }
  command::ChangeAccount change{.name = account.name()};
  if (replaces || body.members.contains("display_name")) change.display_name = account.display_name();
  if (replaces || body.members.contains("grants"))
    change.grants.emplace(account.grants().begin(), account.grants().end());
  if (replaces || body.members.contains("disabled")) change.disabled = account.disabled();
  co_return co_await submit_account(call, std::move(change), body, options);
}

Answer remove_account(Call& call) { return submit_for_person<command::RemoveAccount>(call); }

Answer end_sessions(Call& call) { return submit_for_person<command::SignOut>(call); }

Answer change_own_password(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_CHECK(require_session(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  ESAAS_CO_TRY(std::string current, take_text(object, "current_password", auth::kPasswordBytesMax));
  ESAAS_CO_TRY(std::string password, take_text(object, "password", auth::kPasswordBytesMax));
  ESAAS_CO_CHECK(refuse_rest(object, "current_password, password"));
  ESAAS_CO_CHECK(auth::validate_password(password, call.caller.person));
  const auto verified = co_await verify_password(call, call.caller.person, std::move(current));
  // 401 would tell the client that its session has ended.
  if (!verified && verified.error().code == ErrorCode::kUnauthenticated)
    co_return command::refuse("current_password", "is wrong", "wrong_password");
  if (!verified) co_return std::unexpected(verified.error());
  AccountBody body;
  body.account.set_name(call.caller.person);
  body.password = std::move(password);
  command::ChangeAccount change{.name = call.caller.person};
  const ChangeOptions options;
  co_return co_await submit_account(call, std::move(change), body, options);
}

}  // namespace esaas::api
