// Stored samples, and the charts that are made of them.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/runtime/monitor/cadence.h"
#include "reconcilers/runtime/monitor/chart.h"
#include "reconcilers/runtime/monitor/history/history.h"
#include "tests/store/temp_directory.h"

namespace esaas::api {
namespace {

using namespace std::chrono_literals;
using signals::Signal;
using store::History;

constexpr Time kBegin{400'000h};

class HistoryTest : public testing::Test {
 protected:
  /// A sample every 30 s, with a lag of 10 and 30 in turn.
  void run_for(Duration time) {
    for (const Time end = now_ + time; now_ < end; now_ += 30s) {
      signals::Sample sample{.at = now_ + 30s, .span = 30s, .health = model::HEALTH_STATUS_GREEN};
      sample.total.set(Signal::kLag, (now_ - kBegin) % 1min == 0s ? 10 : 30);
      if (now_ == kBegin) sample.health = model::HEALTH_STATUS_UNKNOWN;
      sample.groups.push_back({"data", 3, sample.total});
      ASSERT_TRUE(history_->add(7, sample, now_));
    }
  }
  std::vector<signals::Sample> all() { return *history_->samples(7, kBegin, now_); }

  store::testing::TempDirectory folder_;
  std::unique_ptr<History> history_ = *History::open(folder_.path(), 24h);
  Time now_ = kBegin;
};

TEST_F(HistoryTest, CoarseAndFineSamplesCoverTheTimeOnce) {
  run_for(3h + 2min);
  ASSERT_TRUE(history_->compact());
  const auto samples = all();
  Time covered = kBegin;
  for (const auto& sample : samples) ASSERT_EQ(sample.at - sample.span, std::exchange(covered, sample.at));
  EXPECT_EQ(covered, now_);
  EXPECT_EQ(samples.size(), 24U + 124U);
  EXPECT_EQ(samples[0].group("data")->values[Signal::kLag], 20);
  EXPECT_EQ(samples[0].health, model::HEALTH_STATUS_UNKNOWN) << "the worst of its five minutes";
  EXPECT_FALSE(samples[0].total[Signal::kLoad]);
  EXPECT_TRUE(history_->samples(6, kBegin, now_)->empty());
  EXPECT_EQ((*History::open_to_read(folder_.path()))->samples(7, kBegin, now_)->size(), samples.size());
}

TEST_F(HistoryTest, OldSamplesExpire) {
  run_for(1h);
  now_ += 30h;
  run_for(1min);
  ASSERT_TRUE(history_->compact());
  EXPECT_EQ(all().size(), 2U);
}

TEST_F(HistoryTest, AChartHasGapsOnlyWhereNothingWasMeasured) {
  run_for(2h);
  now_ += 10min;
  run_for(10min);
  monitor::Chart chart(kBegin, now_, 1min);
  chart.add_samples(all());
  const auto lag = chart.to_json().at("series").at(13);
  EXPECT_EQ(lag.at("name"), "lag");
  EXPECT_EQ(std::ranges::count(lag.at("values").as_array(), boost::json::value(20.0)), 130);
  EXPECT_EQ(std::ranges::count(lag.at("values").as_array(), boost::json::value()), 10);
}

TEST(CadenceTest, SpreadsAFleetOverThePeriod) {
  std::array<int, 61> due{};
  for (std::uint64_t cluster = 1; cluster <= 3000; ++cluster) {
    monitor::Cadence cadence(cluster * 3, 30s, kBegin);
    for (std::size_t second = 1; second <= 60; ++second)
      due[second] += cadence.is_due(kBegin + std::chrono::seconds(second)) ? 1 : 0;
  }
  EXPECT_THAT(std::vector(due.begin() + 1, due.end()),
              testing::Each(testing::AllOf(testing::Gt(60), testing::Lt(140))));
}

}  // namespace
}  // namespace esaas::api
