#pragma once
// decide for people: accounts, passwords and sessions. Pure.

#include <string>
#include <string_view>
#include <vector>

#include "core/commands/decide.h"

namespace esaas::command {

/// The actor of what the program creates at its first start. No person can have this name.
inline constexpr std::string_view kFirstStart = "first-start";

/// A user name as it is stored: without surrounding spaces, in lower case.
std::string normal_user_name(std::string_view typed);
Result<void> validate_user_name(std::string_view name);

/// Whether the caller administers this account.
bool manages(const Caller& caller, const model::Account& account);

/// A personal token may do no more than its owner.
Result<void> check_personal_token(const state::FleetState& state, const IssueToken& command, const Context& context);

Result<std::vector<event::Event>> decide(const state::FleetState& state, const CreateAccount& command,
                                         const Context& context);
Result<std::vector<event::Event>> decide(const state::FleetState& state, const ChangeAccount& command,
                                         const Context& context);
Result<std::vector<event::Event>> decide(const state::FleetState& state, const RemoveAccount& command,
                                         const Context& context);
Result<std::vector<event::Event>> decide(const state::FleetState& state, const SignIn& command, const Context& context);
Result<std::vector<event::Event>> decide(const state::FleetState& state, const SignOut& command,
                                         const Context& context);

}  // namespace esaas::command
