#include "reconcilers/engines/rest/watermark.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/base/text.h"

namespace esaas::es {

double share_below(std::string_view watermark, double disk_bytes) {
  constexpr double kDefaultShare = 0.85;
  double number = 0;
  const auto [end, error] = std::from_chars(watermark.begin(), watermark.end(), number);
  if (error != std::errc{} || !std::isfinite(number) || number < 0) return kDefaultShare;
  const std::string_view unit = trimmed(std::string_view(end, watermark.end()));
  if (unit.empty() || unit == "%") return std::min(unit.empty() ? number : number / 100, 1.0);
  const std::size_t power = std::string_view("bkmgtp").find(static_cast<char>(unit.front() | 0x20));
  if (power == std::string_view::npos || disk_bytes <= 0) return kDefaultShare;
  return std::max(1 - number * std::pow(1024, static_cast<double>(power)) / disk_bytes, 0.0);
}

}  // namespace esaas::es
