#pragma once
// Runs the autoscaler on a cluster's stored samples, and submits what it decides.

#include "reconcilers/loop/front.h"
#include "store/history/history.h"

namespace esaas::api {

Result<void> autoscale(const state::Cluster& cluster, const store::History& history, loop::Front& front, Time now);

}  // namespace esaas::api
