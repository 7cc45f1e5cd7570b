#pragma once
// FleetMonitor: samples every cluster once an interval, keeps the history, and runs the autoscaler on each sample. It
// has a thread of its own, so that a slow cluster or disk never delays the controller, which it reaches through Front
// only.

#include <functional>
#include <memory>

#include "core/model/kafka_cluster.h"
#include "reconcilers/loop/front.h"
#include "reconcilers/runtime/host/recent_loads.h"
#include "reconcilers/runtime/monitor/monitor.h"
#include "store/log/event_log.h"
#include "store/secrets/secret_store.h"

namespace esaas::monitor {

/// All of it outlives the monitor.
struct MonitorGround {
  const MonitoringConfig& settings;
  std::filesystem::path data_dir;
  std::uint64_t free_space_reserve_mib = 0;
  Duration certificate_lifetime;
  const std::vector<model::KafkaCluster>& kafkas;
  loop::Front& front;
  const store::EventLog& log;
  store::SecretStore* secrets = nullptr;
  std::function<Time()> now;
  loop::RecentLoads* loads = nullptr;  ///< gets each sample
};

/// Runs until it is destroyed. Answers that are still awaited then never come.
std::unique_ptr<Monitor> start_fleet_monitor(MonitorGround ground);

}  // namespace esaas::monitor
