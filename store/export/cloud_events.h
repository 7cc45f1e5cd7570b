#pragma once
// CloudEventRecords: use as CloudEvents 1.0 (structured JSON, one a line) in the way that OpenMeter takes them: the
// subject is the tenant, a meter sums data.quantity and groups by data.kind, data.cluster and so on.
//
// A meter puts an event into the window that its time is in, so an interval is cut at full hours of UTC: each event is
// of one hour, and its time is when its part began. The id is made of the seq that opened the interval, the kind and
// the part's moments, and the source of the log's first event. The ends of a range cut no part: an export has those
// that end within it. So any two exports agree on the events that they share, and OpenMeter counts none twice.

#include <optional>
#include <string>
#include <utility>

#include "store/export/record_source.h"
#include "store/views/usage_view.h"

namespace esaas::store {

class CloudEventRecords final : public RecordSource {
 public:
  /// `source` tells one log from another: log_source(). The cursor begins at the full hour before the range. Without a
  /// range, parts are cut where the cursor begins and ends.
  CloudEventRecords(UsageCursor cursor, std::string source, std::optional<std::pair<Time, Time>> range)
      : cursor_(std::move(cursor)), source_(std::move(source)), range_(std::move(range)) {}

  Result<bool> next(std::string* out) override;

 private:
  [[nodiscard]] bool ends_in_range(std::int64_t end_us) const;
  void append(std::int64_t from_us, std::int64_t to_us, std::string& out) const;

  UsageCursor cursor_;
  std::string source_;
  std::optional<std::pair<Time, Time>> range_;
  std::optional<UsageInterval> interval_;  // what is left of it
};

/// "urn:esaas:log:" and the first half of the hash of the log's first event; empty for an empty log.
Result<std::string> log_source(const EventLog& log);

}  // namespace esaas::store
