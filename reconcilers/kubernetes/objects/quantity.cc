#include "reconcilers/kubernetes/objects/quantity.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <utility>

namespace esaas::kubernetes {
namespace {

constexpr std::array<std::pair<std::string_view, double>, 16> kSuffixes{{{"", 1},
                                                                         {"n", 1e-9},
                                                                         {"u", 1e-6},
                                                                         {"m", 1e-3},
                                                                         {"k", 1e3},
                                                                         {"M", 1e6},
                                                                         {"G", 1e9},
                                                                         {"T", 1e12},
                                                                         {"P", 1e15},
                                                                         {"E", 1e18},
                                                                         {"Ki", 0x1p10},
                                                                         {"Mi", 0x1p20},
                                                                         {"Gi", 0x1p30},
                                                                         {"Ti", 0x1p40},
                                                                         {"Pi", 0x1p50},
                                                                         {"Ei", 0x1p60}}};

/// Sums over a whole fleet still fit.
constexpr double kAmountMax = 0x1p40;

}  // namespace

std::optional<double> parse_quantity(std::string_view text) {
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || !std::isfinite(number)) return std::nullopt;
  const std::string_view suffix(end, text.data() + text.size());
  const auto found = std::ranges::find(kSuffixes, suffix, [](const auto& one) { return one.first; });
  return found == kSuffixes.end() ? std::nullopt : std::optional(number * found->second);
}

std::int64_t milli_of(std::string_view text) {
  return std::llround(std::clamp(parse_quantity(text).value_or(0) * 1000, 0.0, kAmountMax));
}

std::int64_t mib_of(std::string_view text) {
  return static_cast<std::int64_t>(std::clamp(parse_quantity(text).value_or(0) / 0x1p20, 0.0, kAmountMax));
}

}  // namespace esaas::kubernetes
