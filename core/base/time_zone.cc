#include "core/base/time_zone.h"

#include <absl/time/time.h>
#include <re2/re2.h>
#include <unicode/basictz.h>
#include <unicode/timezone.h>
#include <unicode/tztrans.h>
#include <unicode/unistr.h>

#include <cstdint>
#include <utility>

namespace esaas {
namespace {

std::optional<absl::TimeZone> system_zone(const std::string& name) {
  // Abseil would also open a path, or "localtime".
  static const RE2 kName(R"([A-Z][\w+-]{0,19}(/[A-Z][\w+-]{0,19}){0,2})");
  absl::TimeZone zone;
  if (!RE2::FullMatch(name, kName) || name == "Factory" || !absl::LoadTimeZone(name, &zone)) return std::nullopt;
  return zone;
}

std::string utf8(const icu::UnicodeString& text) {
  std::string bytes;
  return text.toUTF8String(bytes);
}

}  // namespace

/// At least one is set. The system's rules take precedence.
struct TimeZone::Rules {
  std::optional<absl::TimeZone> system;
  std::shared_ptr<const icu::TimeZone> built_in;
};

TimeZone::TimeZone(std::string name, std::shared_ptr<const Rules> rules)
    : name_(std::move(name)), rules_(std::move(rules)) {}

Result<TimeZone> TimeZone::find(std::string_view name) {
  std::string found(name);
  Rules rules{system_zone(found), nullptr};
  const auto wanted = icu::UnicodeString::fromUTF8(found);
  UErrorCode status = U_ZERO_ERROR;
  icu::UnicodeString id;
  icu::TimeZone::getCanonicalID(wanted, id, status);
  if (U_SUCCESS(status) != 0) {
    // Stored settings may have one of ICU's own aliases, such as CTT.
    if (!rules.system) rules.system = system_zone(utf8(id));
    rules.built_in.reset(icu::TimeZone::createTimeZone(wanted));
    found = utf8(rules.built_in->getID(id));
  }
  // ICU would take any offset, too ("GMT+8"), which says nothing of summer time.
  const bool is_an_offset = name.starts_with("GMT") && name.size() > 3;
  if (name.empty() || is_an_offset || found == "Etc/Unknown" || (!rules.system && rules.built_in == nullptr)) {
    return fail(ErrorCode::kInvalidArgument,
                "unknown time zone " + std::string(name) + ": use a name such as Europe/Berlin or UTC", "time_zone",
                "known_time_zone");
  }
  return TimeZone(std::move(found), std::make_shared<const Rules>(std::move(rules)));
}

TimeZone TimeZone::with_built_in_rules() const {
  if (rules_->built_in == nullptr) return *this;
  return {name_, std::make_shared<const Rules>(Rules{std::nullopt, rules_->built_in})};
}

Duration TimeZone::offset_at(Time time) const {
  if (rules_->system) return std::chrono::seconds{rules_->system->At(absl::FromUnixMicros(to_us(time))).offset};
  const auto ms = std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch());
  std::int32_t raw = 0;
  std::int32_t summer = 0;
  UErrorCode status = U_ZERO_ERROR;
  rules_->built_in->getOffset(static_cast<double>(ms.count()), 0, raw, summer, status);
  return std::chrono::milliseconds(raw + summer);
}

std::optional<Time> TimeZone::next_transition(Time after) const {
  if (rules_->system) {
    absl::TimeZone::CivilTransition next;
    if (!rules_->system->NextTransition(absl::FromUnixMicros(to_us(after)), &next)) return std::nullopt;
    return from_us(absl::ToUnixMicros(absl::FromCivil(next.from, absl::UTCTimeZone()))) - offset_at(after);
  }
  const auto* zone = dynamic_cast<const icu::BasicTimeZone*>(rules_->built_in.get());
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
