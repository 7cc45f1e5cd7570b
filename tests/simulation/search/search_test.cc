// A sample of the search. `.ci/full` runs all of it.

#include "tests/simulation/search/search.h"

#include <gtest/gtest.h>

#include "tests/simulation/search/trial.h"

namespace esaas::simulation::search {
namespace {

TEST(FewSeeds, SampleOfTheSearch) {
  const SearchSummary summary = run_search({.pattern = "*/2/2.3.3/mesos", .every = 20});
  EXPECT_EQ(summary.failed, 0U) << summary.text;
  EXPECT_GT(summary.runs, 100U);
}

TEST(Search, DataNodesOf2xFindTheSuccessorOfTheirLostMaster) {
  EXPECT_EQ(run_case(*parse_case("restart/m+2/2.3.3/mesos,lost@1:master-0")).ending, Ending::kGoalAfterExit);
}

TEST(Search, AnEmptyMasterProvesNoVolumeSpare) {
  for (const char* version : {"2.3.3", "6.8.23", "7.17.28"}) {
    const Case first = *parse_case(std::string("restart/m+1/") + version + "/mesos,lost@1:master-0");
    std::vector<Fault> losses = run_case(first).possible;
    std::erase_if(losses, [](const Fault& one) { return one.kind != FaultKind::kLostMachine || one.node != "node-0"; });
    ASSERT_GT(losses.size(), 8U);
    for (const Fault& second : losses) {
      const Case both{first.scenario, {first.faults.front(), second}};
      EXPECT_EQ(run_case(both).violation, "") << name_of(both);
    }
  }
}

TEST(Search, AResumeCanBeCancelledWhileItsMastersAwaitALostNode) {
  const Case plain = *parse_case("suspend/3/2.3.3/mesos");
  for (const Fault& lost : run_case(plain).possible) {
    if (lost.kind != FaultKind::kLostMachine || lost.node != "node-2") continue;
    const Case both{plain.scenario, {lost, {FaultKind::kCancel, lost.step + 1}}};
    EXPECT_EQ(run_case(both).violation, "") << name_of(both);
  }
}

TEST(Search, DrainsOf2xThatOverlapPromoteNoStaleCopy) {
  const Case plain = *parse_case("drain/3/2.3.3/mesos");
  for (const Fault& fault : run_case(plain).possible) {
    if (fault.step > 10) continue;
    const Case one{plain.scenario, {fault}};
    EXPECT_EQ(run_case(one).violation, "") << name_of(one);
  }
}

TEST(Search, StaleAnswersKeepNoNodeOf2xWaitingForTheHoldOnAllocation) {
  const Case plain = *parse_case("grow/3/2.3.3/kubernetes");
  for (const Fault& fault : run_case(plain).possible) {
    if (fault.kind != FaultKind::kStaleAnswers) continue;
    const Case one{plain.scenario, {fault}};
    EXPECT_EQ(run_case(one).violation, "") << name_of(one);
  }
}

/// One kind of fault, at each step.
void expect_survived(const char* scenario, FaultKind kind, std::string_view node = {}) {
  const Case plain = *parse_case(scenario);
  std::vector<Fault> faults = run_case(plain).possible;
  std::erase_if(faults, [&](const Fault& one) { return one.kind != kind || one.node != node; });
  ASSERT_GT(faults.size(), 8U);
  for (const Fault& fault : faults) {
    const Case one{plain.scenario, {fault}};
    EXPECT_EQ(run_case(one).violation, "") << name_of(one);
  }
}

TEST(Search, OldNodesStayExcludedWhenTheOnlyMasterForgetsItsSettings) {
  expect_survived("take-over/1/6.8.23/mesos", FaultKind::kPause, "node-0");
}

TEST(Search, ATakeOverEndsOnlyWhenNoOldNodeHasALastCopy) {
  expect_survived("take-over/m+1/7.17.28/mesos", FaultKind::kLostMachine, "node-0");
}

TEST(Search, ACancelDoesNotLeaveBothMastersWithoutAVote) {
  expect_survived("take-over/m+1/7.17.28/mesos", FaultKind::kCancel);
}

TEST(Search, ANewMasterThatCrashesAsksForTheOldOne) {
  expect_survived("take-over/m+2/6.8.23/mesos", FaultKind::kCrash, "master-0");
}

TEST(Search, NoStaleCopyOnAnOldNodeOf2xIsPromoted) {
  expect_survived("take-over/m+1/2.3.3/mesos", FaultKind::kCrash, "node-0");
}

TEST(Search, ALeavingMasterThatIsLostDoesNotTakeTheQuorumWithIt) {
  expect_survived("rename/2/2.3.3/mesos", FaultKind::kLostMachine, "node-0");
}

TEST(Search, RepeatsACaseByItsName) {
  const std::string name = "restart/m+2/7.17.28/kubernetes,lost@3:node-1,controller@5";
  const auto one = parse_case(name);
  ASSERT_TRUE(one);
  EXPECT_EQ(name_of(*one), name);
  EXPECT_EQ(run_case(*one).ending, Ending::kGoalAfterExit);
  EXPECT_FALSE(parse_case("restart/4/7.17.28/mesos"));
  EXPECT_FALSE(parse_case("restart/3/7.17.28/mesos,flood@1"));
}

}  // namespace
}  // namespace esaas::simulation::search
