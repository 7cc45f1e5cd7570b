#include "reconcilers/loop/fair_shares.h"

#include <gtest/gtest.h>

#include <vector>

namespace esaas::loop {
namespace {

/// Takes all that it can get.
struct Greedy {
  std::vector<FairShares::Lease> leases;

  std::size_t take(FairShares& shares, const ShareHolder& holder) {
    const std::size_t before = leases.size();
    while (auto lease = shares.take(holder)) leases.push_back(std::move(lease));
    return leases.size() - before;
  }
};

TEST(FairShares, ATokenGetsHalfAndATenantTwoThirds) {
  FairShares shares(64);
  Greedy greedy;
  EXPECT_EQ(greedy.take(shares, {"a", "first", false}), 32U);
  EXPECT_EQ(greedy.take(shares, {"a", "second", false}), 8U);
  for (int token = 0; token < 100; ++token) greedy.take(shares, {"a", std::to_string(token), false});
  EXPECT_EQ(shares.held(), 43U);
  EXPECT_EQ(greedy.take(shares, {"b", "other", false}), 11U);
}

TEST(FairShares, TheLastSixteenthIsForAdministrators) {
  FairShares shares(64);
  Greedy greedy;
  for (int i = 0; i < 100; ++i) greedy.take(shares, {std::to_string(i), std::to_string(i), false});
  EXPECT_EQ(greedy.take(shares, {}), 4U);
  greedy.leases.clear();
  EXPECT_EQ(shares.held(), 0U);
  EXPECT_EQ(greedy.take(shares, {"0", "0", false}), 32U) << "all has come back";
}

TEST(FairShares, ABatchAsLargeAsTheWholeIsTakenWhenNothingElseIsHeld) {
  FairShares shares(64);
  EXPECT_EQ(shares.take({"a", "one", false}, 65), nullptr);
  EXPECT_NE(shares.take({"a", "one", false}, 64), nullptr);
}

}  // namespace
}  // namespace esaas::loop
