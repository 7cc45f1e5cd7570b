#pragma once
// The controllers that share the log: who leads, and how current the standbys are.

#include "api/routes/call.h"
#include "api/routes/monitoring/metrics.h"
#include "reconcilers/runtime/ha/peers.h"

namespace esaas::api {

/// `peers` outlives the last scrape.
void add_peer_gauges(Metrics& metrics, const ha::Peers& peers);

}  // namespace esaas::api
