#pragma once
// Reads the texts of an autoscaling policy. Pure.

#include <chrono>
#include <optional>
#include <string_view>

#include "core/base/time.h"
#include "core/model/monitoring.pb.h"

namespace esaas::signals {

/// "22:00" or "6:30", since midnight.
std::optional<std::chrono::minutes> parse_time_of_day(std::string_view text);
/// Nothing: the policy has none, or it is no positive decimal.
std::optional<double> budget_of(const model::Autoscaling& policy);
bool is_quiet(const model::Autoscaling& policy, Time now);

}  // namespace esaas::signals
