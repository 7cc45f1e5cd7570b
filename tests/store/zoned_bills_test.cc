// Bills of tenants whose months begin by the clocks of their place, beside one that lives by UTC.

#include <gtest/gtest.h>

#include <map>

#include "core/events/event.pb.h"
#include "store/billing/bill_check.h"
#include "store/billing/calendars.h"
#include "store/billing/invoice.h"
#include "store/export/focus_usage.h"
#include "tests/store/memory_event_log.h"

namespace esaas::store {
namespace {

using billing::Month;

Time at(const char* text) { return *parse_rfc3339(text); }

class ZonedBills : public ::testing::Test {
 protected:
  ZonedBills() {
    event::Event published;
    model::PriceList& list = *published.mutable_price_list_published()->mutable_price_list();
    list.set_id("pl-1");
    list.set_currency("EUR");
    list.set_minor_digits(2);
    list.mutable_prices()->set_cluster_hour_nanos(1'000'000'000);
    append(at("2026-11-01"), std::move(published));
    for (const char* tenant : {"berlin", "shanghai", "utc"}) {
      event::Event created;
      created.set_tenant(tenant);
      created.mutable_tenant_created()->set_name(tenant);
      append(at("2026-11-02"), std::move(created));
    }
    set_zone("shanghai", "Asia/Shanghai");
    set_zone("berlin", "Europe/Berlin");
    for (const char* tenant : {"berlin", "shanghai", "utc"}) {
      event::Event created;
      created.set_tenant(tenant);
      created.set_cluster(std::string(tenant) + "-search");
      created.mutable_cluster_created()->set_name(created.cluster());
      append(at("2026-11-30"), std::move(created));
    }
    event::Event later;
    later.mutable_controller_started();
    append(at("2026-12-02"), std::move(later));
  }
  void append(Time time, event::Event event) {
    event.set_seq(log_.last_seq() + 1);
    event.set_time_at_us(to_us(time));
    ASSERT_TRUE(log_.append({.events = {std::move(event)}, .idempotency = {}}).has_value());
  }
  void set_zone(const std::string& tenant, const std::string& zone) {
    event::Event event;
    event.mutable_billing_terms_set()->set_tenant(tenant);
    event.mutable_billing_terms_set()->mutable_after()->set_time_zone(zone);
    append(at("2026-11-03"), std::move(event));
  }
  [[nodiscard]] billing::PriceBook prices() const { return *price_book_at(log_, log_.last_seq()); }

  MemoryEventLog log_;
  const std::vector<std::string> tenants_{"berlin", "shanghai", "utc"};
  const Month november_ = *Month::parse("2026-11");
};

TEST_F(ZonedBills, EndWithTheMonthOfTheTenant) {
  const auto bills = month_bills(log_, prices(), tenants_, november_, at("2026-12-02"));
  ASSERT_TRUE(bills.has_value());
  ASSERT_EQ(bills->size(), 3U);
  EXPECT_EQ((*bills)[0].total_minor(), 2'300) << "Berlin has December an hour before UTC";
  EXPECT_EQ((*bills)[1].total_minor(), 1'600);
  EXPECT_EQ((*bills)[2].total_minor(), 2'400);
  for (const model::Invoice& bill : *bills) {
    const auto alone = month_bill(log_, prices(), bill.tenant(), november_, at("2026-12-02"));
    EXPECT_EQ(alone->SerializeAsString(), bill.SerializeAsString());
    const auto next = month_bill(log_, prices(), bill.tenant(), november_.next(), at("2026-12-02"));
    EXPECT_EQ(next->total_minor() + bill.total_minor(), 4'800) << "nothing is billed twice, and nothing never";
  }
  EXPECT_EQ((*bills)[1].time_zone(), "Asia/Shanghai");
  EXPECT_EQ(from_us((*bills)[1].ends_at_us()), at("2026-11-30T16:00:00Z"));
  EXPECT_EQ((*bills)[2].time_zone(), "");
}

TEST_F(ZonedBills, AreClosedAndVerifiedByTheSameCalendar) {
  for (const std::string& tenant : tenants_) {
    auto invoice = closing_invoice(log_, tenant, november_);
    ASSERT_TRUE(invoice.has_value()) << invoice.error().detail;
    event::Event closed;
    const std::string id = "inv-" + std::to_string(log_.last_seq() + 1);
    invoice->set_id(id);
    *closed.mutable_invoice_closed()->mutable_invoice() = *invoice;
    append(at("2026-12-02"), std::move(closed));
    const auto check = check_bill(log_, {.id = id});
    ASSERT_TRUE(check.has_value()) << check.error().detail;
    EXPECT_EQ(check->findings, std::vector<std::string>{});
    EXPECT_TRUE(check->lines.empty());
  }
}

TEST_F(ZonedBills, AreTheSameInFocus) {
  auto usage = FocusUsage::open(log_, {.from = at("2026-11-01"), .to = at("2026-12-02")});
  ASSERT_TRUE(usage.has_value());
  std::map<std::pair<std::string, std::int64_t>, std::int64_t> billed;  // by tenant and begin of the month
  for (;;) {
    const auto rows = (*usage)->next();
    ASSERT_TRUE(rows.has_value());
    if (rows->empty()) break;
    for (const FocusRow& row : *rows) {
      billed[{row.tenant, row.month_from_us}] += row.amount_minor;
      EXPECT_LE(row.month_from_us, row.from_us);
      EXPECT_GE(row.month_to_us, row.to_us);
    }
  }
  EXPECT_EQ((billed[{"shanghai", to_us(at("2026-11-01"))}]), 1'600);
  EXPECT_EQ((billed[{"shanghai", to_us(at("2026-11-30T16:00:00Z"))}]), 3'200);
  EXPECT_EQ((billed[{"utc", to_us(at("2026-12-01"))}]), 2'400);
}

TEST_F(ZonedBills, CountWhatIsOpenUntilNowInTheMonthOfNow) {
  const Calendars calendars = *Calendars::read(log_);
  const Time now = at("2026-11-30T18:00:00Z");  // December in Shanghai
  const auto bills = bills_by_calendar(log_, prices(), calendars, {},
                                       [&](const auto& calendar) { return month_until(calendar, now); });
  ASSERT_TRUE(bills.has_value());
  std::map<std::string, std::int64_t> totals;
  for (const model::Invoice& bill : *bills) totals[bill.tenant()] = bill.total_minor();
  EXPECT_EQ(totals, (std::map<std::string, std::int64_t>{{"berlin", 1'800}, {"shanghai", 200}, {"utc", 1'800}}));
}

}  // namespace
}  // namespace esaas::store
