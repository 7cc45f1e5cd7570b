#pragma once
// A campaign acts for days with the role of who started it. When that token is revoked or that person loses a role, it
// pauses until somebody else answers for it by continuing it. Pure; part of decide.

#include "core/commands/decide_operation.h"

namespace esaas::command {

/// Adds a CampaignPaused for each running campaign whose requester loses rights by these events.
void pause_revoked_campaigns(const state::FleetState& state, Events& events);

}  // namespace esaas::command
