#include "reconcilers/runtime/ha/rules/refill_rules.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace esaas::loop {
namespace {

using store::topic::Presence;

Presence halted_with(const std::string& name, std::uint64_t seq, std::uint32_t secrets) {
  Presence presence;
  presence.set_controller(name);
  presence.mutable_copy()->set_seq(seq);
  presence.mutable_copy()->set_secrets(secrets);
  return presence;
}

/// The controller, or why none.
std::string choice_among(const std::vector<Presence>& running, const RefillWish& wish = {}) {
  const auto chosen = choose_copy(running, wish);
  return chosen ? chosen->controller() : chosen.error().detail;
}

TEST(BestCopy, IsTheLongestAndThenTheOneWithMostSecrets) {
  EXPECT_EQ(choice_among({halted_with("a", 14, 9), halted_with("b", 21, 3), halted_with("c", 21, 4)}), "c");
}

TEST(BestCopy, NothingIsGivenUpUnlessAPersonAcceptsIt) {
  using ::testing::HasSubstr;
  std::vector running{halted_with("a", 14, 3), halted_with("b", 21, 3)};
  EXPECT_THAT(choice_among(running, {.from = "a"}), HasSubstr("b has a better copy than a"));
  EXPECT_EQ(choice_among(running, {.from = "a", .accepts_loss = true}), "a");
  running[0].add_knows("b");
  running[0].add_knows("c");
  EXPECT_THAT(choice_among(running), HasSubstr("does not run: c."));
  EXPECT_EQ(choice_among(running, {.accepts_loss = true}), "b");
  EXPECT_THAT(choice_among({halted_with("a", 14, 0)}), HasSubstr("a has no secrets"));
}

TEST(BestCopy, OfTwoBranchesAPersonChooses) {
  std::vector running{halted_with("a", 14, 3), halted_with("b", 21, 3)};
  running[0].mutable_copy()->set_differs(true);
  EXPECT_THAT(choice_among(running, {.accepts_loss = true}), ::testing::HasSubstr("--from NAME --accept-loss"));
  EXPECT_THAT(choice_among(running, {.from = "b"}), ::testing::HasSubstr("--from NAME --accept-loss"));
  EXPECT_EQ(choice_among(running, {.from = "a", .accepts_loss = true}), "a");
}

TEST(BestCopy, OneThatMissedARefillDoesNotWinByItsLength) {
  std::vector running{halted_with("a", 850, 3), halted_with("c", 900, 3)};
  running[0].mutable_copy()->set_filling(7);
  EXPECT_THAT(choice_among(running, {.accepts_loss = true}), ::testing::HasSubstr("c has missed a refill"));
  EXPECT_EQ(choice_among(running, {.from = "a", .accepts_loss = true}), "a");
  running[1].mutable_copy()->set_seq(850);
  EXPECT_EQ(choice_among(running), "a");
}

TEST(BestCopy, AnEmptyOrUnknownOneIsRefused) {
  const std::vector running{halted_with("a", 0, 0), halted_with("b", 21, 3)};
  for (const char* name : {"a", "z"}) {
    EXPECT_EQ(choose_copy(running, {.from = name, .accepts_loss = true}).error().code, ErrorCode::kNotFound) << name;
  }
}

}  // namespace
}  // namespace esaas::loop
