#pragma once
// The autoscaler: how many nodes one group should have, from its policy and its recent samples. Pure.

#include <functional>
#include <optional>
#include <span>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/signals/sample.h"
#include "core/state/state.pb.h"

namespace esaas::scaling {

struct Input {
  const state::Cluster& cluster;
  const state::Scaler& scaler;
  std::span<const signals::Sample> samples;  ///< of the last `history_needed`, oldest first
  Time now;
  /// Of the cluster's specification, in the budget's currency. Nothing: there are no prices.
  std::function<std::optional<double>(const state::Cluster&)> monthly_cost;
  const model::Policies* policies = nullptr;  ///< in force, which may be the tenant's; null: the cluster's own
};

Duration history_needed(const model::Autoscaling& policy);

/// Nothing: there is no news since `scaler.decision()`.
std::optional<event::ScalingDecided> decide(const Input& input);

}  // namespace esaas::scaling
