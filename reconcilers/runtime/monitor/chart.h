#pragma once
// Chart: a cluster's signals at even steps, from samples or from Prometheus. Pure.

#include <boost/json/object.hpp>

#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/signals/sample.h"
#include "core/state/state.pb.h"

namespace esaas::monitor {

class Chart {
 public:
  /// At most 240 steps, none shorter than `step_min`. Precondition: from < to.
  Chart(Time from, Time to, Duration step_min);

  void add_samples(std::span<const signals::Sample> samples);

  /// One range query for all signals, as a form. `interval` is that of sampling.
  [[nodiscard]] std::string prometheus_form(const state::Cluster& cluster, Duration interval) const;
  /// Leaves out what is older than the cluster. Errors: kDataLoss; kNotFound if it has no value.
  Result<void> add_prometheus(std::string_view body, const state::Cluster& cluster);

  [[nodiscard]] boost::json::object to_json() const;

 private:
  [[nodiscard]] Time time_of(std::size_t step) const { return first_ + step_ * static_cast<std::int64_t>(step); }

  std::chrono::seconds step_;
  Time first_;
  std::vector<signals::Values> steps_;
};

}  // namespace esaas::monitor
