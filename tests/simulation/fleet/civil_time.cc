#include "tests/simulation/fleet/civil_time.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;

Time utc(unsigned month, unsigned day, std::chrono::minutes time) {
  return Time{std::chrono::sys_days{2027y / std::chrono::month{month} / std::chrono::day{day}}} + time;
}

std::string clock_text(std::chrono::minutes time) {
  return fmt::format("{:02}:{:02}", time / 1h % 24, time.count() % 60);
}

}  // namespace

const std::vector<Zone>& zones() {
  static const std::vector<Zone> kZones{
      {"Europe/Berlin", 1h, 2h, utc(3, 28, 1h), utc(10, 31, 1h)},
      {"America/New_York", -5h, -4h, utc(3, 14, 7h), utc(11, 7, 6h)},
      {"Australia/Lord_Howe", 11h, 10h + 30min, utc(4, 3, 15h), utc(10, 2, 15h + 30min)}};
  return kZones;
}

bool Hours::contains(Time time) const {
  const Time local = time + (time >= zone->first_change && time < zone->second_change ? zone->between : zone->usual);
  return std::ranges::any_of(windows, [&](const Window& window) {
    const auto opened_on = std::chrono::floor<std::chrono::days>(local - window.from);
    const unsigned day = std::chrono::weekday{opened_on}.iso_encoding() - 1;
    return (window.days & (1U << day)) != 0 && local < opened_on + window.from + window.length;
  });
}

model::Windows Hours::as_request() const {
  static constexpr std::array kDays{"mon", "tue", "wed", "thu", "fri", "sat", "sun"};
  model::Windows request;
  request.set_time_zone(zone->name);
  for (const Window& window : windows) {
    model::WeeklyWindow& item = *request.add_items();
    item.set_from(clock_text(window.from));
    item.set_until(clock_text(window.from + window.length));
    for (unsigned day = 0; day < kDays.size(); ++day) {
      if ((window.days & (1U << day)) != 0) item.add_days(kDays.at(day));
    }
  }
  return request;
}

}  // namespace esaas::simulation
