#pragma once
// Who has waited longest for a place, and what is kept for him. Free places go to clusters in the order in which they
// began to wait. That alone lets a large node starve: each part of an agent that becomes free is enough for a smaller
// one that came later. So a cluster that has waited for a while claims one agent that could hold its node if it were
// empty, and the later ones leave that agent alone. At the most one agent in kAgentsPerClaim is claimed (but always
// one), and a claim that came to nothing is given up for another agent after kClaimLasts. Pure; claims are kept in
// memory only.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/state/fleet_state.h"
#include "reconcilers/plan/offers/claims.h"
#include "reconcilers/plan/offers/offer.h"

namespace esaas::reconcile {

inline constexpr Duration kClaimPatience = std::chrono::minutes{1};
inline constexpr Duration kClaimLasts = std::chrono::minutes{30};
inline constexpr std::size_t kAgentsPerClaim = 16;

/// Since when the cluster has waited for an offer; nothing: it does not.
std::optional<std::int64_t> waits_since_us(const state::Cluster& cluster);

/// An agent as the master's books have it.
struct AgentRoom {
  std::string agent_id;
  Quantities free;   ///< reserved for nobody
  Quantities whole;  ///< and what is reserved for us
};

/// Ends claims of those who wait no more, or have waited in vain, and makes new ones. `wanting`: the names of
/// the clusters that want offers.
void settle_claims(Claims& claims, const state::FleetState& state, std::span<const std::string_view> wanting,
                   std::span<const AgentRoom> agents, Time now);

}  // namespace esaas::reconcile
