#include "core/billing/written.h"

#include <fmt/format.h>

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/proto_json.h"
#include "core/billing/currency.h"
#include "core/billing/money.h"

namespace esaas::billing {
namespace {

namespace json = boost::json;

void complete_currency(json::object& object) {
  json::value* currency = object.if_contains("currency");
  if (currency == nullptr || !currency->is_string()) return;
  json::string& code = currency->get_string();
  std::ranges::transform(code, code.begin(),
                         [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 32) : c; });
  const auto digits = minor_digits_of(code);
  if (digits && !object.contains("minor_digits")) object["minor_digits"] = *digits;
}

/// A number as people write it: 19.99, not 1.999E1.
std::string number_text(const json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  return value.is_double() ? fmt::format("{}", value.get_double()) : json::serialize(value);
}

/// Takes an amount in the currency's own unit out, and puts one in its smallest unit in, which is called NAME_minor.
Result<void> convert_amount(json::object& object, const std::string& name) {
  const json::value* amount = object.if_contains(name);
  if (amount == nullptr) return {};
  const std::string minor_name = name + "_minor";
  const json::value* currency = object.if_contains("currency");
  const auto digits =
      currency == nullptr || !currency->is_string() ? std::nullopt : minor_digits_of(currency->get_string());
  if (!digits || object.contains(minor_name)) {
    return fail(ErrorCode::kInvalidArgument,
                digits ? name + ": conflicts with " + minor_name + "; set only one of them"
                       : "currency: is required for " + name + " as an ISO 4217 code, such as CNY",
                digits ? name : "currency", digits ? "one_amount" : "currency");
  }
  std::string text = number_text(*amount);
  const bool is_negative = text.starts_with('-');
  if (is_negative) text.erase(0, 1);
  ESAAS_TRY(const std::int64_t minor, parse_amount(text, *digits, name));
  object.erase(name);
  object[minor_name] = is_negative ? -minor : minor;
  return {};
}

constexpr std::uint32_t kPercentDigits = 4;  // a percent is 10,000 millionths

/// Takes a number of percent out, and puts millionths in.
Result<void> convert_percent(json::object& object, const std::string& name, const std::string& ppm_name) {
  const json::value* percent = object.if_contains(name);
  if (percent == nullptr) return {};
  std::string text = number_text(*percent);
  if (text.ends_with('%')) text.pop_back();
  while (text.ends_with(' ')) text.pop_back();
  ESAAS_TRY(const std::int64_t ppm, parse_amount(text, kPercentDigits, name));
  if (ppm < 0 || ppm > 1'000'000)
    return fail(ErrorCode::kInvalidArgument, name + ": " + text + " is not between 0 and 100", name, "range");
  object.erase(name);
  object[ppm_name] = ppm;
  return {};
}

}  // namespace

Result<model::PriceList> read_price_list(json::object object) {
  complete_currency(object);
  model::PriceList list;
  ESAAS_CHECK(from_json(object, list));
  return list;
}

Result<model::Budget> read_budget(json::object object) {
  complete_currency(object);
  ESAAS_CHECK(convert_amount(object, "monthly"));
  model::Budget budget;
  ESAAS_CHECK(from_json(object, budget));
  return budget;
}

Result<model::BillingTerms> read_billing_terms(json::object object) {
  complete_currency(object);
  ESAAS_CHECK(convert_amount(object, "minimum"));
  ESAAS_CHECK(convert_percent(object, "discount_percent", "discount_ppm"));
  if (json::value* taxes = object.if_contains("taxes"); taxes != nullptr && taxes->is_array()) {
    for (json::value& tax : taxes->get_array()) {
      if (tax.is_object()) ESAAS_CHECK(convert_percent(tax.get_object(), "percent", "rate_ppm"));
    }
  }
  model::BillingTerms terms;
  ESAAS_CHECK(from_json(object, terms));
  return terms;
}

json::object write_billing_terms(const model::BillingTerms& terms) {
  json::object object = esaas::to_json(terms);
  for (const char* name : {"minor_digits", "minimum_minor", "discount_ppm"}) object.erase(name);
  if (terms.minimum_minor() > 0) object["minimum"] = to_decimal(terms.minimum_minor(), terms.minor_digits());
  if (terms.discount_ppm() > 0) object["discount_percent"] = to_decimal(terms.discount_ppm(), kPercentDigits);
  json::array taxes;
  for (const model::Tax& tax : terms.taxes()) {
    taxes.push_back(json::object{{"name", tax.name()}, {"percent", to_decimal(tax.rate_ppm(), kPercentDigits)}});
  }
  object["taxes"] = std::move(taxes);
  return object;
}

Result<model::Booking> read_booking(json::object object) {
  complete_currency(object);
  ESAAS_CHECK(convert_amount(object, "amount"));
  model::Booking booking;
  ESAAS_CHECK(from_json(object, booking));
  return booking;
}

}  // namespace esaas::billing
