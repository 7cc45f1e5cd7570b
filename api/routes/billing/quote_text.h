#pragma once
// Rates as the API shows them.

#include <boost/json/object.hpp>

#include <cstdint>
#include <string>

#include "api/routes/call.h"
#include "core/billing/price_book.h"

namespace esaas::api {

/// Digits of an hour's price behind those of the currency: what a small cluster costs is less than a cent.
inline constexpr std::uint32_t kRateDigits = 4;

/// Without trailing zeros beyond the currency's digits.
std::string rate_text(std::int64_t amount, std::uint32_t minor_digits);

billing::PriceBook price_book_of(const state::Fleet& head);

/// In the currency's minor unit.
struct MonthlyCost {
  std::string currency;
  std::uint32_t digits = 0;
  std::int64_t before = 0;
  std::int64_t after = 0;

  [[nodiscard]] boost::json::object shown() const;
};
/// Nothing without a price list. `before` is null for a create.
Result<std::optional<MonthlyCost>> monthly_cost(const billing::PriceBook& book, const state::Cluster* before,
                                                const state::Cluster& after, Time now);

/// The schema `quote`, at the prices of the call's moment.
Result<boost::json::object> present_quote(const Call& call, const state::Cluster& cluster);

}  // namespace esaas::api
