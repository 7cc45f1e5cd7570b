#pragma once
// decide for campaigns: their start, and what people do to them. Their steps are planned in
// reconcilers/fleet/campaigns. Pure; part of decide.

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// The plan with its defaults, and with a `confirm` in its request only if `is_confirmed`.
Result<model::CampaignPlan> settle_campaign(const model::CampaignPlan& plan, bool is_confirmed, const Caller& caller);

Result<Events> decide(const state::FleetState& state, const StartCampaign& command, const Context& context);
Result<Events> decide(const state::FleetState& state, const ControlCampaign& command, const Context& context);

/// An event of the campaign that has no payload yet. With a cluster it is that one's tenant's to see.
event::Event event_of(const model::Campaign& campaign, const state::Cluster* cluster = nullptr);
event::Event campaign_finished(const model::Campaign& campaign, model::CampaignStatus status, std::string why);
/// The cluster that a target stands for. Null: it is gone, its name is another cluster's now, or the target is an
/// agent.
const state::Cluster* cluster_of(const state::FleetState& state, const model::Campaign& campaign,
                                 const std::string& target);

/// What a step asks of its cluster, and as who.
std::vector<SubmitOperation> operations_of(const model::Campaign& campaign, const model::Target& target);
Caller caller_of(const model::Campaign& campaign);

}  // namespace esaas::command
