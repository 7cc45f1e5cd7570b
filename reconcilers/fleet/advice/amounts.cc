#include "reconcilers/fleet/advice/amounts.h"

#include <fmt/core.h>

#include <charconv>

#include "core/base/text.h"

namespace esaas::advice {
namespace {

double in_units(std::string_view text, std::initializer_list<std::pair<std::string_view, double>> units) {
  std::string unit(text.substr(std::min(text.find_first_not_of("0123456789. "), text.size())));
  for (char& letter : unit) letter = static_cast<char>(letter | 0x20);
  for (const auto& [name, factor] : units) {
    if (unit == name) return number_in(text, kUnknown) * factor;
  }
  return kUnknown;
}

}  // namespace

double number_in(std::string_view text, double otherwise) {
  double number = 0;
  if (text.empty() || std::from_chars(text.data(), text.data() + text.size(), number).ec != std::errc{})
    return otherwise;
  return bounded(number);
}

double milliseconds_in(std::string_view text) {
  return in_units(text, {{"", 1}, {"ms", 1}, {"s", 1000}, {"m", kMinuteMs}, {"h", 60 * kMinuteMs}, {"d", kDayMs}});
}

double bytes_in(std::string_view text) {
  if (text.ends_with('b') || text.ends_with('B')) {
    text.remove_suffix(1);
    if (const double plain = in_units(text, {{"", 1}}); plain >= 0) return plain;
  }
  return in_units(text, {{"k", 1024}, {"m", kMib}, {"g", kGib}, {"t", 1024 * kGib}});
}

std::vector<std::string_view> split_list(std::string_view text) {
  std::vector<std::string_view> items;
  for (const std::string_view item : split(text, ',')) {
    if (!trimmed(item).empty()) items.push_back(trimmed(item));
  }
  return items;
}

std::string as_count(double amount) { return fmt::format("{:.0f}", amount); }
std::string as_percent(double amount) { return fmt::format("{:.0f}%", 100 * amount); }
std::string as_factor(double amount) { return fmt::format("{:.1f}", amount); }

std::string as_bytes(double amount) {
  return amount < kGib ? fmt::format("{:.0f} MiB", amount / kMib) : fmt::format("{:.1f} GiB", amount / kGib);
}

std::string as_time(double milliseconds) {
  if (milliseconds >= 2 * kDayMs) return fmt::format("{:.0f} days", milliseconds / kDayMs);
  return to_text(std::chrono::milliseconds{to_count(milliseconds)});
}

double amount_at(JsonSource from, JsonPath path) {
  const boost::json::value& found = json_at(from, path);
  return found.is_number() ? bounded(found.to_number<double>()) : number_in(std::string(string_at(found)));
}

}  // namespace esaas::advice
