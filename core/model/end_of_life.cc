#include "core/model/end_of_life.h"

#include <algorithm>
#include <array>

#include "core/model/engine.h"

namespace esaas::model {
namespace {

using namespace std::chrono_literals;

struct Release {
  Engines engines;
  std::chrono::year_month_day ends;
};

constexpr Engines elasticsearch(Version from, Version until) { return {.elasticsearch = {from, until}}; }

// The dates are those of endoflife.date in August 2026. It lists none for these, which ended before their successors.
constexpr std::array kLongPast{elasticsearch({}, {6}), elasticsearch({8}, {8, 16})};
constexpr std::array kReleases{
    Release{elasticsearch({6}, {7}), 2022y / 2 / 10},          Release{elasticsearch({7}, {8}), 2026y / 1 / 15},
    Release{elasticsearch({8, 16}, {8, 17}), 2025y / 4 / 15},  Release{elasticsearch({8, 17}, {8, 18}), 2025y / 8 / 12},
    Release{elasticsearch({8, 18}, {8, 19}), 2025y / 10 / 21}, Release{elasticsearch({8, 19}, {9}), 2027y / 7 / 15},
    Release{elasticsearch({9}, {9, 1}), 2025y / 10 / 23},      Release{elasticsearch({9, 1}, {9, 2}), 2026y / 2 / 3},
    Release{elasticsearch({9, 2}, {9, 3}), 2026y / 5 / 5},     Release{elasticsearch({9, 3}, {9, 4}), 2026y / 8 / 4},
    Release{{.opensearch = before({2})}, 2025y / 5 / 6},
};

}  // namespace

EndOfLife end_of_life(std::string_view engine, Time now) {
  const auto* found = std::ranges::find_if(kReleases, [&](const Release& one) { return one.engines.contains(engine); });
  if (found == kReleases.end())
    return {.is_reached = std::ranges::any_of(kLongPast, [&](const Engines& one) { return one.contains(engine); })};
  const Time at = std::chrono::sys_days{found->ends};
  return {at, at <= now};
}

}  // namespace esaas::model
