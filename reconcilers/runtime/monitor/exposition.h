#pragma once
// Exposition: clusters in Prometheus's text format, as api/manual/metrics.md lists them. Pure.

#include <prometheus/metric_family.h>

#include <map>
#include <string>
#include <string_view>

#include "reconcilers/fleet/reports/conditions.h"
#include "reconcilers/runtime/monitor/monitor.h"

namespace esaas::monitor {

class Exposition {
 public:
  /// `reading` may be null.
  void add(const state::Cluster& cluster, const ClusterReading* reading, const reports::Situation& situation);
  /// The counts of all conditions.
  void add_fleet(const reports::Situation& situation);
  [[nodiscard]] std::string text() &&;

 private:
  using Labels = std::vector<prometheus::ClientMetric::Label>;
  void add_state(const state::Cluster& cluster);
  void add_logs(const state::Cluster& cluster, const reports::Situation& situation);
  void add_conditions(const state::Cluster& cluster, const reports::Situation& situation);
  void add_groups(const state::Cluster& cluster, const ClusterReading* reading);
  /// A name that ends in _total is a counter's.
  void put(std::string_view name, std::string_view help, double value, const Labels& labels = {});

  Labels cluster_;
  std::map<std::string_view, prometheus::MetricFamily> families_;
};

}  // namespace esaas::monitor
