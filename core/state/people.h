#pragma once
// People in the fleet's state: how they are found, and what events mean for them. Pure.

#include <string>
#include <string_view>

#include "core/state/fleet_state.h"

namespace esaas::event {
class AccountRemoved;
class AccountSet;
class PasswordSet;
class SignedIn;
class SignedOut;
}  // namespace esaas::event

namespace esaas::state {

/// One more sign-in ends a person's oldest session.
inline constexpr int kSessionsMax = 20;

/// Null when there is none.
const Person* find_person(const Fleet& head, std::string_view name);

/// The tenant that all grants of the account are for; its administrators manage the account. Empty when there is no
/// such tenant: only platform administrators manage it.
std::string home_tenant(const model::Account& account);

/// Whether the account may do everything that `role` may do in `tenant` (empty: in all tenants).
bool covers(const model::Account& account, std::string_view tenant, model::TokenRole role);

/// A later tenant of the same name must not inherit them.
void drop_grants(Fleet& head, std::string_view tenant);

void apply(FleetState& state, const event::AccountSet& payload, const event::Event& event);
void apply(FleetState& state, const event::AccountRemoved& payload, const event::Event& event);
void apply(FleetState& state, const event::PasswordSet& payload, const event::Event& event);
void apply(FleetState& state, const event::SignedIn& payload, const event::Event& event);
void apply(FleetState& state, const event::SignedOut& payload, const event::Event& event);

}  // namespace esaas::state
