#pragma once
// The disk watermark above which a node gets no more shards. Pure.

#include <string_view>

namespace esaas::es {

inline constexpr std::string_view kLowWatermark = "cluster.routing.allocation.disk.watermark.low";

/// The share of a disk that may be used, from 0 to 1. The value is "85%", "0.85", or the space to keep free ("20gb").
/// Anything else gives the engine's default.
double share_below(std::string_view watermark, double disk_bytes);

}  // namespace esaas::es
