#pragma once
// What the name of an index says about its place in a series. Pure.

#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/time.h"

namespace esaas::reconcile {

struct SeriesName {
  std::string_view stem;                ///< without date and number
  std::optional<Time> period_end = {};  ///< of its day or month, in UTC
  std::optional<std::uint32_t> number = {};
  Time period_begin = {};
};

/// Understands STEM-DATE, STEM-NUMBER and STEM-DATE-NUMBER. A date is 2026.01.15, 2026-01-15, 2026_01_15, 20260115 or
/// a month in the first three forms; an hour after a dotted date is passed over.
SeriesName series_name_of(std::string_view index);

}  // namespace esaas::reconcile
