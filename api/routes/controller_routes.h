#pragma once
// The controllers that share the log: who leads, and how current the standbys are.

#include <span>

#include "api/routes/call.h"
#include "api/routes/metrics.h"
#include "api/routes/peers.h"

namespace esaas::api {

std::span<const Route> controller_routes();

/// `peers` outlives the last scrape.
void add_peer_gauges(Metrics& metrics, const Peers& peers);

}  // namespace esaas::api
