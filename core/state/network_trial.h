#pragma once
// What the state shows of a network trial (reconcilers/nodes/restarts/network_trial.h). Pure.

#include <string_view>

#include "core/state/state.pb.h"

namespace esaas::state {

/// The figure of a hold that names the platform on which a probe waits for room.
inline constexpr char kProbeWaitsOn[] = "probe_waits_on";

/// The address of a temporary node on a scheduled platform that nobody else is to reach.
inline constexpr char kUnreachedAddress[] = "127.0.0.1";

/// A probe tries no group's configuration.
inline bool is_probe(const Rehearsal& rehearsal) { return rehearsal.group().empty(); }

/// Empty when no probe waits. Borrowed of the cluster.
std::string_view platform_wanted_by_probe(const Cluster& cluster);

}  // namespace esaas::state
