#include "store/views/user_names.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/people.h"
#include "store/views/audit_view.h"

namespace esaas::store {
namespace {

template <typename Token>
std::string name_of_token(const Token& token) {
  return token.has_service() ? token.service() : token.description();
}

}  // namespace

std::optional<std::string> current_user_name(const state::Fleet& head, const std::string& user) {
  if (const state::Person* person = state::find_person(head, user)) return person->account().display_name();
  const auto token = std::ranges::lower_bound(head.tokens(), user, {}, &state::Token::token_id);
  if (token == head.tokens().end() || token->token_id() != user) return std::nullopt;
  return name_of_token(*token);
}

Result<std::string> UserNames::find(const std::string& user) const {
  if (auto name = current_user_name(*head_, user)) return std::move(*name);
  // Without an index every action would be looked at for each name.
  if (user.empty() || log_.events_to_index() > 0) return std::string();
  ESAAS_TRY(const AuditPage page, AuditView(log_).list({.action = "issue_token", .text = user, .limit = 1}));
  if (page.entries.empty()) return std::string();
  ESAAS_TRY(const event::Event event, log_.read_one(page.entries.front().seq));
  const event::TokenIssued& issued = event.token_issued();
  return issued.token_id() == user ? name_of_token(issued) : std::string();
}

Result<const std::string*> UserNames::of(const std::string& user) {
  auto known = known_.find(user);
  if (known == known_.end()) {
    ESAAS_TRY(std::string name, find(user));
    known = known_.emplace(user, std::move(name)).first;
  }
  return &known->second;
}

Result<std::string> UserNames::of(const AuditEntry& entry) {
  ESAAS_TRY(const std::string* name, of(entry.user));
  if (entry.via.empty()) return *name;
  return entry.user.empty() ? entry.via : (name->empty() ? entry.user : *name) + ", by " + entry.via;
}

Result<void> UserNames::add_to(Trace& trace) {
  for (TraceNode& node : trace.nodes) {
    ESAAS_TRY(const std::string* name, of(node.user));
    node.user_name = *name;
  }
  return {};
}

}  // namespace esaas::store
