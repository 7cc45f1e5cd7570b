#pragma once
// Forecast: in which wave and when each target of a campaign would be changed, if every step took as long as estimated
// (sizes.h) and nothing failed. For the dry run. Pure.

#include <optional>
#include <span>
#include <vector>

#include "core/base/time.h"
#include "core/model/campaign.pb.h"
#include "core/state/state.pb.h"

namespace esaas::campaigns {

struct Slot {
  std::uint32_t wave = 0;  ///< 0: its calendar never opens
  Time begins_at = {};
  Duration takes = {};
  bool waits_for_calendar = false;
  bool reboots = false;  ///< of an agent: its nodes wait for it, and do not move
  std::vector<const state::Cluster*> clusters = {};
};

struct Forecast {
  std::vector<Slot> slots;  ///< in the order of the targets
  std::uint32_t waves = 0;
  Time ends_at;
};

/// `campaign` has its plan and emergency. `targets` are those that will get a step; `clusters` are sorted by name.
Forecast forecast(const model::Campaign& campaign, std::span<const model::Target* const> targets,
                  const state::Fleet& head, std::span<const state::Cluster* const> clusters, Time now);

}  // namespace esaas::campaigns
