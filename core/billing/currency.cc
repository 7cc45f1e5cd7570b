#include "core/billing/currency.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>

namespace esaas::billing {
namespace {

struct Division {
  std::uint32_t digits;
  std::string_view currencies;  ///< each of three letters and a space
};

/// Those that are in use.
constexpr std::array kDivisions{
    Division{0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF "},
    Division{3, "BHD IQD JOD KWD LYD OMR TND "}, Division{4, "CLF UYW "},
    Division{2,
             "AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE "
             "CHF CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD "
             "HNL HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP "
             "MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD "
             "SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS "
             "VED VES WST XCD XCG YER ZAR ZMW ZWG "}};

}  // namespace

std::optional<std::uint32_t> minor_digits_of(std::string_view currency) {
  const bool is_code =
      currency.size() == 3 && std::ranges::all_of(currency, [](char c) { return c >= 'A' && c <= 'Z'; });
  if (!is_code) return std::nullopt;
  for (const Division& division : kDivisions) {
    if (division.currencies.find(std::string(currency) + " ") != std::string_view::npos) return division.digits;
  }
  return std::nullopt;
}

Result<std::int64_t> parse_amount(std::string_view text, std::uint32_t minor_digits, std::string_view field) {
  const auto refuse = [&](const std::string& why) {
    return fail(ErrorCode::kInvalidArgument, std::string(field) + ": " + why, std::string(field), "amount");
  };
  const auto point = text.find('.');
  const std::string_view fraction = point == std::string_view::npos ? std::string_view() : text.substr(point + 1);
  std::string digits = std::string(text.substr(0, point)) + std::string(fraction);
  const bool is_number = point != 0 && !digits.empty() && (point == std::string_view::npos || !fraction.empty()) &&
                         std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; });
  if (!is_number) return refuse("must be an amount such as 1999 or 19.99");
  if (fraction.size() > minor_digits) {
    return refuse("has more decimal places than the currency's " + std::to_string(minor_digits));
  }
  digits.append(minor_digits - fraction.size(), '0');
  std::int64_t amount = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), amount);
  if (read.ec != std::errc()) return refuse("is too large to bill");
  return amount;
}

}  // namespace esaas::billing
