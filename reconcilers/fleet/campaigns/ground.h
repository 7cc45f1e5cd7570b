#pragma once
// Ground: all that the next step of a campaign follows from. Borrows everything; lives within one call of `plan`.

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/commands/decide.h"

namespace esaas::campaigns {

/// The clusters with a node on each agent, by its id.
using Tenancy = std::map<std::string_view, std::vector<const state::Cluster*>>;
Tenancy tenancy_of(std::span<const state::Cluster* const> clusters);
/// None for an agent that is not in it.
std::span<const state::Cluster* const> clusters_on(const Tenancy& tenancy, std::string_view agent_id);

struct Ground {
  const state::FleetState& fleet;
  Time now;
  /// Of the cluster's newest samples that began at `since` or later; nothing: there is none.
  std::function<std::optional<model::Load>(const state::Cluster&, Time since)> load_of;
  /// How long a sample is waited for, and from when on this controller can have any.
  Duration load_patience = {};
  Time started_at = {};
  /// Whether `decide` would accept it now.
  std::function<Result<void>(const command::SubmitOperation&, const command::Caller&)> check;
  /// Whether the cluster is polled and has not reported its health at `since` or later.
  std::function<bool(const state::Cluster&, Time since)> awaits_health = [](const auto&, Time) { return false; };
};

}  // namespace esaas::campaigns
