#include "api/cli/monitoring/signal_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

namespace esaas::api::cli {
namespace {

std::string scaled(double value, double base, const std::array<const char*, 5>& prefixes) {
  std::size_t power = 0;
  for (; value >= base && power + 1 < prefixes.size(); ++power) value /= base;
  return fmt::format("{:.{}f}{}", value, value < 10 && value != std::floor(value) ? 1 : 0, prefixes[power]);
}

}  // namespace

std::string signal_text(double value, std::string_view unit) {
  if (unit == "ratio") return fmt::format("{:.0f}%", value * 100);
  if (unit == "seconds") return value < 1 ? fmt::format("{:.1f}ms", value * 1000) : fmt::format("{:.1f}s", value);
  const std::string amount = unit.starts_with("bytes") ? scaled(value, 1024, {"B", "KiB", "MiB", "GiB", "TiB"})
                                                       : scaled(value, 1000, {"", "k", "M", "G", "T"});
  return amount + (unit.ends_with("per_second") ? "/s" : "");
}

std::string sparkline(const boost::json::array& values, std::size_t width) {
  constexpr std::array kBars{"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  std::vector<double> bars(std::min(width, values.size()), -1);
  double highest = 1e-12;
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (!values[i].is_number()) continue;
    double& bar = bars[i * bars.size() / values.size()];
    bar = std::max(bar, values[i].to_number<double>());
    highest = std::max(highest, bar);
  }
  std::string line;
  for (const double bar : bars) line += bar < 0 ? " " : kBars[static_cast<std::size_t>(std::lround(bar / highest * 7))];
  return line;
}

}  // namespace esaas::api::cli
