// What is added to the use on an invoice, line after line, against figures by hand.

#include "store/billing/adjustments.h"

#include <gtest/gtest.h>

#include "core/billing/money.h"
#include "core/events/event.pb.h"
#include "tests/store/memory_event_log.h"

namespace esaas::store {
namespace {

const Time kBegin = *parse_rfc3339("2026-11-01");
const Time kEnd = *parse_rfc3339("2026-12-01");

class AdjustmentsTest : public ::testing::Test {
 protected:
  void at(Time time, event::Event event) {
    event.set_seq(++seq_);
    event.set_time_at_us(to_us(time));
    ASSERT_TRUE(log_.append({.events = {std::move(event)}, .idempotency = {}}).has_value());
  }
  void set_terms(Time time, const model::BillingTerms& terms, const std::string& tenant = "acme") {
    event::Event event;
    event.mutable_billing_terms_set()->set_tenant(tenant);
    *event.mutable_billing_terms_set()->mutable_after() = terms;
    at(time, std::move(event));
  }
  void book(Time time, std::int64_t amount, const std::string& text, const std::string& tenant = "acme") {
    event::Event event;
    model::Booking& booking = *event.mutable_booking_made()->mutable_booking();
    booking.set_id("bk-" + std::to_string(seq_ + 1));
    booking.set_tenant(tenant);
    booking.set_amount_minor(amount);
    booking.set_text(text);
    at(time, std::move(event));
  }
  /// A line of use: core hours at 0.50 each.
  static model::Invoice used(std::uint64_t core_hours, const std::string& tenant = "acme") {
    model::Invoice invoice;
    invoice.set_tenant(tenant);
    invoice.set_currency("EUR");
    invoice.set_minor_digits(2);
    model::InvoiceLine& line = *invoice.add_lines();
    line.set_cluster("search");
    line.set_kind("cpu");
    line.set_quantity(billing::to_text(billing::Quantity{core_hours} * 1'000 * billing::kUsPerHour));
    line.set_price_nanos(500'000'000);
    line.set_factor_permille(1'000);
    line.set_amount_minor(static_cast<std::int64_t>(core_hours) * 50);
    invoice.set_total_minor(line.amount_minor());
    return invoice;
  }
  model::Invoice adjusted(model::Invoice invoice) {
    const auto adjustments = Adjustments::read(log_, invoice.tenant(), kBegin, kEnd);
    EXPECT_TRUE(adjustments.has_value() && adjustments->apply_to(invoice).has_value());
    std::int64_t sum = 0;
    for (const auto& line : invoice.lines()) sum += line.amount_minor();
    EXPECT_EQ(sum, invoice.total_minor()) << "lines add up";
    return invoice;
  }
  static std::string told(const model::Invoice& invoice) {
    std::string text;
    for (const auto& line : invoice.lines()) {
      if (!line.text().empty()) text += line.kind() + " " + std::to_string(line.amount_minor()) + ", ";
    }
    return text;
  }

  MemoryEventLog log_;
  std::uint64_t seq_ = 0;
};

model::BillingTerms all_terms() {
  model::BillingTerms terms;
  terms.mutable_customer()->set_name("Acme AG");
  terms.set_currency("EUR");
  terms.set_minor_digits(2);
  terms.set_minimum_minor(10'000);
  terms.set_discount_ppm(100'000);
  auto& free = *terms.add_free_use();
  free.set_kind("cpu");
  free.set_hours(20);
  auto& tax = *terms.add_taxes();
  tax.set_name("VAT");
  tax.set_rate_ppm(77'000);
  return terms;
}

TEST_F(AdjustmentsTest, RestUponTheSumOfThoseBefore) {
  set_terms(kBegin, all_terms());
  book(kBegin + std::chrono::days(3), -1'000, "Wrong price in October");
  book(kBegin + std::chrono::days(4), 250, "Training");
  // 100 hours are 50.00; 20 are free: 40.00; 10 % off: 36.00; at least 100.00; -10.00 + 2.50 = 92.50; 7.7 %: 7.1225
  const model::Invoice invoice = adjusted(used(100));
  EXPECT_EQ(told(invoice), "free_use -1000, discount -400, minimum 6400, credit -1000, charge 250, tax 712, ");
  EXPECT_EQ(invoice.total_minor(), 9'962);
  EXPECT_EQ(invoice.customer().name(), "Acme AG");
  EXPECT_EQ(invoice.lines(6).text(), "VAT 7.7 %");
  EXPECT_EQ(invoice.lines(4).booking(), "bk-2");
}

TEST_F(AdjustmentsTest, NoTaxIsChargedOnAnotherTax) {
  model::BillingTerms terms;
  for (const auto& [name, rate_ppm] : {std::pair{"GST", 50'000U}, std::pair{"PST", 100'000U}}) {
    auto& tax = *terms.add_taxes();
    tax.set_name(name);
    tax.set_rate_ppm(rate_ppm);
  }
  set_terms(kBegin, terms);
  EXPECT_EQ(told(adjusted(used(100))), "tax 250, tax 500, ");
}

TEST_F(AdjustmentsTest, FreeUseIsAtMostWhatWasUsed) {
  model::BillingTerms terms;
  auto& free = *terms.add_free_use();
  free.set_kind("cpu");
  free.set_hours(1'000);
  set_terms(kBegin, terms);
  EXPECT_EQ(adjusted(used(3)).total_minor(), 0);
}

TEST_F(AdjustmentsTest, FreeUseIsNotUsedUpByWhatCostsNothing) {
  model::BillingTerms terms;
  terms.add_free_use()->set_kind("cpu");
  terms.mutable_free_use(0)->set_hours(10);
  set_terms(kBegin, terms);
  model::Invoice invoice = used(100);
  model::InvoiceLine before_a_price = invoice.lines(0);
  before_a_price.set_price_nanos(0);
  before_a_price.set_amount_minor(0);
  *invoice.add_lines() = before_a_price;
  invoice.mutable_lines()->SwapElements(0, 1);
  EXPECT_EQ(adjusted(invoice).total_minor(), 4'500);
}

TEST_F(AdjustmentsTest, CountOfTheTenantAndTheMonthAlone) {
  set_terms(kBegin - std::chrono::days(40), all_terms());
  book(kBegin - std::chrono::microseconds(1), -1, "before");
  set_terms(kBegin, all_terms(), "other");
  book(kBegin, -2, "first");
  book(kBegin, -4, "of another", "other");
  set_terms(kEnd - std::chrono::seconds(1), {});
  book(kEnd - std::chrono::microseconds(1), -8, "last");
  set_terms(kEnd, all_terms());
  book(kEnd, -16, "after");
  const model::Invoice invoice = adjusted(used(100));
  EXPECT_EQ(told(invoice), "credit -2, credit -8, ") << "the terms that were set last before the end have nothing";
}

TEST_F(AdjustmentsTest, AMinimumInAnotherCurrencyIsNone) {
  model::BillingTerms terms;
  terms.set_currency("USD");
  terms.set_minor_digits(2);
  terms.set_minimum_minor(10'000);
  set_terms(kBegin, terms);
  EXPECT_EQ(adjusted(used(100)).total_minor(), 5'000);
}

TEST(Shares, AreRoundedHalfToEven) {
  EXPECT_EQ(billing::share_of(5, 100'000), 0);
  EXPECT_EQ(billing::share_of(15, 100'000), 2);
  EXPECT_EQ(billing::share_of(25, 100'000), 2);
  EXPECT_EQ(billing::share_of(-15, 100'000), -2);
  EXPECT_EQ(billing::share_of(-25, 100'000), -2);
  EXPECT_EQ(billing::share_of(26, 100'000), 3);
  EXPECT_EQ(billing::share_of(9'250, 77'000), 712);
  EXPECT_EQ(billing::share_of(INT64_MAX, 1'000'000), INT64_MAX);
}

}  // namespace
}  // namespace esaas::store
