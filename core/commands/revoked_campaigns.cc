#include "core/commands/revoked_campaigns.h"

#include <algorithm>

#include "core/commands/campaigns.h"
#include "core/events/event.pb.h"

namespace esaas::command {
namespace {

bool keeps_all_roles(const event::AccountSet& change) {
  return !change.after().disabled() && std::ranges::all_of(change.before().grants(), [&](const model::Grant& had) {
    return std::ranges::any_of(change.after().grants(), [&](const model::Grant& has) {
      return has.tenant() == had.tenant() && has.role() == had.role();
    });
  });
}

/// The log names a person, not which of their tokens was used.
bool takes_rights_from(const state::FleetState& state, const event::Event& event, const std::string& actor) {
  if (event.has_account_removed()) return event.account_removed().before().name() == actor;
  if (event.has_account_set())
    return event.account_set().before().name() == actor && !keeps_all_roles(event.account_set());
  const state::Token* token = event.has_token_revoked() ? state.find_token(event.token_revoked().token_id()) : nullptr;
  return token != nullptr && (token->has_person() ? token->person() : token->token_id()) == actor;
}

}  // namespace

void pause_revoked_campaigns(const state::FleetState& state, Events& events) {
  for (const model::Campaign& campaign : state.head.campaigns()) {
    const auto revokes = [&](const event::Event& event) {
      return takes_rights_from(state, event, campaign.requested_by());
    };
    if (campaign.status() != model::CAMPAIGN_STATUS_RUNNING || std::ranges::none_of(events, revokes)) continue;
    events.emplace_back(event_of(campaign))
        .mutable_campaign_paused()
        ->set_why("A token or a role of its requester was revoked.");
  }
}

}  // namespace esaas::command
