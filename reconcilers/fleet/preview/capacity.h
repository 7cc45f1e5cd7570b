#pragma once
// Capacity: what each agent has, what is ours, what is free, and how long that lasts. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/state/fleet_state.h"
#include "reconcilers/fleet/preview/room.h"

namespace esaas::reconcile {

/// Of one agent, or of all.
struct Shares {
  Quantities total = {};
  Quantities reserved = {};  ///< by this installation
  Quantities free = {};      ///< for new nodes: nothing on an agent that is evacuated
  std::uint64_t nodes = 0;
  std::uint64_t more_nodes = 0;  ///< of Capacity::node, on the root disk
};

struct AgentCapacity {
  std::string agent_id;
  std::string hostname;
  std::string zone;
  bool is_evacuated = false;
  Shares shares;
};

struct Capacity {
  std::vector<AgentCapacity> agents;  ///< by host name
  Shares sum;
  model::Resources node;
  std::uint64_t more_in_one_cluster = 0;  ///< a cluster has one node on an agent
  /// All that is free on the agent with the most free memory, with its largest disk. Nothing: no node fits.
  std::optional<model::Resources> largest_node;
};

/// What `node` leaves at 0 is as in the size that most data nodes have.
Capacity capacity_of(const Stock& stock, const state::Fleet& head, SharedClusters clusters, model::Resources node,
                     Time now);

Quantities reserved_in(const state::FleetState& state);

struct Forecast {
  Quantities growth;  ///< in kForecastSpan
  /// After which the first resource is used up, and its name. Nothing: not within ten years.
  std::optional<Duration> lasts = {};
  std::string_view resource = {};
};
inline constexpr Duration kForecastSpan = std::chrono::days{30};

/// A straight line through what was reserved `span` ago and what is now. Precondition: `span` is positive.
Forecast forecast_of(const Quantities& then, Duration span, const Shares& now);

}  // namespace esaas::reconcile
