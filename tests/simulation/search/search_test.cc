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
