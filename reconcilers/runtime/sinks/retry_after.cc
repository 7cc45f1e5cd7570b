#include "reconcilers/runtime/sinks/retry_after.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "reconcilers/runtime/http/date.h"

namespace esaas::sinks {
namespace {

using std::chrono::hours;
using std::chrono::seconds;

constexpr Duration kLongest = hours{10 * 365 * 24};

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Nothing when it is anything but digits. What is more than the longest time of all is as good as that.
std::optional<std::uint64_t> number_of(std::string_view text) {
  if (text.empty() || !std::ranges::all_of(text, is_digit)) return std::nullopt;
  std::uint64_t number = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
  return parsed.ec == std::errc{} ? number : static_cast<std::uint64_t>(kLongest.count());
}

}  // namespace

Duration retry_after(std::string_view value, std::string_view date) {
  if (const auto wait = number_of(value)) {
    constexpr auto kLongestSeconds = static_cast<std::uint64_t>(kLongest / seconds{1});
    return seconds{std::min(*wait, kLongestSeconds)};
  }
  const auto now = http_client::date_of(date);
  if (!now) return Duration::zero();
  const std::chrono::year_month_day today{std::chrono::floor<std::chrono::days>(*now)};
  const auto then = http_client::date_of(value, static_cast<int>(today.year()));
  return then ? std::clamp<Duration>(*then - *now, Duration::zero(), kLongest) : Duration::zero();
}

}  // namespace esaas::sinks
