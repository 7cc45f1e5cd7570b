#pragma once
// Monitor: what routes may ask about the measured side of clusters. Any thread may call it; callbacks come on the
// monitor's own.

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/signals/log_readings.h"
#include "core/signals/meter.h"
#include "reconcilers/loop/cluster_shares.h"
#include "reconcilers/runtime/kafka/record.h"
#include "reconcilers/runtime/monitor/config.h"
#include "reconcilers/runtime/monitor/history/history.h"

namespace esaas::monitor {

/// The newest measurement of a cluster.
struct ClusterReading {
  Time answered_at;  ///< or when sampling began, if no node has answered since
  signals::GroupStats groups = {};
  signals::Sample sample = {};
  std::uint64_t failed_operations = 0;
  /// Of a follower: it has all that its source acknowledged before then.
  std::optional<Time> complete_at = {};
  signals::NodeValues nodes = {};
};

class Monitor {
 public:
  virtual ~Monitor() = default;

  /// Null before the first sample.
  [[nodiscard]] virtual std::shared_ptr<const ClusterReading> reading(const state::Cluster& cluster) const = 0;
  /// Never null. It does not wait for the cluster's sample, which a slow node may delay.
  [[nodiscard]] virtual std::shared_ptr<const signals::LogReadings> log_readings(
      const state::Cluster& cluster) const = 0;
  /// Null if it could not be opened.
  [[nodiscard]] virtual const store::History* history() const = 0;
  [[nodiscard]] virtual const MonitoringConfig& settings() const = 0;

  /// Asks the cluster for advice::inspection_paths. kResourceExhausted: too many ask.
  using Inspected = std::function<void(Result<std::vector<std::string>>)>;
  virtual void inspect(std::shared_ptr<const state::Cluster> cluster, Inspected answer) = 0;
  virtual void read_last_messages(std::string kafka, std::string topic,
                                  std::function<void(Result<std::vector<kafka::Record>>)> answer) = 0;
  /// Posts the body to the cluster's simulation of pipelines, which stores nothing.
  virtual void simulate_pipeline(std::shared_ptr<const state::Cluster> cluster, std::string body,
                                 std::function<void(Result<std::string>)> answer) = 0;
  /// Posts the form to Prometheus's query_range.
  virtual void query_range(std::string form, std::function<void(Result<std::string>)> answer) = 0;
  /// Alertmanager has sent or repeated the alert.
  virtual void heard_of(std::string fingerprint) = 0;

  /// To be held from `inspect` until its answers, which may have many megabytes, are read.
  Result<loop::ClusterShares::Share> take_share(const std::string& cluster) { return examinations_.take(cluster); }

 private:
  loop::ClusterShares examinations_{8, "inspections_max"};
};

}  // namespace esaas::monitor
