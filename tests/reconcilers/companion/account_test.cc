// The account of a partition, its form in a commit, and the conditions that follow from it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/fleet/reports/log_conditions.h"
#include "reconcilers/runtime/kafka/account.h"
#include "reconcilers/runtime/monitor/lag_reads.h"

namespace esaas::kafka {
namespace {

const Time kAccountBegan = from_us(1'768'467'600'000'000);

TEST(Accounts, CountEachOffsetOnceThroughARewind) {
  Account account = account_from(10, kAccountBegan);
  EXPECT_TRUE(take_offset(account, 12));
  lose_until(account, 20, kAccountBegan);
  account.set_position(10);
  EXPECT_FALSE(take_offset(account, 12));
  lose_until(account, 25, kAccountBegan);
  skip_until(account, 26);
  EXPECT_EQ(std::tuple(account.taken(), account.skipped(), account.lost(), account.position()),
            std::tuple(1, 3, 12, 26));
  ASSERT_EQ(account.losses_size(), 1);
  EXPECT_EQ(account.losses(0).first(), 13);
}

TEST(Accounts, OrderTheirLossesWhateverTheClockSays) {
  Account account = account_from(0, kAccountBegan);
  lose_until(account, 5, kAccountBegan);
  account = account_after(account, 0, kAccountBegan - std::chrono::hours{1});
  EXPECT_GT(account.losses(1).found_at_us(), account.losses(0).found_at_us());
}

TEST(Accounts, AreOnlyTakenFromTheirOwnCommitsAndOnlyIfTheyAddUp) {
  Account account = account_from(0, kAccountBegan);
  take_offset(account, 4);
  EXPECT_TRUE(account_in(to_metadata(account), 5));
  EXPECT_FALSE(account_in(to_metadata(account), 3));
  for (const char* foreign : {"", "esaas1:?", "of another program"}) EXPECT_FALSE(account_in(foreign, 5));
  account.set_skipped(INT64_MAX);
  EXPECT_FALSE(account_in(to_metadata(account), 5));
}

TEST(Accounts, ThatVersionOneHasCommittedStillOpen) {
  const auto account = account_in("esaas1:CAEQBxgCIAcoAzABOAFAAQ==", 7).value_or(Account());
  EXPECT_EQ(std::tuple(account.first(), account.taken(), account.rejected(), account.skipped(), account.lost()),
            std::tuple(2, 3, 1, 1, 1));
}

TEST(Accounts, StayFarBelowTheBrokersLimit) {
  Account account = account_from(INT64_MAX / 16, kAccountBegan);
  for (int i = 0; i < 100; ++i) {
    lose_until(account, account.next() + 1'000'000'000, kAccountBegan);
    take_offset(account, account.next());
  }
  account.set_stall(std::string(400, 'x'));
  EXPECT_LT(to_metadata(account).size(), 1024U);
}

TEST(IndexerStalls, AreSeenFromOffsetsThatStandWhileMessagesWait) {
  signals::IndexerReading reading;
  Time now = kAccountBegan;
  const auto stall_after = [&](int seconds, const Result<Lag>& lag) {
    now += std::chrono::seconds{seconds};
    reading = monitor::indexer_reading(&reading, lag, now);
    return reports::stall_of(reading, now);
  };
  EXPECT_EQ(stall_after(0, Lag{}), "");
  EXPECT_EQ(stall_after(600, Lag{.lag = 5}), "") << "the topic was quiet";
  EXPECT_EQ(stall_after(600, Lag{.lag = 5, .committed_offsets = 1}), "");
  const Lag overtaken{.lag = 5, .committed_offsets = 9, .partitions = {{.counts = {.lost = 8}}}};
  EXPECT_THAT(stall_after(120, overtaken), testing::HasSubstr("do not move"));
  EXPECT_EQ(stall_after(30, fail(ErrorCode::kUnavailable, "down")), "");
  EXPECT_THAT(stall_after(120, fail(ErrorCode::kUnavailable, "down")), testing::HasSubstr("down"));
}

}  // namespace
}  // namespace esaas::kafka
