#include "reconcilers/clusters/policies/index_series.h"

#include <re2/re2.h>

#include <chrono>

namespace esaas::reconcile {
namespace {

std::optional<SeriesName> dated(std::string_view name) {
  static const re2::RE2 kDay(R"((.+?)[-_.](20\d\d)[-_.](\d\d)[-_.](\d\d)(?:\.\d\d)?)");
  static const re2::RE2 kCompactDay(R"((.+?)[-_.](20\d\d)(\d\d)(\d\d))");
  static const re2::RE2 kMonth(R"((.+?)[-_.](20\d\d)[-_.](\d\d))");
  re2::StringPiece stem;
  int year = 0;
  unsigned month = 0;
  unsigned day = 0;
  const auto day_by = [&](const re2::RE2& form) {
    return re2::RE2::FullMatch({name.data(), name.size()}, form, &stem, &year, &month, &day);
  };
  const bool has_day = day_by(kDay) || day_by(kCompactDay);
  if (!has_day && !re2::RE2::FullMatch({name.data(), name.size()}, kMonth, &stem, &year, &month)) return std::nullopt;
  const auto date = std::chrono::year{year} / std::chrono::month{month} / std::chrono::day{has_day ? day : 1};
  if (!date.ok()) return std::nullopt;
  const std::chrono::sys_days end = has_day ? std::chrono::sys_days(date) + std::chrono::days{1}
                                            : std::chrono::sys_days(date + std::chrono::months{1});
  return SeriesName{.stem = {stem.data(), stem.size()}, .period_end = end, .period_begin = std::chrono::sys_days(date)};
}

}  // namespace

SeriesName series_name_of(std::string_view index) {
  if (const auto whole = dated(index)) return *whole;
  static const re2::RE2 kNumbered(R"((.+)-(\d{1,6}))");
  re2::StringPiece before;
  std::uint32_t number = 0;
  if (!re2::RE2::FullMatch({index.data(), index.size()}, kNumbered, &before, &number)) return {.stem = index};
  const std::string_view stem(before.data(), before.size());
  SeriesName name = dated(stem).value_or(SeriesName{.stem = stem});
  name.number = number;
  return name;
}

}  // namespace esaas::reconcile
