// From nodes' answers to totals and samples.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "bench/converged_cluster.h"
#include "core/signals/meter.h"
#include "reconcilers/engines/rest/node_stats.h"

namespace esaas::signals {
namespace {

using namespace std::chrono_literals;

class MeterTest : public testing::Test {
 protected:
  static NodeStats node(const char* name, double uptime_s, double searches) {
    NodeStats told{name, uptime_s};
    told.stats[kSearches] = searches;
    told.stats[kCpuSeconds] = uptime_s / 4;
    return told;
  }
  Sample after(const std::vector<NodeStats>& nodes) {
    meter_.add_nodes(cluster_, nodes, now_ += 10s);
    return meter_.sample(cluster_, now_, 10s);
  }
  double searches() { return meter_.totals().at("data")[kSearches]; }

  state::Cluster cluster_ = bench::converged_cluster("search", 2);
  Meter meter_;
  Time now_{1000h};
};

TEST_F(MeterTest, ARateNeedsTwoAnswers) {
  EXPECT_FALSE(after({node("data-0", 100, 5000)}).total[Signal::kSearchRate]);
  EXPECT_EQ(searches(), 0);
  const Sample sample = after({node("data-0", 110, 5070)});
  EXPECT_EQ(sample.total[Signal::kSearchRate], 7);
  EXPECT_EQ(sample.group("data")->values[Signal::kCpuRatio], 0.25);
  EXPECT_EQ(sample.health, model::HEALTH_STATUS_GREEN);
}

TEST_F(MeterTest, CountersNeitherFallNorJump) {
  after({node("data-0", 100, 5000), node("data-1", 100, 900)});
  after({node("data-0", 110, 5010), node("stranger", 1, 1e6)});
  EXPECT_EQ(searches(), 10);
  after({node("data-0", 3, 4), node("data-1", 120, 920)});
  EXPECT_EQ(searches(), 34) << "one has restarted, and one is back";
  after({node("data-0", 13, 4), node("data-1", 130, 500)});
  EXPECT_EQ(searches(), 34) << "an index was deleted";
}

TEST_F(MeterTest, WithoutAnAnswerHealthIsUnknown) {
  after({node("data-0", 100, 1)});
  EXPECT_EQ(after({}).health, model::HEALTH_STATUS_UNKNOWN);
  EXPECT_TRUE(meter_.totals().empty());
}

TEST_F(MeterTest, AnOldLagIsUnknown) {
  Stats offsets;
  offsets[kLagMessages] = 12;
  meter_.add_kafka("data", offsets, now_);
  EXPECT_EQ(after({}).total[Signal::kLag], 12);
  meter_.expire_kafka(now_);
  EXPECT_FALSE(after({}).total[Signal::kLag]);
}

TEST(NodeStatsTest, ReadsOldNamesAndRefusesNonsense) {
  const auto nodes =
      es::parse_node_stats(R"({"nodes":{"a":{"os":{"load_average":2.5},"process":{"cpu":{"total_in_millis":-1}},
      "thread_pool":{"bulk":{"rejected":3},"index":{"rejected":4},"flush":{"rejected":1},"odd":[]}}}})");
  ASSERT_TRUE(nodes);
  const Stats& stats = nodes->at(0).stats;
  EXPECT_EQ(stats[kLoad1], 2.5);
  EXPECT_EQ(stats[kWriteRejections], 7);
  EXPECT_EQ(stats[kOtherRejections], 1);
  EXPECT_TRUE(std::isnan(stats[kCpuSeconds]));
  for (const char* body : {"", "[]", "{}", R"({"nodes":{"a":1}})"}) EXPECT_FALSE(es::parse_node_stats(body)) << body;
}

}  // namespace
}  // namespace esaas::signals
