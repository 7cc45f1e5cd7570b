#include "core/model/weekly_hours.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/text.h"
#include "core/signals/scaling_policy.h"

namespace esaas::model {
namespace {

using std::chrono::minutes;

constexpr std::array<std::string_view, 7> kDays{"monday", "tuesday",  "wednesday", "thursday",
                                                "friday", "saturday", "sunday"};
constexpr std::size_t kMinutesOfDay = std::size_t{24} * 60;
constexpr std::size_t kMinutesOfWeek = kDays.size() * kMinutesOfDay;
constexpr Duration kWeek = std::chrono::weeks{1};
constexpr int kWindowsMax = 32;
constexpr minutes kWindowMin{30};

/// Three letters of its name or more, in any letter case.
std::optional<std::size_t> day_named(std::string_view text) {
  const std::string name = lower_case(trimmed(text));
  const auto* found = std::ranges::find_if(kDays, [&](std::string_view day) { return day.starts_with(name); });
  if (name.size() < 3 || found == kDays.end()) return std::nullopt;
  return static_cast<std::size_t>(found - kDays.begin());
}

minutes length_of(minutes from, minutes until) {
  return until > from ? until - from : until - from + std::chrono::days{1};
}

std::unexpected<Error> invalid(const std::string& field, const std::string& what, std::string rule) {
  return fail(ErrorCode::kInvalidArgument, field + ": " + what, field, std::move(rule));
}

Result<void> settle_window(WeeklyWindow& window, const std::string& field) {
  const auto from = signals::parse_time_of_day(window.from());
  const auto until = signals::parse_time_of_day(window.until());
  if (!from || !until)
    return invalid(field + (from ? ".until" : ".from"), "must be a time of day such as 22:00", "time_of_day");
  if (length_of(*from, *until) < kWindowMin)
    return invalid(field + ".until", "a window lasts at least 30 minutes", "range");
  std::bitset<kDays.size()> days;
  for (const std::string& name : window.days()) {
    const auto day = day_named(name);
    if (!day) return invalid(field + ".days", "must be names of days such as mon or sat", "day_of_week");
    days.set(*day);
  }
  window.clear_days();
  for (std::size_t day = 0; day < kDays.size(); ++day) {
    if (days.none() || days.test(day)) window.add_days(std::string(kDays.at(day).substr(0, 3)));
  }
  return {};
}

}  // namespace

Result<Windows> settle_windows(Windows windows) {
  if (windows.items_size() > kWindowsMax) return invalid("items", "has more than 32 entries", "length");
  for (int i = 0; i < windows.items_size(); ++i)
    ESAAS_CHECK(settle_window(*windows.mutable_items(i), "items[" + std::to_string(i) + "]"));
  ESAAS_TRY(const TimeZone zone, TimeZone::find(windows.time_zone().empty() ? "UTC" : windows.time_zone()));
  windows.set_time_zone(zone.name());
  return windows;
}

WeeklyHours::WeeklyHours(const Windows& windows) {
  if (auto zone = TimeZone::find(windows.time_zone())) zone_ = std::move(*zone);
  std::bitset<kMinutesOfWeek> open;
  for (const WeeklyWindow& window : windows.items()) {
    const minutes from = signals::parse_time_of_day(window.from()).value_or(minutes{});
    const minutes length = length_of(from, signals::parse_time_of_day(window.until()).value_or(minutes{}));
    for (const std::string& name : window.days()) {
      const std::size_t first = day_named(name).value_or(0) * kMinutesOfDay + static_cast<std::size_t>(from.count());
      for (std::size_t i = 0; i < static_cast<std::size_t>(length.count()); ++i) open.set((first + i) % kMinutesOfWeek);
    }
  }
  begins_open_ = open[kMinutesOfWeek - 1];
  bool is_open = begins_open_;
  for (std::size_t minute = 0; minute < kMinutesOfWeek; ++minute) {
    if (std::exchange(is_open, open[minute]) != open[minute]) edges_.emplace_back(minutes(minute));
  }
}

Duration WeeklyHours::in_week(Time time) const {
  constexpr Duration kEpochInWeek = std::chrono::days{3};  // it was a Thursday
  return (time.time_since_epoch() + (zone_ ? zone_->offset_at(time) : Duration{}) + kEpochInWeek) % kWeek;
}

bool WeeklyHours::contains(Time time) const {
  const auto passed = std::ranges::upper_bound(edges_, in_week(time)) - edges_.begin();
  return begins_open_ != (passed % 2 == 1);
}

std::optional<Time> WeeklyHours::next_change(Time time) const {
  if (edges_.empty()) return std::nullopt;
  const bool is_open = contains(time);
  // A change of the offset may jump over an edge, or back before it.
  while (contains(time) == is_open) {
    const Duration clock = in_week(time);
    const auto edge = std::ranges::upper_bound(edges_, clock);
    const Time next = time + (edge == edges_.end() ? edges_.front() + kWeek : *edge) - clock;
    time = std::min(next, (zone_ ? zone_->next_transition(time) : std::nullopt).value_or(next));
  }
  return time;
}

Duration WeeklyHours::longest() const {
  Duration longest = edges_.empty() ? kWeek : Duration{};
  for (std::size_t i = begins_open_ ? 1 : 0; i < edges_.size(); i += 2)
    longest = std::max(longest, (i + 1 < edges_.size() ? edges_[i + 1] : edges_.front() + kWeek) - edges_[i]);
  return longest;
}

}  // namespace esaas::model
