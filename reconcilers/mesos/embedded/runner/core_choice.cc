#include "reconcilers/mesos/embedded/runner/core_choice.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

namespace esaas::embedded {

void add_core_load(CoreLoads& loads, std::string_view cores, std::uint64_t cpus_milli) {
  static const re2::RE2 kRange(R"((\d+)(?:-(\d+))?)");
  std::vector<std::uint64_t*> shared;
  re2::StringPiece rest(cores.data(), cores.size());
  unsigned first = 0;
  for (std::string end; re2::RE2::FindAndConsume(&rest, kRange, &first, &end);) {
    const auto last = end.empty() ? first : static_cast<unsigned>(std::stoul(end));
    for (auto core = loads.lower_bound(first); core != loads.upper_bound(last); ++core) shared.push_back(&core->second);
  }
  for (std::uint64_t* load : shared) *load += cpus_milli / shared.size();
}

std::string choose_cores(const CoreLoads& loads, std::uint64_t cpus_milli) {
  constexpr std::uint64_t kCoreMilli = 1000;
  std::set<std::pair<std::uint64_t, unsigned>> idlest_first;
  for (const auto& [core, load] : loads) idlest_first.emplace(load, core);
  std::set<unsigned> chosen;
  std::uint64_t free = 0;
  for (const auto& [load, core] : idlest_first) {
    if (free >= cpus_milli) break;
    chosen.insert(core);
    free += kCoreMilli - std::min(load, kCoreMilli);
  }
  return fmt::format("{}", fmt::join(chosen, ","));
}

}  // namespace esaas::embedded
