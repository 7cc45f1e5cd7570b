#pragma once
// Data tiers, and the index setting that keeps an index on one. Pure.

#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "core/model/capabilities.h"

namespace esaas::model {

/// From the newest data to the oldest.
inline constexpr std::array<std::string_view, 3> kTiers{"hot", "warm", "cold"};
/// Below index.routing.allocation.
inline constexpr std::string_view kPreferredTiers = "include._tier_preference";
inline constexpr std::string_view kRequiredTier = "require.tier";

/// The allocation filter and its value.
inline std::pair<std::string_view, std::string> filter_for_tier(std::string_view tier, std::string_view version) {
  if (!can::kTierRoles.contains(version)) return {kRequiredTier, std::string(tier)};
  return {kPreferredTiers, tier == "cold"   ? "data_cold,data_warm,data_hot"
                           : tier == "warm" ? "data_warm,data_hot"
                                            : "data_hot"};
}

}  // namespace esaas::model
