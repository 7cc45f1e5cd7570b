#pragma once
// Whether a cluster is as it is wanted, by the log alone. Pure.

#include <string>

#include "core/state/fleet_state.h"

namespace esaas::simulation {

/// What a cluster still lacks to be as it is wanted; empty when nothing.
std::string lack_of(const state::Cluster& cluster);
/// It runs, and lacks nothing.
bool runs_at_rest(const state::Cluster& cluster);
/// It is a companion from the catalogue, and neither a member nor a proxy.
bool has_kind(const state::Cluster& cluster, const state::Node& node);

/// Of the one cluster that may be taken over.
inline constexpr char kOutsideUrl[] = "http://192.0.2.1:9200";
/// In the model of the engine. That of a node outside has the node's name.
const std::string& volume_of(const state::Node& node);

}  // namespace esaas::simulation
