#include "core/state/people.h"

#include <algorithm>

#include "core/events/event.pb.h"

namespace esaas::state {
namespace {

/// Where the person is, or would be inserted.
int position_of(const Fleet& head, std::string_view name) {
  const auto found =
      std::ranges::partition_point(head.people(), [&](const Person& one) { return one.account().name() < name; });
  return static_cast<int>(found - head.people().begin());
}

Person* mutable_person(Fleet& head, std::string_view name) {
  return find_person(head, name) == nullptr ? nullptr : head.mutable_people(position_of(head, name));
}

template <typename List, typename Predicate>
void erase_where(List& list, Predicate predicate) {
  list.erase(std::remove_if(list.begin(), list.end(), predicate), list.end());
}

}  // namespace

const Person* find_person(const Fleet& head, std::string_view name) {
  const int position = position_of(head, name);
  if (position == head.people_size() || head.people(position).account().name() != name) return nullptr;
  return &head.people(position);
}

std::string home_tenant(const model::Account& account) {
  const auto& grants = account.grants();
  return !grants.empty() && grants.begin()->tenant() == grants.rbegin()->tenant() ? grants.begin()->tenant() : "";
}

bool covers(const model::Account& account, std::string_view tenant, model::TokenRole role) {
  return !account.disabled() && std::ranges::any_of(account.grants(), [&](const model::Grant& grant) {
    const bool has_role = grant.role() == role || grant.role() == model::TOKEN_ROLE_ADMIN ||
                          (grant.role() != model::TOKEN_ROLE_BILLING && role == model::TOKEN_ROLE_VIEWER);
    return has_role && (grant.tenant().empty() || grant.tenant() == tenant);
  });
}

void drop_grants(Fleet& head, std::string_view tenant) {
  for (Person& person : *head.mutable_people()) {
    erase_where(*person.mutable_account()->mutable_grants(),
                [&](const model::Grant& grant) { return grant.tenant() == tenant; });
  }
}

void apply(FleetState& state, const event::AccountSet& payload, const event::Event&) {
  Person* person = mutable_person(state.head, payload.after().name());
  if (person == nullptr) {
    const int position = position_of(state.head, payload.after().name());
    auto& people = *state.head.mutable_people();
    person = people.Add();
    std::rotate(people.pointer_begin() + position, people.pointer_end() - 1, people.pointer_end());
  }
  *person->mutable_account() = payload.after();
  if (payload.after().disabled()) person->clear_sessions();
}

void apply(FleetState& state, const event::AccountRemoved& payload, const event::Event&) {
  if (find_person(state.head, payload.before().name()) == nullptr) return;
  state.head.mutable_people()->DeleteSubrange(position_of(state.head, payload.before().name()), 1);
}

void apply(FleetState& state, const event::PasswordSet& payload, const event::Event&) {
  Person* person = mutable_person(state.head, payload.person());
  if (person == nullptr) return;
  person->set_secret_version(payload.secret_version());
  erase_where(*person->mutable_sessions(), [&](const Session& one) { return one.seq() != payload.kept_session(); });
}

void apply(FleetState& state, const event::SignedIn& payload, const event::Event& event) {
  Person* person = mutable_person(state.head, payload.person());
  if (person == nullptr) return;
  auto& sessions = *person->mutable_sessions();
  erase_where(sessions, [&](const Session& one) { return one.ends_at_us() <= event.time_at_us(); });
  if (sessions.size() >= kSessionsMax) sessions.erase(sessions.begin());
  Session& session = *sessions.Add();
  session.set_seq(event.seq());
  session.set_hash(payload.hash());
  session.set_began_at_us(event.time_at_us());
  session.set_ends_at_us(payload.ends_at_us());
  session.set_address(event.actor().address());
  person->set_signed_in_at_us(event.time_at_us());
}

void apply(FleetState& state, const event::SignedOut& payload, const event::Event&) {
  Person* person = mutable_person(state.head, payload.person());
  if (person == nullptr) return;
  erase_where(*person->mutable_sessions(),
              [&](const Session& one) { return payload.session() == 0 || one.seq() == payload.session(); });
}

}  // namespace esaas::state
