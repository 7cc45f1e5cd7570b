#include "core/base/time_zone.h"

#include <unicode/basictz.h>
#include <unicode/timezone.h>
#include <unicode/tztrans.h>
#include <unicode/unistr.h>

#include <cstdint>
#include <utility>

namespace esaas {

struct TimeZone::Rules {
  std::unique_ptr<icu::TimeZone> zone;
};

TimeZone::TimeZone(std::string name, std::shared_ptr<const Rules> rules)
    : name_(std::move(name)), rules_(std::move(rules)) {}

Result<TimeZone> TimeZone::find(std::string_view name) {
  const auto refuse = [&] {
    return fail(ErrorCode::kInvalidArgument,
                "unknown time zone " + std::string(name) + ": use a name such as Europe/Berlin or UTC", "time_zone",
                "known_time_zone");
  };
  const auto wanted =
      icu::UnicodeString::fromUTF8(icu::StringPiece(name.data(), static_cast<std::int32_t>(name.size())));
  UErrorCode status = U_ZERO_ERROR;
  icu::UnicodeString canonical;
  icu::TimeZone::getCanonicalID(wanted, canonical, status);
  // ICU would take any offset, too ("GMT+8"), which says nothing of summer time.
  const bool is_an_offset = name.starts_with("GMT") && name.size() > 3;
  if (name.empty() || U_FAILURE(status) != 0 || is_an_offset) return refuse();
  std::unique_ptr<icu::TimeZone> zone(icu::TimeZone::createTimeZone(wanted));
  icu::UnicodeString id;
  std::string found;
  zone->getID(id).toUTF8String(found);
  if (found == "Etc/Unknown") return refuse();
  return TimeZone(std::move(found), std::make_shared<const Rules>(Rules{std::move(zone)}));
}

Duration TimeZone::offset_at(Time time) const {
  const auto ms = std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch());
  std::int32_t raw = 0;
  std::int32_t summer = 0;
  UErrorCode status = U_ZERO_ERROR;
  rules_->zone->getOffset(static_cast<double>(ms.count()), 0, raw, summer, status);
  return std::chrono::milliseconds(raw + summer);
}

std::optional<Time> TimeZone::next_transition(Time after) const {
  const auto* zone = dynamic_cast<const icu::BasicTimeZone*>(rules_->zone.get());
  const auto ms = std::chrono::floor<std::chrono::milliseconds>(after.time_since_epoch());
  icu::TimeZoneTransition next;
  if (zone == nullptr || zone->getNextTransition(static_cast<double>(ms.count()), 0, next) == 0) return std::nullopt;
  return Time{std::chrono::milliseconds{static_cast<std::int64_t>(next.getTime())}};
}

std::string TimeZone::clock_text(Time time) const {
  std::string text = to_rfc3339(time + offset_at(time)).substr(0, 19);
  text[10] = ' ';
  return text;
}

}  // namespace esaas
