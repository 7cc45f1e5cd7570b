#pragma once
// What events do to campaigns. The open ones are in the fleet's head, with the steps of their present wave; the whole
// story is a view of the log (store/views/campaign_view.h). Pure; part of evolve.

#include <string_view>

#include "core/events/fwd.h"
#include "core/state/fleet_state.h"

namespace esaas::event {
class OperationRequested;
class OperationFinished;
}  // namespace esaas::event

namespace esaas::state {

using model::Campaign;

/// Null: none with this id is open.
const Campaign* find_campaign(const Fleet& head, std::string_view id);
Campaign* find_campaign(Fleet& head, std::string_view id);
/// Null: the target is not in the present wave.
const model::CampaignStep* find_step(const Campaign& campaign, std::string_view target);
bool is_under_way(const model::CampaignStep& step);

/// An operation of one of its steps begins or ends.
void apply(Campaign& campaign, const event::OperationRequested& payload, const event::Event& event);
void apply(Campaign& campaign, const event::OperationFinished& payload, const event::Event& event);

/// Applies an event that has the campaign's id as its operation id.
void evolve_campaign(Campaign& campaign, const event::Event& event);
/// The same with the open campaign that it names. A request adds one, and its end takes it away.
void evolve_campaigns(Fleet& head, const event::Event& event);

}  // namespace esaas::state
