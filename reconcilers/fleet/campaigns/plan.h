#pragma once
// What a campaign does next (decision 0055). Pure and level-triggered, like the plan of a cluster.
//
//     a wave fills       steps begin, for the first targets that calendars and limits allow (starts.h)
//     its steps end      one that fails or is stuck pauses the campaign
//     it is watched      for `watch_s`, once no step is under way and none can begin
//     it is compared     with the time before (vitals.h); a regression pauses the campaign
//     it stays watched   until the campaign ends; a cluster that is worse holds it, and then pauses it
//     (earlier_waves.h)

#include <optional>
#include <vector>

#include "core/events/fwd.h"
#include "reconcilers/fleet/campaigns/ground.h"

namespace esaas::campaigns {

/// A step that begins. Its events are logged only if its first operation is accepted.
struct Start {
  std::vector<event::Event> events;
  std::vector<command::SubmitOperation> operations;
};

struct Plan {
  std::vector<event::Event> events;
  std::vector<Start> starts;  ///< after the events
  /// When to plan again although none of its steps has ended.
  Time next_check;
};

Plan plan(const model::Campaign& campaign, const Ground& ground);

/// A CampaignStepChanged.
event::Event step_changed(const model::Campaign& campaign, const Ground& ground, const model::Target& target,
                          model::StepStatus status, std::string why);

}  // namespace esaas::campaigns
