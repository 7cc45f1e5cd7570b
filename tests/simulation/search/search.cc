#include "tests/simulation/search/search.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <atomic>
#include <mutex>
#include <thread>

#include "tests/simulation/search/trial.h"

namespace esaas::simulation::search {
namespace {

class Search {
 public:
  explicit Search(const SearchOptions& options) : options_(options) {}

  void work() {
    for (std::size_t index = next_++; index < scenarios_.size(); index = next_++) {
      if (::fnmatch(options_.pattern.c_str(), name_of({scenarios_[index]}).c_str(), 0) == 0) explore(index);
    }
  }

  SearchSummary summary() {
    using enum Ending;
    return {
        runs_, endings_[kFailed],
        fmt::format("{} runs, {} failed: {} reached the goal, {} after a person's exit, {} lost their quorum with a "
                    "machine, {} had a tie of 2.x, and in {} faults alone defeat the engine\n",
                    runs_, endings_[kFailed], endings_[kGoal], endings_[kGoalAfterExit], endings_[kQuorumLost],
                    endings_[kTie], endings_[kEnginesLoss])};
  }

 private:
  /// Returns the faults that could be added: none to a run that has failed.
  std::vector<Fault> run(const Case& one) {
    Outcome outcome;
    try {
      outcome = run_case(one);
    } catch (const std::exception& thrown) {
      outcome.violation = thrown.what();
    }
    const std::lock_guard lock(mutex_);
    ++runs_;
    ++endings_[outcome.ending];
    if (outcome.ending < Ending::kEnginesLoss) return std::move(outcome.possible);
    fmt::print("{}: --case {}  {}\n", outcome.ending == Ending::kFailed ? "failed" : "engine", name_of(one),
               outcome.violation);
    std::fflush(stdout);
    return {};
  }

  void explore(std::size_t index) {
    const Scenario& scenario = scenarios_[index];
    test::Prng lots(index);
    test::Prng prng(options_.offset * scenarios_.size() + index + 1);
    for (const Fault& first : run({scenario})) {
      // By lot, because a stride could always meet the same kind of fault.
      if (lots.below(options_.every) != options_.offset % options_.every) continue;
      std::vector<Fault> later = run({scenario, {first}});
      std::erase_if(later, [&](const Fault& one) { return one.step <= first.step; });
      for (std::uint64_t pair = 0; pair < options_.pairs && !later.empty(); ++pair) {
        // Early ones are likelier: they strike before the first is healed.
        run({scenario, {first, later[prng.below(prng.between(1, later.size()))]}});
      }
    }
  }

  const SearchOptions& options_;
  const std::vector<Scenario> scenarios_ = all_scenarios();
  std::atomic<std::size_t> next_ = 0;
  std::mutex mutex_;
  std::uint64_t runs_ = 0;
  std::map<Ending, std::uint64_t> endings_;
};

}  // namespace

SearchSummary run_search(const SearchOptions& options) {
  Search search(options);
  std::vector<std::jthread> threads;
  for (unsigned job = 0; job < options.jobs; ++job) threads.emplace_back([&] { search.work(); });
  threads.clear();
  return search.summary();
}

}  // namespace esaas::simulation::search
