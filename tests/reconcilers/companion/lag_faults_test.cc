// The lag reader when one of two brokers fails, on librdkafka's mock cluster.

#include <gtest/gtest.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>

#include <optional>

#include "reconcilers/runtime/kafka/lag.h"

namespace esaas::kafka {
namespace {

using namespace std::chrono_literals;

constexpr int kLeader = 1;
constexpr int kCoordinator = 2;
constexpr std::int16_t kListOffsets = 2;
constexpr std::int16_t kOffsetFetch = 9;

class LagFaults : public testing::Test {
 protected:
  LagFaults() {
    rd_kafka_mock_topic_create(brokers_, "app", 1, 1);
    rd_kafka_mock_partition_set_leader(brokers_, "app", 0, kLeader);
    rd_kafka_mock_coordinator_set(brokers_, "group", "one", kCoordinator);
    reader_.emplace(
        std::vector<model::KafkaCluster>{{.name = "logs", .brokers = {rd_kafka_mock_cluster_bootstraps(brokers_)}}});
  }
  ~LagFaults() override {
    reader_.reset();
    rd_kafka_mock_cluster_destroy(brokers_);
    rd_kafka_destroy(owner_);
  }

  bool reads() { return reader_->read("logs", "one", {"app"}, 500ms).has_value(); }

  bool recovers() {
    for (const auto deadline = std::chrono::steady_clock::now() + 20s; std::chrono::steady_clock::now() < deadline;) {
      if (reads()) return true;
    }
    return false;
  }

  rd_kafka_t* owner_ = rd_kafka_new(RD_KAFKA_PRODUCER, nullptr, nullptr, 0);
  rd_kafka_mock_cluster_t* brokers_ = rd_kafka_mock_cluster_new(owner_, 2);
  std::optional<LagReader> reader_;
};

TEST_F(LagFaults, ABrokerIsDown) {
  for (const int broker : {kCoordinator, kLeader}) {
    ASSERT_TRUE(recovers());
    rd_kafka_mock_broker_set_down(brokers_, broker);
    for (int i = 0; i < 3; ++i) EXPECT_FALSE(reads());
    rd_kafka_mock_broker_set_up(brokers_, broker);
  }
  EXPECT_TRUE(recovers());
}

TEST_F(LagFaults, ItEndsWhileTheCoordinatorIsDown) {
  rd_kafka_mock_broker_set_down(brokers_, kCoordinator);
  for (int i = 0; i < 4; ++i) EXPECT_FALSE(reads());
}

TEST_F(LagFaults, ABrokerAnswersTooLate) {
  for (const int broker : {kCoordinator, kLeader}) {
    ASSERT_TRUE(recovers());
    rd_kafka_mock_broker_set_rtt(brokers_, broker, 1500);
    for (int i = 0; i < 3; ++i) EXPECT_FALSE(reads());
    rd_kafka_mock_broker_set_rtt(brokers_, broker, 0);
  }
  EXPECT_TRUE(recovers());
}

TEST_F(LagFaults, AConnectionBreaksInARequest) {
  for (const std::int16_t request : {kOffsetFetch, kListOffsets}) {
    rd_kafka_mock_push_request_errors(brokers_, request, 1, RD_KAFKA_RESP_ERR__TRANSPORT);
    EXPECT_TRUE(recovers());
  }
}

TEST_F(LagFaults, TheCoordinatorMoves) {
  ASSERT_TRUE(recovers());
  rd_kafka_mock_coordinator_set(brokers_, "group", "one", kLeader);
  rd_kafka_mock_broker_set_down(brokers_, kCoordinator);
  EXPECT_TRUE(recovers());
}

TEST_F(LagFaults, ARefusalIsNoLag) {
  for (const auto code : {RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED, RD_KAFKA_RESP_ERR_NOT_COORDINATOR}) {
    ASSERT_TRUE(recovers());
    rd_kafka_mock_push_request_errors(brokers_, kOffsetFetch, 1, code);
    EXPECT_TRUE(!reads() || code == RD_KAFKA_RESP_ERR_NOT_COORDINATOR) << "only that one is retried";
  }
  EXPECT_TRUE(recovers());
}

}  // namespace
}  // namespace esaas::kafka
