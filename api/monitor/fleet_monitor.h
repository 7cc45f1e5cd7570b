#pragma once
// FleetMonitor: samples every cluster once an interval, keeps the history, and runs the autoscaler on each sample. It
// has a thread of its own, so that a slow cluster or disk never delays the controller, which it reaches through Front
// only.

#include <functional>
#include <memory>

#include "api/monitor/monitor.h"
#include "reconcilers/loop/front.h"
#include "store/log/event_log.h"
#include "store/secrets/secret_store.h"

namespace esaas::api {

/// All of it outlives the monitor.
struct MonitorGround {
  const config::Config& config;
  loop::Front& front;
  const store::EventLog& log;
  store::SecretStore* secrets = nullptr;
  std::function<Time()> now;
};

/// Runs until it is destroyed. Answers that are still awaited then never come.
std::unique_ptr<Monitor> start_fleet_monitor(MonitorGround ground);

}  // namespace esaas::api
