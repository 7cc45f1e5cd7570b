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

/// The schema `quote`, at the prices of the call's moment.
Result<boost::json::object> present_quote(const Call& call, const state::Cluster& cluster);

}  // namespace esaas::api
