// esaas_search: injects faults at each step of each node operation.

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdlib>

#include "tests/simulation/search/search.h"
#include "tests/simulation/search/trial.h"

int main(int argc, char** argv) {
  namespace search = esaas::simulation::search;
  CLI::App app{"Injects faults at each step of each node operation, in virtual time"};
  search::SearchOptions options;
  std::string name;
  app.add_option("--only", options.pattern, "scenarios, such as 'restart/*/2.3.3/mesos'");
  app.add_option("--every", options.every, "runs one in so many single faults")->check(CLI::PositiveNumber);
  app.add_option("--offset", options.offset, "which of them, and which pairs");
  app.add_option("--pairs", options.pairs, "runs with a second fault, for each single one");
  app.add_option("--jobs", options.jobs, "threads")->check(CLI::Range(1U, 64U));
  app.add_option("--case", name, "repeats one run, and prints every event")->check([](const std::string& given) {
    return search::parse_case(given) ? "" : "there is no such case";
  });
  std::string log_folder;
  app.add_option("--save-log", log_folder, "keeps the log in this folder, as a fixture")->needs("--case");
  CLI11_PARSE(app, argc, argv);
  if (const auto one = search::parse_case(name))
    return search::run_case(*one, true, log_folder).ending == search::Ending::kFailed ? EXIT_FAILURE : EXIT_SUCCESS;
  const search::SearchSummary summary = search::run_search(options);
  fmt::print("{}", summary.text);
  return summary.runs > 0 && summary.failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
