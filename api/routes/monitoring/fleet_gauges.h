#pragma once
// Gauges of the fleet: the ledger's lines by status, and each tenant's quota beside what it uses. They are read from
// what the controller publishes, at each scrape; nothing is counted in between.

#include "api/routes/monitoring/metrics.h"
#include "reconcilers/fleet/reports/gaps.h"
#include "reconcilers/loop/front.h"

namespace esaas::api {

/// `front` outlives the last scrape.
void add_fleet_gauges(Metrics& metrics, const loop::Front& front);

void add_gap_gauges(Metrics& metrics, const loop::Front& front, std::function<reports::HasFirewall()> firewalls);

}  // namespace esaas::api
