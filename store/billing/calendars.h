#pragma once
// Calendars: when the months of each tenant begin, by the billing terms in the log. Immutable; thread-safe.

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/billing/calendar.h"
#include "core/billing/price_book.h"
#include "core/model/billing.pb.h"
#include "store/log/event_log.h"

namespace esaas::store {

class Calendars {
 public:
  /// By the terms that were set before that moment. kUnavailable while the log lacks the index of billing terms.
  static Result<Calendars> read(const EventLog& log, Time before = Time::max());

  /// That of UTC where the tenant has no time zone.
  [[nodiscard]] const billing::Calendar& of(const std::string& tenant) const;
  [[nodiscard]] const std::map<std::string, billing::Calendar>& zoned() const { return by_tenant_; }

 private:
  std::map<std::string, billing::Calendar> by_tenant_;  // those that ever had a time zone
  billing::Calendar utc_;
};

/// From the first to before the second.
using Stretch = std::pair<Time, Time>;
using StretchOf = std::function<Stretch(const billing::Calendar&)>;

/// The month that `now` is in, and its part up to there.
Stretch month_around(const billing::Calendar& calendar, Time now);
Stretch month_until(const billing::Calendar& calendar, Time now);

/// What use costs (invoice.h, `bills`) over a stretch that the calendar of each tenant decides, such as its month. What
/// is open counts until its end. `tenant`: empty for all.
Result<std::vector<model::Invoice>> bills_by_calendar(const EventLog& log, const billing::PriceBook& prices,
                                                      const Calendars& calendars, const std::string& tenant,
                                                      const StretchOf& stretch_of);

}  // namespace esaas::store
