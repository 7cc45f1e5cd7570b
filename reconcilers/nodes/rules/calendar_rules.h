#pragma once
// frozen, waits_for_window: what a campaign or the controller itself wants waits for the cluster's calendar (decision
// 0055). Healing never asks here.

#include <string>

#include "reconcilers/plan/draft.h"

namespace esaas::reconcile {

/// True, with a hold on the cluster, while it is frozen or outside its windows. `campaign` may have an emergency;
/// empty: the controller itself wants it.
bool waits_for_calendar(const View& view, Draft& draft, const std::string& campaign);

/// The same before a node is stopped or replaced for the active operation, if that is a campaign's. Nothing waits
/// while nodes of two versions run, or certificates are about to expire.
bool step_waits_for_calendar(const View& view, Draft& draft);

}  // namespace esaas::reconcile
