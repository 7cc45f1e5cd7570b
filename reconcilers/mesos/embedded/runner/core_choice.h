#pragma once
// Which cores a task is held to. A quota alone lets it take all cores at once until its share of a period is spent,
// and its neighbours wait meanwhile. Pure.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace esaas::embedded {

/// By number, the thousandths that are promised on each core that tasks may use.
using CoreLoads = std::map<unsigned, std::uint64_t>;

/// Spreads a running task over its cores. `cores` is a list of the kernel, such as "0-2,5".
void add_core_load(CoreLoads& loads, std::string_view cores, std::uint64_t cpus_milli);

/// The fewest cores that have this much free, as a list for the kernel. All of them if the machine is overbooked.
std::string choose_cores(const CoreLoads& loads, std::uint64_t cpus_milli);

}  // namespace esaas::embedded
