// Simulated installations. FewSeeds has some of each kind, for builds with sanitizers; Seeds has a thousand, and some
// that nobody has seen before. A failure prints the seed and the command.

#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <thread>

#include "tests/simulation/seed_runner.h"

namespace esaas::simulation {
namespace {

unsigned threads() { return std::max(1U, std::thread::hardware_concurrency()); }

void expect_invariants_hold(std::uint64_t count, const SimulationOptions& options) {
  const SeedSummary summary = run_seeds({.first = 1, .count = count, .jobs = 1, .options = options});
  EXPECT_EQ(summary.failed, 0U) << summary.text;
  EXPECT_TRUE(summary.event_counts.contains("cluster_bootstrapped")) << summary.text;
}

TEST(FewSeeds, Plain) { expect_invariants_hold(16, {}); }
TEST(FewSeeds, LeadOut) { expect_invariants_hold(3, {.leads_out = true}); }
TEST(FewSeeds, Evacuate) { expect_invariants_hold(5, {.evacuates = true}); }
TEST(FewSeeds, Neighbours) { expect_invariants_hold(2, {.has_neighbours = true}); }
TEST(FewSeeds, Slow) { expect_invariants_hold(3, {.is_slow = true}); }
TEST(FewSeeds, Replicated) { expect_invariants_hold(6, replicated()); }

/// The seeds hold, and each of these has happened in them: a kind of event, or what a feature counts.
void expect_feature_holds(std::uint64_t first, std::uint64_t count, const SimulationOptions& options,
                          std::initializer_list<const char*> happenings) {
  SeedSummary summary =
      run_seeds({.first = first, .count = count, .jobs = 1, .options = with_time_for_features(options)});
  EXPECT_EQ(summary.failed, 0U) << summary.text;
  for (const char* kind : happenings) EXPECT_GT(summary.faults[kind] + summary.event_counts[kind], 0U) << kind;
}

TEST(FewSeeds, Drains) { expect_feature_holds(11, 2, {.has_drains = true}, {"agent_drained", "old_state"}); }
TEST(FewSeeds, Groups) { expect_feature_holds(1, 3, {.has_groups = true}, {"group_renamed", "placement_changed"}); }
TEST(FewSeeds, Copies) { expect_feature_holds(1, 2, {.has_copies = true}, {"switch_planned"}); }
TEST(FewSeeds, Security) { expect_feature_holds(1, 1, {.has_security = true}, {"cluster_user_changed"}); }
TEST(FewSeeds, Companions) { expect_invariants_hold(2, {.has_companions = true}); }
TEST(FewSeeds, Isolation) {
  expect_feature_holds(1, 4, {.has_isolation = true},
                       {"firewall_on", "confined_launch", "restarted_into_confinement", "name_reused"});
}
TEST(FewSeeds, Lifecycle) { expect_feature_holds(1, 2, {.has_lifecycle = true}, {"rolled_over", "index_expired"}); }
TEST(FewSeeds, Campaigns) {
  expect_feature_holds(1, 3, {.has_campaigns = true}, {"campaign_step_began", "freeze_declared", "powered_off"});
}
TEST(FewSeeds, Kubernetes) {
  expect_feature_holds(1, 4, {.has_kubernetes = true},
                       {"cluster_platform_changed", "pods_deleted", "cordoned", "pod_at_rest", "task_adopted"});
}
TEST(FewSeeds, SecondChance) { expect_invariants_hold(2, {.has_second_chance = true}); }

TEST(Seeds, AThousandFixedOnesHoldAllInvariants) {
  const SeedSummary summary = run_seeds({.first = 1, .count = 1000, .jobs = threads(), .options = {}});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
  // Places grow where they are, to the end and not; votes are handed over, versions change, proxies are told.
  for (const char* kind : {"place_grown", "volume_growth_intended", "place_growth_release_intended",
                           "place_growth_failed", "voting_exclusions_applied", "cluster_version_changed",
                           "full_restart_ended", "servers_applied", "node_shielded"}) {
    const auto counted = summary.event_counts.find(kind);
    EXPECT_TRUE(counted != summary.event_counts.end() && counted->second > 0) << kind;
  }
}

TEST(Seeds, OnlyADeleteIsNeverTheOnlyWayOn) {
  const SeedSummary summary = run_seeds({.first = 1, .count = 100, .jobs = threads(), .options = {.leads_out = true}});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
}

TEST(Seeds, AgentsAreLeftAndUsedAgain) {
  const SeedSummary summary = run_seeds({.first = 1, .count = 100, .jobs = threads(), .options = {.evacuates = true}});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
  EXPECT_GT(summary.event_counts.at("evacuation_ended"), 0U);
}

TEST(Seeds, OthersOnTheMasterLoseNothingAndTakeNothing) {
  const SeedSummary summary =
      run_seeds({.first = 1, .count = 50, .jobs = threads(), .options = {.has_neighbours = true}});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
}

TEST(Seeds, TwoControllersLoseNothingAndNeverActAtOnce) {
  SeedSummary summary = run_seeds({.first = 1, .count = 60, .jobs = threads(), .options = replicated()});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
  for (const char* kind :
       {"failovers", "handovers", "outcomes_unknown", "answers_replayed", "write_arrived_late", "write_fenced",
        "paused_in_a_write", "unsynced_events_lost", "seeds_fetched", "tasks_kept", "went_back",
        "went_back_with_restart", "log_went_back", "went_back_and_holder_died", "refilled", "refilled_anew"}) {
    EXPECT_GT(summary.replication[kind], 0U) << kind;
  }
}

TEST(Seeds, TwoControllersFailWithoutAnyOneOfTheirSafeguards) {
  for (const Flaw flaw : {Flaw::kNoFence, Flaw::kNoWaitForLease, Flaw::kTrustsKafka}) {
    EXPECT_GT(run_seeds({.first = 1, .count = 20, .jobs = threads(), .options = replicated({.flaw = flaw})}).failed,
              0U);
  }
}

TEST(Seeds, FreshOnesHoldAllInvariants) {
  const auto since_epoch = std::chrono::steady_clock::now().time_since_epoch().count();
  const std::uint64_t first =
      test::Prng(static_cast<std::uint64_t>(since_epoch) ^ static_cast<std::uint64_t>(::getpid())).below(1'000'000'000);
  std::printf("fresh seeds from %llu\n", static_cast<unsigned long long>(first));
  const SeedSummary summary = run_seeds({.first = first, .count = 20, .jobs = threads(), .options = {}});
  std::printf("%s", summary.text.c_str());
  EXPECT_EQ(summary.failed, 0U);
}

TEST(FewSeeds, OneSeedGivesOneRun) {
  SimulationOptions options;
  options.seed = 42;
  options.active = std::chrono::minutes{3};
  const auto run = [&] {
    Simulation simulation(options);
    const SimulationReport report = simulation.run();
    return std::pair(report.steps, state::encode(simulation.state()));
  };
  EXPECT_EQ(run(), run());
  options.has_copies = true;
  EXPECT_EQ(run(), run());
  options.has_copies = false;
  options = replicated(options);
  EXPECT_EQ(run(), run());
}

}  // namespace
}  // namespace esaas::simulation
