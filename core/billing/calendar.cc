#include "core/billing/calendar.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

namespace esaas::billing {
namespace {

/// By so much the clocks of the first place on Earth to have a new month are ahead of UTC.
constexpr Duration kEarliestZone = std::chrono::hours{14};

}  // namespace

const TimeZone* Calendar::zone_at_begin_of(Month month) const {
  const Time earliest = month.begin() - kEarliestZone;
  const auto newest_first = std::views::reverse(settings_);
  const auto found = std::ranges::find_if(newest_first, [&](const Setting& one) { return one.since <= earliest; });
  return found != newest_first.end() && found->zone ? &*found->zone : nullptr;
}

Time Calendar::begin_of(Month month) const {
  const TimeZone* zone = zone_at_begin_of(month);
  if (zone == nullptr) return month.begin();
  // The offset at midnight there, and not the one at midnight in UTC.
  const Time guess = month.begin() - zone->offset_at(month.begin());
  return month.begin() - zone->offset_at(guess);
}

Month Calendar::month_of(Time time) const {
  Month month = Month::of(time + kEarliestZone);
  while (begin_of(month) > time) month = month.previous();
  return month;
}

std::string Calendar::zone_of(Month month) const {
  const TimeZone* zone = zone_at_begin_of(month.next());
  return zone == nullptr ? std::string() : zone->name();
}

std::optional<TimeZone> zone_of(const model::BillingTerms& terms) {
  const auto zone = TimeZone::find(terms.time_zone());
  // Newer rules could move the end of a month that is already invoiced.
  return zone ? std::optional(zone->with_built_in_rules()) : std::nullopt;
}

Calendar calendar_of(const model::BillingTerms& terms) {
  Calendar calendar;
  calendar.set_zone(Time::min(), zone_of(terms));
  return calendar;
}

}  // namespace esaas::billing
