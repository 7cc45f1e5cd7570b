#include "api/routes/billing/quote_text.h"

#include "store/billing/quote.h"

namespace esaas::api {

std::string rate_text(std::int64_t amount, std::uint32_t minor_digits) {
  std::string text = billing::to_decimal(amount, minor_digits + kRateDigits);
  std::uint32_t extra = kRateDigits;
  for (; extra > 0 && text.ends_with('0'); --extra) text.pop_back();
  if (text.ends_with('.')) text.pop_back();
  return text;
}

billing::PriceBook price_book_of(const state::Fleet& head) {
  return billing::PriceBook({head.price_lists().begin(), head.price_lists().end()});
}

boost::json::object MonthlyCost::shown() const {
  return {{"currency", currency},
          {"before", billing::to_decimal(before, digits)},
          {"after", billing::to_decimal(after, digits)}};
}

Result<std::optional<MonthlyCost>> monthly_cost(const billing::PriceBook& book, const state::Cluster* before,
                                                const state::Cluster& after, Time now) {
  const model::PriceList* prices = book.in_force(after.tenant(), to_us(now));
  if (prices == nullptr) return std::nullopt;
  MonthlyCost cost{prices->currency(), prices->minor_digits()};
  ESAAS_TRY(cost.before,
            before == nullptr ? 0 : store::Quote(*before, prices).cost(store::kHoursPerMonth, cost.digits));
  ESAAS_TRY(cost.after, store::Quote(after, prices).cost(store::kHoursPerMonth, cost.digits));
  return cost;
}

Result<boost::json::object> present_quote(const Call& call, const state::Cluster& cluster) {
  using enum billing::BillKind;
  const billing::PriceBook book = price_book_of(*call.foundation.front.head());
  const model::PriceList* prices = book.in_force(cluster.tenant(), to_us(call.foundation.now()));
  const store::Quote quote(cluster, prices);
  boost::json::object object{{"cpus_milli", quote.amount(kCpu)},
                             {"mem_mib", quote.amount(kMemory)},
                             {"storage_mib", quote.amount(kStorage)},
                             {"ssd_mib", quote.amount(kSsd)},
                             {"high_availability_permille", quote.availability_permille()}};
  if (prices == nullptr) return object;
  const std::uint32_t digits = prices->minor_digits();
  ESAAS_TRY(const std::int64_t hourly, quote.cost(1, digits + kRateDigits));
  ESAAS_TRY(const std::int64_t monthly, quote.cost(store::kHoursPerMonth, digits));
  object["currency"] = prices->currency();
  object["hourly"] = rate_text(hourly, digits);
  object["monthly"] = billing::to_decimal(monthly, digits);
  auto& by_kind = object["monthly_by_kind"].emplace_object();
  for (const billing::BillKind kind : billing::kBillKinds) {
    ESAAS_TRY(const std::int64_t part, quote.cost(store::kHoursPerMonth, digits, kind));
    by_kind[billing::name_of(kind)] = billing::to_decimal(part, digits);
  }
  return object;
}

}  // namespace esaas::api
