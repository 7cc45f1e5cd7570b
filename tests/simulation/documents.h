#pragma once
// A set of a shard's documents, by the numbers that they got when they were acknowledged.

#include <algorithm>
#include <cstdint>
#include <vector>

namespace esaas::simulation {

class Documents {
 public:
  /// Precondition: it is larger than all that the set has.
  void append(std::uint64_t number) {
    if (runs_.empty() || runs_.back().end != number) runs_.push_back({number, number});
    ++runs_.back().end;
  }

  [[nodiscard]] bool empty() const { return runs_.empty(); }

  [[nodiscard]] std::uint64_t size() const {
    std::uint64_t count = 0;
    for (const Run& run : runs_) count += run.end - run.begin;
    return count;
  }

  [[nodiscard]] Documents without(const Documents& other) const {
    Documents rest;
    for (Run run : runs_) {
      for (const Run& cut : other.runs_) {
        if (cut.begin >= run.end) break;
        if (cut.begin > run.begin) rest.runs_.push_back({run.begin, cut.begin});
        run.begin = std::max(run.begin, cut.end);
      }
      if (run.begin < run.end) rest.runs_.push_back(run);
    }
    return rest;
  }

 private:
  struct Run {
    std::uint64_t begin;
    std::uint64_t end;
  };
  std::vector<Run> runs_;  // ascending
};

}  // namespace esaas::simulation
