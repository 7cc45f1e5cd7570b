#pragma once
// Whether a change fits on the agents as they are now, and what would fit in its place. For the dry run. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "reconcilers/fleet/preview/fit_trial.h"
#include "reconcilers/fleet/preview/room.h"

namespace esaas::reconcile {

struct Fit {
  bool fits = true;
  std::string text;
  std::string group = {};                          ///< the first that lacks room
  std::optional<std::uint32_t> count = {};         ///< the most nodes of the wanted size with which the change fits
  std::optional<model::Resources> resources = {};  ///< the nearest size with which the wanted number fits
  bool takes_room = false;                         ///< it fits, and some node needs more of an agent
  bool is_known = true;
  std::vector<std::string> replaced = {};  ///< nodes that cannot get their new size where they are
};

/// `why` is a clause.
Fit unknown_fit(const std::string& why);

inline constexpr std::string_view kNeedsNoRoom = "It needs no more room on the agents.";

/// The change adds nodes, starts them again, or gives them another size. `before` is null for a create.
bool needs_room(const state::Cluster* before, const state::Cluster& after);

/// `after` has the wanted specification and today's nodes. `has_single_copies`: some shard has no replica.
Fit fit_of(const OfferSet& room, const state::Cluster& after, bool has_single_copies, Time now);

struct EvacuationFit {
  Fit fit;
  std::vector<std::string> consequences;
};

/// Of moving all nodes off the agent, which is evacuated in `room`.
EvacuationFit fit_of_evacuation(const OfferSet& room, SharedClusters clusters, const std::string& agent_id, Time now,
                                Duration proxy_move_max);

}  // namespace esaas::reconcile
