#pragma once
// How the clusters are that earlier waves changed: harm may show days after a wave's watch. A cluster is in doubt from
// when it is first seen worse until it has been well for a while, so a health that flaps does not restart the count.
// Pure.

#include <string>
#include <vector>

#include "reconcilers/fleet/campaigns/ground.h"

namespace esaas::campaigns {

struct EarlierWaves {
  struct Harmed {
    model::Vitals after;
    std::string why;
  };

  std::vector<Harmed> harmed;  ///< for so long that the campaign pauses
  std::vector<std::string> in_doubt;
  bool have_doubts_changed = false;
  std::string why_wait;  ///< empty: steps may begin
};

EarlierWaves look_at_earlier_waves(const model::Campaign& campaign, const Ground& ground);

}  // namespace esaas::campaigns
