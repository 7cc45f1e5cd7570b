#include "api/routes/monitoring/monitored.h"

#include <algorithm>

#include "api/routes/query.h"

namespace esaas::api {

Result<TimeRange> read_time_range(const Call& call, Duration usual) {
  Query query(call.target);
  const Time now = call.foundation.now();
  const Time to = std::min(query.time("to", now).value_or(now), now);
  const Time from = query.time("from", now).value_or(to - usual);
  ESAAS_CHECK(query.done());
  if (from < to && to - from <= std::chrono::days{400}) return TimeRange{from, to};
  return fail(ErrorCode::kInvalidArgument, "from: must be in the past and before to, by at most 400 days", "from",
              "range");
}

std::shared_ptr<const signals::LogReadings> log_readings_of(const Foundation& foundation,
                                                            const state::Cluster& cluster) {
  if (foundation.monitor == nullptr) return std::make_shared<const signals::LogReadings>();
  return foundation.monitor->log_readings(cluster);
}

const store::History* history_of(const Call& call) {
  return call.foundation.monitor == nullptr ? nullptr : call.foundation.monitor->history();
}

}  // namespace esaas::api
