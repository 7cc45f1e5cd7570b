#include "reconcilers/loop/cluster_shares.h"

#include <gtest/gtest.h>

#include <optional>

namespace esaas::loop {
namespace {

TEST(ClusterShares, OneClusterTakesOnlyItsOwnUntilTheLastCopyOfOneEnds) {
  ClusterShares shares(2, "reads_max");
  auto first = shares.take("a").value();
  auto copy = first;
  const auto second = shares.take("a").value();
  EXPECT_EQ(shares.take("a").error().rule, "reads_max");
  EXPECT_TRUE(shares.take("b"));
  first.reset();
  EXPECT_EQ(shares.take("a").error().code, ErrorCode::kResourceExhausted);
  copy.reset();
  EXPECT_TRUE(shares.take("a"));
}

TEST(ClusterShares, AShareMayOutliveThem) {
  std::optional<ClusterShares> shares(std::in_place, 1, "reads_max");
  const auto share = shares->take("a").value();
  shares.reset();
  EXPECT_EQ(share.use_count(), 1);
}

}  // namespace
}  // namespace esaas::loop
