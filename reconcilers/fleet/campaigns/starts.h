#pragma once
// Which waiting targets of a campaign begin now. One that has to wait is passed by, so that the window of one cluster
// holds up no other; only named canaries are waited for. Pure.

#include <string>

#include "reconcilers/fleet/campaigns/plan.h"

namespace esaas::campaigns {

/// Adds the starts to the plan, and the ends of targets that need no step or refuse it. Says why the others wait.
std::string choose_starts(const model::Campaign& campaign, const Ground& ground, Plan& plan);

}  // namespace esaas::campaigns
