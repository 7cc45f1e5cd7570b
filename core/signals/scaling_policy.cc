#include "core/signals/scaling_policy.h"

#include <re2/re2.h>

#include <algorithm>

#include "core/base/time_zone.h"

namespace esaas::signals {

std::optional<std::chrono::minutes> parse_time_of_day(std::string_view text) {
  static const RE2 kPattern(R"(([01]?\d|2[0-3]):([0-5]\d))");
  if (text == "24:00") return std::chrono::minutes{0};
  int hours = 0;
  int minutes = 0;
  if (!RE2::FullMatch({text.data(), text.size()}, kPattern, &hours, &minutes)) return std::nullopt;
  return std::chrono::hours{hours} + std::chrono::minutes{minutes};
}

std::optional<double> budget_of(const model::Autoscaling& policy) {
  static const RE2 kPattern(R"((\d{1,12}(?:\.\d{1,4})?))");
  double amount = 0;
  if (!RE2::FullMatch(policy.budget(), kPattern, &amount) || amount <= 0) return std::nullopt;
  return amount;
}

bool is_quiet(const model::Autoscaling& policy, Time now) {
  if (policy.quiet_hours().empty()) return false;
  if (!policy.time_zone().empty()) {
    if (const auto zone = TimeZone::find(policy.time_zone())) now += zone->offset_at(now);
  }
  const Duration clock = now - std::chrono::floor<std::chrono::days>(now);
  return std::ranges::any_of(policy.quiet_hours(), [&](const model::QuietHours& hours) {
    const auto from = parse_time_of_day(hours.from());
    const auto until = parse_time_of_day(hours.until());
    if (!from || !until) return false;
    return *from < *until ? *from <= clock && clock < *until : *from <= clock || clock < *until;
  });
}

}  // namespace esaas::signals
