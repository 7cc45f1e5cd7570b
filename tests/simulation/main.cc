// esaas_simulation: runs seeds, prints what went wrong and how to see it again.

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <chrono>
#include <cstdlib>

#include "tests/simulation/seed_runner.h"
#include "tests/store/log_fixture.h"

namespace {

int keep_log(const esaas::simulation::SeedRange& range, const std::string& folder) {
  auto options = range.options;
  options.seed = range.first;
  esaas::simulation::Simulation simulation(options);
  simulation.run();
  const auto fixture = esaas::store::testing::capture(simulation.log());
  const auto saved = fixture ? esaas::store::testing::save(*fixture, folder) : std::unexpected(fixture.error());
  if (saved) return EXIT_SUCCESS;
  fmt::print(stderr, "{}\n", saved.error().detail);
  return EXIT_FAILURE;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app{"Runs the whole controller in virtual time, one installation per seed"};
  esaas::simulation::SeedRange range;
  std::uint64_t first = 1;
  std::uint64_t count = 100;
  std::uint64_t seed = 0;
  std::int64_t minutes = 6;
  unsigned jobs = 1;
  bool verbose = false;
  app.add_option("--from", first, "the first seed")->capture_default_str();
  app.add_option("--seeds", count, "how many seeds")->capture_default_str();
  auto* one = app.add_option("--seed", seed, "only this one");
  auto* length = app.add_option("--minutes", minutes, "of virtual time with faults")
                     ->check(CLI::Range(1, 100'000))
                     ->capture_default_str();
  app.add_option("--jobs", jobs, "threads")->check(CLI::Range(1U, 64U))->capture_default_str();
  std::string save_log;
  app.add_option("--save-log", save_log, "keeps the log of --seed in this folder (tests/store/log_fixture.h)")
      ->needs(one);
  app.add_flag("--lead-out", range.options.leads_out, "helps clusters that stand still; none may be at a dead end");
  app.add_flag("--evacuate", range.options.evacuates, "operators have agents left by what runs there");
  app.add_flag("--neighbours", range.options.has_neighbours,
               "another installation on the master, refused roles, agents taken down and forgotten");
  app.add_flag("--slow", range.options.is_slow, "each answer of Elasticsearch takes 20 s");
  app.add_flag("--drains", range.options.has_drains,
               "Mesos drains agents, indices lack replicas, and Elasticsearch answers late or with an old state");
  app.add_flag("--copies", range.options.has_copies, "copies and standbys under writes; 10 minutes unless told");
  app.add_flag("--security", range.options.has_security,
               "security is turned on, users change, certificates are renewed or expire, authorities replaced; 10 "
               "minutes unless told");
  app.add_flag("--companions", range.options.has_companions, "exporters and indexers, some of them broken");
  app.add_flag("--second-chance", range.options.has_second_chance,
               "retention, undelete, protection, and kept volumes that are restored or purged");
  app.add_flag("--isolation", range.options.has_isolation,
               "confinement and the firewall are turned on, and the names of tenants are used again");
  app.add_flag("--lifecycle", range.options.has_lifecycle, "rules roll indices over, and snapshot and delete them");
  app.add_flag("--campaigns", range.options.has_campaigns, "waves of restarts and reboots, windows and freezes");
  app.add_flag("--kubernetes", range.options.has_kubernetes, "a Kubernetes beside Mesos, its operators, and moves");
  app.add_flag("--groups", range.options.has_groups, "definitions add, remove and rename groups, and move their nodes");
  app.add_flag("--replicated", range.options.is_replicated,
               "two controllers share a log in a model of Kafka; 3 minutes unless told");
  app.add_flag("--verbose", verbose, "prints every event, fault and request");
  CLI11_PARSE(app, argc, argv);
  range.first = one->count() > 0 ? seed : first;
  range.count = one->count() > 0 ? 1 : count;
  range.jobs = jobs;
  if (range.options.is_replicated) range.options = esaas::simulation::replicated(range.options);
  range.options = esaas::simulation::with_time_for_features(range.options);
  if (length->count() > 0) range.options.active = std::chrono::minutes{minutes};
  range.options.verbose = verbose;
  if (!save_log.empty()) return keep_log(range, save_log);
  const auto summary = esaas::simulation::run_seeds(range);
  std::fputs(summary.text.c_str(), stdout);
  return summary.failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
