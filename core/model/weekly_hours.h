#pragma once
// WeeklyHours: maintenance windows as moments. A window is open whenever the local clock reads a time within it, so an
// hour that daylight saving skips is lost, and one that it repeats counts twice. Immutable; thread-safe.

#include <optional>
#include <vector>

#include "core/base/result.h"
#include "core/base/time_zone.h"
#include "core/model/campaign.pb.h"

namespace esaas::model {

/// With days in order and the time zone's own name. kInvalidArgument names the field.
Result<Windows> settle_windows(Windows windows);

class WeeklyHours {
 public:
  /// Of settled windows. A time zone that this machine does not know is taken as UTC.
  explicit WeeklyHours(const Windows& windows);

  [[nodiscard]] bool contains(Time time) const;
  /// The first later moment at which `contains` differs; nothing: there is none.
  [[nodiscard]] std::optional<Time> next_change(Time time) const;
  /// Of the times that are open without a break.
  [[nodiscard]] Duration longest() const;

 private:
  /// Since Monday's midnight, by the local clock.
  [[nodiscard]] Duration in_week(Time time) const;

  std::optional<TimeZone> zone_;
  bool begins_open_ = false;     // just before the week's first edge
  std::vector<Duration> edges_;  // where it opens or closes, in order
};

}  // namespace esaas::model
