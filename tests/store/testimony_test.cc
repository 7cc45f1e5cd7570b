#include "reconcilers/runtime/ha/topic/testimony.h"

#include <gtest/gtest.h>

namespace esaas::store::topic {
namespace {

constexpr std::uint64_t kOwnLog = 11;
constexpr std::uint64_t kForeignLog = 22;

Shared presence_with_copy(const std::string& controller, std::uint64_t log, std::uint64_t filling, std::uint64_t seq) {
  Shared message;
  message.mutable_presence()->set_controller(controller);
  Copy& copy = *message.mutable_presence()->mutable_copy();
  copy.set_log(log);
  copy.set_filling(filling);
  copy.set_seq(seq);
  return message;
}

TEST(WhatControllersSaid, HoldsWhenTheyComeBackWithLess) {
  Testimony testimony;
  testimony.take(presence_with_copy("a", kOwnLog, 0, 21));
  testimony.take(presence_with_copy("b", kOwnLog, 0, 14));
  testimony.take(presence_with_copy("a", kOwnLog, 0, 14));
  EXPECT_EQ(testimony.acknowledged(kOwnLog, 0).seq, 21U);
  EXPECT_EQ(testimony.acknowledged(kOwnLog, 0).controller, "a");
  Shared beat;
  beat.mutable_heartbeat()->set_controller("b");
  beat.mutable_heartbeat()->set_seq(30);
  testimony.take(beat);
  EXPECT_EQ(testimony.acknowledged(kOwnLog, 0).seq, 30U);
}

TEST(WhatControllersSaid, CountsOnlyForItsLogAndUntilTheNextFilling) {
  Testimony testimony;
  testimony.take(presence_with_copy("stranger", kForeignLog, 5, 900));
  testimony.take(presence_with_copy("a", kOwnLog, 5, 21));
  Shared lost;
  lost.mutable_loss()->set_controller("a");
  lost.mutable_loss()->set_log(kOwnLog);
  lost.mutable_loss()->set_filling(5);
  testimony.take(lost);
  EXPECT_EQ(testimony.acknowledged(kOwnLog, 5).seq, 21U);
  EXPECT_EQ(testimony.acknowledged(0, 5).seq, 900U) << "an empty controller must not begin a log over any";
  EXPECT_TRUE(testimony.loss(kOwnLog, 5));
  EXPECT_FALSE(testimony.loss(kForeignLog, 5));
  EXPECT_FALSE(testimony.loss(kOwnLog, 6));
  testimony.take(presence_with_copy("a", kOwnLog, 6, 14));
  EXPECT_EQ(testimony.acknowledged(kOwnLog, 6).seq, 14U);
}

}  // namespace
}  // namespace esaas::store::topic
