#include "core/commands/accounts.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/commands/attribution.h"
#include "core/commands/checks.h"
#include "core/events/event.pb.h"
#include "core/state/people.h"

namespace esaas::command {
namespace {

using Events = std::vector<event::Event>;

constexpr int kPeopleMax = 50'000;
constexpr int kGrantsMax = 200;
constexpr int kPersonalTokensMax = 50;
constexpr std::size_t kDisplayNameBytesMax = 255;

event::Event& add_event(Events& events, const std::string& tenant, const Context& context) {
  event::Event& event = events.emplace_back();
  event.set_tenant(tenant);
  attribute_with_request(event, context);
  return event;
}

/// The account with its grants sorted and without duplicates.
Result<model::Account> checked_account(const state::FleetState& state, model::Account account, const Caller& caller) {
  ESAAS_CHECK(validate_user_name(account.name()));
  const auto is_control = [](unsigned char c) { return c < ' ' || c == 0x7f; };
  if (account.display_name().size() > kDisplayNameBytesMax || std::ranges::any_of(account.display_name(), is_control)) {
    return refuse("display_name", "must be one line of at most 255 bytes", "length");
  }
  std::set<std::pair<std::string, model::TokenRole>> grants;
  for (const model::Grant& grant : account.grants()) {
    if (grant.role() == model::TOKEN_ROLE_UNSPECIFIED || grant.role() == model::TOKEN_ROLE_GATEWAY) {
      return refuse("grants", "each grant needs a role: viewer, searcher, operator, billing or admin", "required");
    }
    if (!caller.tenant.empty() && grant.tenant() != caller.tenant) {
      return fail(ErrorCode::kPermissionDenied, "grants: you can grant roles in tenant " + caller.tenant + " only",
                  "grants", "own_tenant");
    }
    if (!grant.tenant().empty() && state.find_tenant(grant.tenant()) == nullptr) {
      return refuse("grants", "there is no tenant " + grant.tenant(), "known_tenant");
    }
    grants.emplace(grant.tenant(), grant.role());
  }
  if (grants.size() > kGrantsMax) return refuse("grants", "must have at most 200 entries", "length");
  account.clear_grants();
  for (const auto& [tenant, role] : grants) {
    model::Grant& grant = *account.add_grants();
    grant.set_tenant(tenant);
    grant.set_role(role);
  }
  return account;
}

Result<void> check_room_for_account(const state::FleetState& state) {
  if (state.head.people_size() < kPeopleMax) return {};
  return fail(ErrorCode::kResourceExhausted, "the limit of 50,000 accounts is reached: remove some", "", "people_max");
}

/// The administrator of one tenant must not use up the accounts of all.
Result<void> check_tenants_share(const state::FleetState& state, const std::string& tenant) {
  const auto is_of_it = [&](const state::Person& person) { return state::home_tenant(person.account()) == tenant; };
  if (tenant.empty() || std::ranges::count_if(state.head.people(), is_of_it) < kPeopleMax / 10) return {};
  return fail(ErrorCode::kResourceExhausted, "tenant " + tenant + " has 5,000 accounts: remove some", "", "people_max");
}

/// The caller, or somebody whom the caller administers.
Result<const state::Person*> find_managed(const state::FleetState& state, const std::string& name,
                                          const Caller& caller) {
  const state::Person* person = state::find_person(state.head, name);
  if (person != nullptr && (name == caller.person || manages(caller, person->account()))) return person;
  return fail(ErrorCode::kNotFound, "there is no account " + name);
}

std::unexpected<Error> refuse_own_account() {
  return fail(ErrorCode::kConflict,
              "you cannot disable or remove your own account or change its roles: ask another administrator", "",
              "not_own_account");
}

void revoke_uncovered_tokens(const state::FleetState& state, const model::Account& account, const Context& context,
                             Events& events) {
  for (const state::Token& token : state.head.tokens()) {
    if (token.person() != account.name() || state::covers(account, token.tenant(), token.role())) continue;
    event::Event& event = add_event(events, token.tenant(), context);
    event.mutable_token_revoked()->set_token_id(token.token_id());
    event.set_cause_seq(context.next_seq);
  }
}

/// `before` is null for a new account.
void set_account(const state::FleetState& state, const state::Person* before, const model::Account& after,
                 const Context& context, Events& events) {
  // A tenant reads its events, and must not learn from one which roles the person had elsewhere.
  std::string tenant = state::home_tenant(after);
  if (before != nullptr && state::home_tenant(before->account()) != tenant) tenant.clear();
  event::AccountSet& payload = *add_event(events, tenant, context).mutable_account_set();
  if (before != nullptr) *payload.mutable_before() = before->account();
  *payload.mutable_after() = after;
  revoke_uncovered_tokens(state, after, context, events);
}

void set_password(const model::Account& account, std::uint32_t secret_version, const Context& context, Events& events) {
  event::PasswordSet& payload = *add_event(events, state::home_tenant(account), context).mutable_password_set();
  payload.set_person(account.name());
  payload.set_secret_version(secret_version);
  if (context.caller.person == account.name()) payload.set_kept_session(context.caller.session);
}

bool have_same_grants(const model::Account& left, const model::Account& right) {
  return std::ranges::equal(left.grants(), right.grants(), [](const model::Grant& a, const model::Grant& b) {
    return a.tenant() == b.tenant() && a.role() == b.role();
  });
}

/// Creates or updates the account by what the identity provider says.
Result<model::Account> follow_provider(const state::FleetState& state, const model::Account& provided,
                                       const Context& context, Events& events) {
  const state::Person* known = state::find_person(state.head, provided.name());
  if (known != nullptr && known->account().identity() != provided.identity()) {
    return fail(ErrorCode::kConflict, "the user name " + provided.name() + " belongs to another account", "",
                "name_is_taken");
  }
  if (known != nullptr && known->account().disabled()) return known->account();
  if (known == nullptr && provided.grants().empty()) return provided;
  if (known == nullptr) ESAAS_CHECK(check_room_for_account(state));
  ESAAS_TRY(model::Account account, checked_account(state, provided, {}));
  if (known == nullptr || !have_same_grants(known->account(), account) ||
      known->account().display_name() != account.display_name()) {
    set_account(state, known, account, context, events);
  }
  return account;
}

}  // namespace

std::string normal_user_name(std::string_view typed) {
  while (typed.starts_with(' ')) typed.remove_prefix(1);
  while (typed.ends_with(' ')) typed.remove_suffix(1);
  std::string name(typed);
  for (char& c : name) c = is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
  return name;
}

Result<void> validate_user_name(std::string_view name) {
  ESAAS_CHECK(validate_word(name, "name", ".-_@+"));
  if (std::ranges::any_of(name, is_upper) || !(is_lower(name.front()) || is_digit(name.front()))) {
    return refuse("name", "must be in lower case and begin with a letter or digit", "user_name");
  }
  if (name.starts_with("tok-") || name == kFirstStart) return refuse("name", "is reserved", "user_name");
  return {};
}

bool manages(const Caller& caller, const model::Account& account) {
  return caller.role == model::TOKEN_ROLE_ADMIN &&
         (caller.tenant.empty() || caller.tenant == state::home_tenant(account));
}

Result<void> check_personal_token(const state::FleetState& state, const IssueToken& command, const Context& context) {
  if (!command.service.empty()) return refuse("service", "a personal token cannot belong to a service", "one_owner");
  const state::Person* owner = state::find_person(state.head, context.caller.person);
  if (owner == nullptr || !state::covers(owner->account(), command.tenant, command.role)) {
    return fail(ErrorCode::kPermissionDenied, "role: a personal token cannot have more rights than its owner", "role",
                "own_role");
  }
  if (std::ranges::count(state.head.tokens(), context.caller.person, &state::Token::person) >= kPersonalTokensMax) {
    return fail(ErrorCode::kConflict, "you have 50 personal tokens: revoke one first", "", "tokens_max");
  }
  return {};
}

Result<Events> decide(const state::FleetState& state, const CreateAccount& command, const Context& context) {
  if (command.account.grants().empty()) return refuse("grants", "must name at least one role", "required");
  ESAAS_TRY(const model::Account account, checked_account(state, command.account, context.caller));
  if (state::find_person(state.head, account.name()) != nullptr) {
    return fail(ErrorCode::kAlreadyExists, "name: " + account.name() + " is taken", "name", "unique");
  }
  ESAAS_CHECK(check_room_for_account(state));
  ESAAS_CHECK(check_tenants_share(state, context.caller.tenant));
  Events events;
  set_account(state, nullptr, account, context, events);
  set_password(account, command.secret_version, context, events);
  return events;
}

Result<Events> decide(const state::FleetState& state, const ChangeAccount& command, const Context& context) {
  ESAAS_TRY(const state::Person* person, find_managed(state, command.name, context.caller));
  model::Account account = person->account();
  if (!account.identity().empty() && (command.display_name || command.grants || command.secret_version != 0)) {
    return fail(ErrorCode::kConflict, "the identity provider manages the name, roles and password of " + command.name,
                "", "local_account");
  }
  Events events;
  if (command.display_name || command.grants || command.disabled) {
    if (command.grants && command.grants->empty()) return refuse("grants", "must name at least one role", "required");
    if (command.grants) account.mutable_grants()->Assign(command.grants->begin(), command.grants->end());
    account.set_display_name(command.display_name.value_or(account.display_name()));
    account.set_disabled(command.disabled.value_or(account.disabled()));
    ESAAS_TRY(account, checked_account(state, account, context.caller));
    const bool keeps_rights = !account.disabled() && have_same_grants(account, person->account());
    if (command.name == context.caller.person && !keeps_rights) return refuse_own_account();
    set_account(state, person, account, context, events);
  }
  if (command.secret_version != 0) set_password(account, command.secret_version, context, events);
  if (!events.empty()) return events;
  return fail(ErrorCode::kInvalidArgument, "name at least one of display_name, grants, disabled and password", "",
              "required");
}

Result<Events> decide(const state::FleetState& state, const RemoveAccount& command, const Context& context) {
  ESAAS_TRY(const state::Person* person, find_managed(state, command.name, context.caller));
  if (command.name == context.caller.person) return refuse_own_account();
  model::Account account = person->account();
  Events events;
  *add_event(events, state::home_tenant(account), context).mutable_account_removed()->mutable_before() = account;
  account.clear_grants();
  revoke_uncovered_tokens(state, account, context, events);
  return events;
}

Result<Events> decide(const state::FleetState& state, const SignIn& command, const Context& context) {
  Events events;
  model::Account account;
  if (command.provided) {
    ESAAS_TRY(account, follow_provider(state, *command.provided, context, events));
  } else {
    // The password may have changed while it was being verified.
    const state::Person* person = state::find_person(state.head, context.caller.person);
    if (person == nullptr || command.secret_version == 0 || person->secret_version() != command.secret_version) {
      return fail(ErrorCode::kUnauthenticated, "the user name or the password is wrong", "", "wrong_password");
    }
    account = person->account();
  }
  if (account.disabled())
    return fail(ErrorCode::kPermissionDenied, "the account " + account.name() + " is disabled", "", "account_disabled");
  if (account.grants().empty()) {
    if (!events.empty()) return events;  // the provider has withdrawn all roles: that is logged, and no session begins
    return fail(ErrorCode::kPermissionDenied, account.name() + " has no role: ask an administrator", "", "no_role");
  }
  event::SignedIn& payload = *add_event(events, state::home_tenant(account), context).mutable_signed_in();
  payload.set_person(account.name());
  payload.set_hash(command.hash);
  payload.set_ends_at_us(to_us(context.now + command.lifetime));
  return events;
}

Result<Events> decide(const state::FleetState& state, const SignOut& command, const Context& context) {
  ESAAS_TRY(const state::Person* person, find_managed(state, command.person, context.caller));
  Events events;
  event::SignedOut& payload = *add_event(events, state::home_tenant(person->account()), context).mutable_signed_out();
  payload.set_person(command.person);
  payload.set_session(command.session);
  return events;
}

}  // namespace esaas::command
