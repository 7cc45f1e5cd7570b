#pragma once
// Recorded load under another policy, in a closed loop: each decision changes the samples that the next one sees. Pure.

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "reconcilers/fleet/scaling/autoscaler.h"

namespace esaas::scaling {

struct Scenario {
  /// The samples are the recorded ones, and the first gives the count to begin with. `now` is not used. Nobody accepts
  /// advice.
  Input recorded;
  Duration start_up = std::chrono::minutes{5};  ///< of an operation: nodes that come or go cost, and carry no load
  std::optional<double> indexer_rate = {};      ///< messages per second; nothing: the highest that was recorded
  std::function<std::optional<event::ScalingDecided>(const Input&)> scaler = decide;
};

/// Over the time that has samples.
struct Totals {
  double node_hours = 0;
  std::optional<double> cost;  ///< of the whole cluster
  Duration over_target{};
  std::uint32_t changes = 0;
};

struct TimedDecision {
  Time at;
  event::ScalingDecided decision;
};

struct Replayed {
  std::vector<TimedDecision> decisions;
  Duration sampled{};
  Totals recorded;
  Totals replayed;
};

/// Precondition: the cluster has the scaler's group.
Replayed replay(const Scenario& scenario);

}  // namespace esaas::scaling
