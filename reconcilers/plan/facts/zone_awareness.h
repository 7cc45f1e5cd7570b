#pragma once
// How the engine spreads the copies of a shard over zones. Pure.

#include <cstddef>

namespace esaas::reconcile {

inline constexpr char kAwareness[] = "cluster.routing.allocation.awareness.attributes";
inline constexpr char kByZone[] = "zone";

/// `zones` counts those of all data nodes in the cluster, excluded ones too.
constexpr std::size_t copies_per_zone_max(std::size_t copies, std::size_t zones) {
  return (copies + zones - 1) / zones;
}

}  // namespace esaas::reconcile
