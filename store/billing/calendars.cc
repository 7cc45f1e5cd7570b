#include "store/billing/calendars.h"

#include <algorithm>
#include <set>

#include "store/billing/invoice.h"
#include "store/log/check_indexed.h"
#include "store/views/index_walk.h"

namespace esaas::store {

Result<Calendars> Calendars::read(const EventLog& log, Time before) {
  ESAAS_CHECK(check_indexed(log, "billing terms"));
  Calendars calendars;
  IndexWalk walk(log, {.kind = IndexKind::kBook, .value = "billing_terms"});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr || from_us(event->time_at_us()) >= before) return calendars;
    const event::BillingTermsSet& set = event->billing_terms_set();
    if (set.after().time_zone().empty() && !calendars.by_tenant_.contains(set.tenant())) continue;
    calendars.by_tenant_[set.tenant()].set_zone(from_us(event->time_at_us()), billing::zone_of(set.after()));
  }
}

const billing::Calendar& Calendars::of(const std::string& tenant) const {
  const auto found = by_tenant_.find(tenant);
  return found == by_tenant_.end() ? utc_ : found->second;
}

Stretch month_around(const billing::Calendar& calendar, Time now) {
  const billing::Month month = calendar.month_of(now);
  return {calendar.begin_of(month), calendar.end_of(month)};
}

Stretch month_until(const billing::Calendar& calendar, Time now) {
  // The moment before it: `now` may be the end of a month.
  return {month_around(calendar, now - Duration{1}).first, now};
}

Result<std::vector<model::Invoice>> bills_by_calendar(const EventLog& log, const billing::PriceBook& prices,
                                                      const Calendars& calendars, const std::string& tenant,
                                                      const StretchOf& stretch_of) {
  std::set<Stretch> stretches{stretch_of(calendars.of(tenant))};
  if (tenant.empty()) {
    for (const auto& [name, calendar] : calendars.zoned()) stretches.insert(stretch_of(calendar));
  }
  std::vector<model::Invoice> found;
  for (const Stretch& stretch : stretches) {
    const auto [from, to] = stretch;
    ESAAS_TRY(auto invoices, bills(log, prices, {.tenant = tenant, .from = from, .to = to, .now = to}));
    for (model::Invoice& invoice : invoices) {
      if (stretch_of(calendars.of(invoice.tenant())) == stretch) found.push_back(std::move(invoice));
    }
  }
  std::ranges::sort(found, {}, [](const model::Invoice& one) -> const std::string& { return one.tenant(); });
  return found;
}

}  // namespace esaas::store
