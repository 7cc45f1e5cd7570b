#include "core/base/units.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <span>
#include <string>

#include "core/base/text.h"

namespace esaas {
namespace {

struct Suffix {
  std::string_view text;  // lower-case
  double factor;
};

constexpr double kGib = 1024;
constexpr double kTib = 1024 * 1024;
constexpr std::array kSizes{Suffix{"mib", 1}, Suffix{"gib", kGib}, Suffix{"tib", kTib},
                            Suffix{"mi", 1},  Suffix{"gi", kGib},  Suffix{"ti", kTib},
                            Suffix{"m", 1},   Suffix{"g", kGib},   Suffix{"t", kTib}};
constexpr std::array kMillis{Suffix{"m", 1}};
constexpr std::array kTimes{Suffix{"s", 1}, Suffix{"m", 60}, Suffix{"h", 3'600}, Suffix{"d", 86'400},
                            Suffix{"w", 604'800}};
/// Whole numbers up to it are exact in a double.
constexpr double kMost = 9'007'199'254'740'992;

/// Nothing when the text is no number with one of the suffixes, or none, or no whole number of the unit.
std::optional<std::uint64_t> read(std::string_view given, std::span<const Suffix> suffixes, double without_suffix) {
  const std::string text = lower_case(given);
  double number = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number, std::chars_format::fixed);
  if (text.empty() || text.front() == '-' || parsed.ec != std::errc{}) return std::nullopt;
  std::string_view rest(parsed.ptr, static_cast<std::size_t>(text.data() + text.size() - parsed.ptr));
  while (rest.starts_with(' ')) rest.remove_prefix(1);
  double factor = without_suffix;
  if (!rest.empty()) {
    const auto suffix = std::ranges::find(suffixes, rest, &Suffix::text);
    if (suffix == suffixes.end()) return std::nullopt;
    factor = suffix->factor;
  }
  const double amount = number * factor;
  if (amount > kMost || std::trunc(amount) != amount) return std::nullopt;
  return static_cast<std::uint64_t>(amount);
}

std::unexpected<Error> refuse(std::string_view text, const char* wanted) {
  return fail(ErrorCode::kInvalidArgument, "\"" + std::string(text.substr(0, 40)) + "\" is not " + wanted, "", "unit");
}

bool is_month(std::string_view text) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  return text.size() == 7 && text[4] == '-' && std::ranges::all_of(text.substr(0, 4), is_digit) &&
         std::ranges::all_of(text.substr(5), is_digit);
}

}  // namespace

std::optional<Unit> unit_of(std::string_view field) {
  if (field.ends_with("_mib")) return Unit::kMib;
  if (field.ends_with("_milli")) return Unit::kMilli;
  if (field.ends_with("_s")) return Unit::kSeconds;
  return std::nullopt;
}

Result<std::uint64_t> parse_in(Unit unit, std::string_view text) {
  switch (unit) {
    case Unit::kMib:
      if (const auto amount = read(text, kSizes, 1)) return *amount;
      return refuse(text, "a whole number of MiB, or a size like 512MiB or 2GiB");
    case Unit::kMilli: {
      // Nobody means a part of a thousandth.
      const bool is_cores = text.contains('.');
      if (const auto amount = read(text, kMillis, is_cores ? 1'000 : 1)) return *amount;
      return refuse(text, "a number of thousandths of a core, like 400m or 0.4");
    }
    case Unit::kSeconds: break;
  }
  if (const auto amount = read(text, kTimes, 1)) return *amount;
  return refuse(text, "a whole number of seconds, or a time like 15m, 36h or 7d");
}

Result<Time> parse_moment(std::string_view text, Time now) {
  const std::string word = lower_case(text);
  const Time today = std::chrono::floor<std::chrono::days>(now);
  if (word == "now") return now;
  if (word == "today") return today;
  if (word == "yesterday") return today - std::chrono::days{1};
  if (is_month(text)) return parse_rfc3339(std::string(text) + "-01");
  const bool has_unit = !text.empty() && std::string_view("smhdw").contains(word.back());
  if (has_unit) {
    const auto ago = read(text, kTimes, 1);
    if (ago && *ago <= static_cast<std::uint64_t>(std::chrono::seconds(std::chrono::years{100}).count())) {
      return now - std::chrono::seconds(*ago);
    }
  }
  return parse_rfc3339(text);
}

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array<std::string_view, 5> kUnits{"KiB", "MiB", "GiB", "TiB", "PiB"};
  if (bytes < 1024) return bytes == 1 ? "1 byte" : fmt::format("{} bytes", bytes);
  std::uint64_t unit = 1024;
  std::size_t name = 0;
  while (name + 1 < kUnits.size() && bytes / unit >= 1024) {
    unit *= 1024;
    ++name;
  }
  const std::uint64_t tenths = bytes / unit * 10 + (bytes % unit * 10 + unit / 2) / unit;
  return tenths % 10 == 0 ? fmt::format("{} {}", tenths / 10, kUnits[name])
                          : fmt::format("{}.{} {}", tenths / 10, tenths % 10, kUnits[name]);
}

}  // namespace esaas
