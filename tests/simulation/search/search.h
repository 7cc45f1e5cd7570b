#pragma once
// Runs every single fault of every scenario, or a sample of pairs. README.md has the method.

#include <cstdint>
#include <string>

namespace esaas::simulation::search {

struct SearchOptions {
  std::string pattern = "*";  ///< a shell pattern for the names of scenarios
  /// Of every `every` single faults, the one at `offset` is run. The offset also seeds the choice of pairs.
  std::uint64_t every = 1;
  std::uint64_t offset = 0;
  std::uint64_t pairs = 0;  ///< for each single fault, so many runs add a second one
  unsigned jobs = 1;
};

struct SearchSummary {
  std::uint64_t runs = 0;
  std::uint64_t failed = 0;
  std::string text;
};

SearchSummary run_search(const SearchOptions& options);

}  // namespace esaas::simulation::search
