#pragma once
// Runs the autoscaler on a cluster's stored samples, and submits what it decides.

#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/monitor/history/history.h"

namespace esaas::monitor {

Result<void> autoscale(const state::Cluster& cluster, const store::History& history, loop::Front& front, Time now);

}  // namespace esaas::monitor
