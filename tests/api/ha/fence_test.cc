// The fence, the lease and the election on a real broker.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "reconcilers/runtime/kafka/election.h"
#include "store/os/durable_file.h"
#include "tests/api/ha/log_on_kafka.h"
#include "tests/store/sample_events.h"

namespace esaas::api {
namespace {

using namespace ha;

using namespace std::chrono_literals;
using store::testing::plain_event;
using store::topic::TopicLog;

TEST(Fence, RefusesTheOldLeadersNextEventAndKeepsItsAcknowledgedOnes) {
  Claimant old(new_topics());
  TopicLog old_log(*old.copy, *old.term);
  ASSERT_TRUE(old_log.append({{plain_event(1)}, {}}));
  ASSERT_TRUE(old.shared.secrets().put("key", "value"));

  Claimant next(old.config);
  EXPECT_FALSE(old_log.append({{plain_event(2)}, {}}));
  EXPECT_FALSE(old.term->holds());
  EXPECT_EQ(old.shared.secrets().put("key", "late").error().rule, "no_leader");
  EXPECT_EQ(next.copy->hash_of(1), old.copy->hash_of(1));
  EXPECT_EQ(next.shared.secrets().get("key", 1), "value");

  EXPECT_FALSE(next.term->is_alone()) << "it cannot know that the old one has stopped";
  old.term->resign("fenced");
  EXPECT_TRUE(eventually([&] { return next.term->is_alone(); }));
  EXPECT_EQ(Claimant(old.config).copy->last_seq(), 1U);
}

TEST(Fence, HoldsAcrossTheRenewalOfItsTransaction) {
  const HaConfig config = new_topics();
  const auto soon = [] { return kafka::within(30s); };
  const auto old = open_fenced_producer(config).value();
  const kafka::Outgoing message{.key = {}, .value = "x"};
  ASSERT_TRUE(old->fence(soon()));
  ASSERT_TRUE(old->send(config.topic, {&message, 1}, soon()));
  ASSERT_TRUE(old->renew_transaction(soon()));
  ASSERT_TRUE(old->send(config.topic, {&message, 1}, soon()));
  ASSERT_TRUE(old->renew_transaction(soon()));
  // Between two transactions there is none to abort.
  ASSERT_TRUE(open_fenced_producer(config).value()->fence(soon()));
  EXPECT_FALSE(old->send(config.topic, {&message, 1}, soon()));
}

TEST(Fence, ABatchOfSeveralMegabytesPassesADefaultBroker) {
  Claimant leader(new_topics());
  store::testing::SampleEvents samples;
  ASSERT_TRUE(TopicLog(*leader.copy, *leader.term).append(samples.batch(30'000)));
  EXPECT_EQ(Claimant(leader.config).copy->hash_of(30'000), leader.copy->hash_of(30'000));
}

/// Kafka's confirmations come half a second late. The deadline of a heartbeat is the end of the lease.
class SlowToConfirm final : public kafka::Producer {
 public:
  SlowToConfirm(const HaConfig& config, std::atomic<int>& checked)
      : real_(open_fenced_producer(config).value()), lease_(config.lease), checked_(checked) {}
  Result<void> fence(kafka::Deadline deadline) override { return real_->fence(deadline); }
  Result<void> renew_transaction(kafka::Deadline deadline) override { return real_->renew_transaction(deadline); }
  Result<kafka::Offsets> send(const std::string& topic, std::span<const kafka::Outgoing> messages,
                              kafka::Deadline deadline) override {
    if (++sent_ > kOfTheClaim) {
      EXPECT_TRUE(deadline < latest_end_) << "the standby counts from when it read the heartbeat";
      ++checked_;
    }
    auto offsets = real_->send(topic, messages, deadline);
    latest_end_ = kafka::within(lease_ + 250ms);
    std::this_thread::sleep_for(500ms);
    return offsets;
  }

 private:
  static constexpr int kOfTheClaim = 3;  // the claim, its heartbeat, and the first that renews the lease
  std::unique_ptr<kafka::Producer> real_;
  Duration lease_;
  std::atomic<int>& checked_;
  int sent_ = 0;
  kafka::Deadline latest_end_;
};

TEST(Fence, ALateConfirmationDoesNotLengthenTheLease) {
  HaConfig config = new_topics();
  config.lease = 8s;
  std::atomic<int> checked = 0;
  const Claimant leader(config, [&](const HaConfig& its) -> Result<std::unique_ptr<kafka::Producer>> {
    return std::make_unique<SlowToConfirm>(its, checked);
  });
  EXPECT_TRUE(eventually([&] { return checked > 0; }));
}

TEST(Fence, ALeaderWhoseDiskHangsLosesItsLease) {
  HaConfig config = new_topics();
  config.lease = 3s;
  Claimant leader(config);
  leader.term->watch_copy();
  ASSERT_TRUE(leader.term->send(std::vector<std::string>{"a batch that never reaches the copy"}));
  ASSERT_TRUE(eventually([&] { return !leader.term->holds(); }));
  EXPECT_THAT(leader.term->why_ended(), ::testing::HasSubstr("its disk took no event"));
}

TEST(TopicCopyOnKafka, APositionThatDoesNotFitOnlyCostsTime) {
  Claimant leader(new_topics());
  TopicLog log(*leader.copy, *leader.term);
  for (std::uint64_t seq = 1; seq <= 3; ++seq) ASSERT_TRUE(log.append({{plain_event(seq)}, {}}));
  for (const std::int64_t offset : {log.position()->offset(), log.position()->offset() + 1, std::int64_t{1'000}}) {
    const store::testing::TempDirectory directory;
    const auto copy = store::open_rocksdb_log({.directory = directory.path(), .is_copy = true}).value();
    ASSERT_TRUE(copy->append({{plain_event(1)}, {}}));
    store::topic::Position position;
    position.set_topic(leader.config.topic);
    position.set_offset(offset);
    position.set_seq(1);
    ASSERT_TRUE(store::write_durably(directory.path() / "TOPIC", position.SerializeAsString()));
    TopicCopy reader(leader.config, *copy, directory.path() / "TOPIC");
    EXPECT_TRUE(eventually([&] { return !reader.follow(10ms) || reader.has_caught_up(); }));
    EXPECT_EQ(copy->hash_of(3), leader.copy->hash_of(3)) << offset;
  }
}

TEST(ElectionOnKafka, ChoosesOneAndTheOtherWhenThatOneLeaves) {
  const HaConfig config = new_topics();
  const auto join = [&] { return kafka::Election::open(config.kafka, config.topic, config.topic, 6s).value(); };
  const auto first = join();
  const auto second = join();
  ASSERT_TRUE(eventually([&] { return first->poll(true, 10ms).value_or(false); }));
  EXPECT_TRUE(
      eventually([&] { return !first->poll(false, 10ms).value_or(true) && second->poll(true, 10ms).value_or(false); }));
}

TEST(TopicsOnKafka, OneWithTheBrokersDefaultsIsRefused) {
  HaConfig config = new_topics();
  config.topic = "by-hand";
  const auto topics = kafka::Topics::open(config.kafka).value();
  EXPECT_EQ(ensure_topics(config, *topics, false).error().code, ErrorCode::kNotFound);
  ASSERT_TRUE(eventually([&] { return topics->create(config.topic, {}, kafka::within(5s)).has_value(); }));
  Result<void> checked;
  EXPECT_TRUE(eventually([&] {
    return !(checked = ensure_topics(config, *topics, false)) && checked.error().code == ErrorCode::kInvalidArgument;
  }));
  EXPECT_THAT(checked.error().detail, ::testing::HasSubstr("retention.ms is 604800000 and must be -1"));
}

}  // namespace
}  // namespace esaas::api
