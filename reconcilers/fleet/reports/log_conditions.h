#pragma once
// The conditions of a cluster's indexers and saved queries. Pure.

#include <string>

#include "reconcilers/fleet/reports/conditions.h"

namespace esaas::reports {

void report_logs(const Situation& situation, const state::Cluster& cluster, const Reporter& reporter);

/// Why the indexer does not get on, as a sentence; empty: it does.
std::string stall_of(const signals::IndexerReading& reading, Time now);

}  // namespace esaas::reports
