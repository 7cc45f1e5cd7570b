#pragma once
// Amounts as settings give them and as findings show them. An unknown amount is NaN, which reaches no threshold.

#include <algorithm>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/json_reading.h"
#include "core/base/time.h"

namespace esaas::advice {

inline constexpr double kUnknown = std::numeric_limits<double>::quiet_NaN();
inline constexpr double kMib = 1024 * 1024;
inline constexpr double kGib = 1024 * kMib;
inline constexpr double kMinuteMs = 60'000;
inline constexpr double kDayMs = 24 * 60 * kMinuteMs;

/// Within what converts to an integer safely.
inline double bounded(double number) { return number > 0 ? std::min(number, 1e18) : 0; }
inline std::uint32_t to_count(double number) { return static_cast<std::uint32_t>(std::min(bounded(number), 4e9)); }
inline double ratio(double part, double total) { return total > 0 ? part / total : kUnknown; }
inline double when(bool applies, double amount) { return applies ? amount : kUnknown; }
inline double milliseconds_of(Duration span) {
  return static_cast<double>(std::chrono::floor<std::chrono::milliseconds>(span).count());
}

/// The number that the text begins with, bounded.
double number_in(std::string_view text, double otherwise = 0);
/// Of "500ms" or "30s"; unknown for "-1" and for no text.
double milliseconds_in(std::string_view text);
/// Of "20gb"; unknown for a percentage or a ratio.
double bytes_in(std::string_view text);
/// Of "a, b".
std::vector<std::string_view> split_list(std::string_view text);

std::string as_count(double amount);
std::string as_percent(double amount);
std::string as_bytes(double amount);
std::string as_time(double milliseconds);
std::string as_factor(double amount);

/// A number of an engine's answer, also one in quotes. Engines say -1 for "unknown", which becomes 0.
double amount_at(JsonSource from, JsonPath path = {});

}  // namespace esaas::advice
