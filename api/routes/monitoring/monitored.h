#pragma once
// What the routes of signals and advice share.

#include "api/routes/call.h"
#include "reconcilers/runtime/monitor/monitor.h"

namespace esaas::api {

struct TimeRange {
  Time from;
  Time to;
};
/// `from` and `to`, which are the whole query: by default the last `usual`, and at most 400 days.
Result<TimeRange> read_time_range(const Call& call, Duration usual);

/// Never null.
std::shared_ptr<const signals::LogReadings> log_readings_of(const Foundation& foundation,
                                                            const state::Cluster& cluster);

/// Null when none is kept.
const store::History* history_of(const Call& call);

}  // namespace esaas::api
