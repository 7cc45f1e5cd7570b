#pragma once
// How large a wave is, and how long its steps may take. The plan and the forecast go by the same figures. Pure.

#include <span>

#include "core/base/time.h"
#include "core/model/campaign.pb.h"
#include "core/state/state.pb.h"

namespace esaas::campaigns {

/// Of the wave that follows when so many targets have been changed.
std::uint32_t wave_size(const model::CampaignPlan& plan, std::uint32_t changed);
bool is_canary(const model::CampaignPlan& plan, const model::Target& target);

/// A rough estimate: two minutes for each node that starts, and half of its volume at 40 MiB/s for one that moves.
Duration time_for(const state::Cluster& cluster, const model::Request& request);
/// The same until the agent is safe to stop. `reboots`: its nodes wait for it, and do not move.
Duration time_to_vacate(std::span<const state::Cluster* const> clusters, std::string_view agent_id, bool reboots);

}  // namespace esaas::campaigns
