// The log on a topic: what a leader writes, and what followers make of it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "reconcilers/runtime/ha/topic/messages.h"
#include "store/log/log_checkpoint.h"
#include "tests/store/fake_topic.h"
#include "tests/store/memory_event_log.h"
#include "tests/store/sample_events.h"
#include "tests/store/temp_directory.h"

namespace esaas::store::topic {
namespace {

using store::testing::plain_event;

event::Event tenant_event(std::uint64_t seq, const std::string& name) {
  event::Event event = plain_event(seq);
  event.mutable_tenant_created()->set_name(name);
  return event;
}

class Topic : public ::testing::Test {
 protected:
  void append(EventLog& log, const std::string& name) {
    ASSERT_TRUE(log.append({{tenant_event(log.last_seq() + 1, name)}, {}}));
  }
  /// Three events of 1 MB each: four parts.
  static Batch large_batch(std::uint64_t first) {
    const std::string name(1'000'000, 'x');
    return {{tenant_event(first, name), tenant_event(first + 1, name), tenant_event(first + 2, name)}, {}};
  }
  void claim() { ASSERT_TRUE(topic_.send(std::vector{encode_claim("b")})); }
  std::string rule_of_reading(std::int64_t from = 0) {
    const auto read = topic_.read_into(other_, from);
    return read ? "none" : read.error().rule;
  }

  store::testing::FakeTopic topic_;
  MemoryEventLog copy_;
  TopicLog log_{copy_, topic_};
  MemoryEventLog other_;
};

TEST_F(Topic, AFollowerGetsTheSameBytesAndKeys) {
  store::testing::SampleEvents samples;
  for (int i = 0; i < 20; ++i) ASSERT_TRUE(log_.append(samples.batch(50)));
  Batch keyed = samples.batch(1);
  const IdempotencyEntry entry{"shop/key", "hash", "op-1001", 1001, 7, keyed.events[0].time_at_us()};
  keyed.idempotency = {entry};
  ASSERT_TRUE(log_.append(std::move(keyed)));
  ASSERT_EQ(rule_of_reading(), "none");
  EXPECT_EQ(other_.hash_of(1001), copy_.hash_of(1001));
  EXPECT_EQ(other_.find_idempotency("shop/key")->value(), entry);
}

TEST_F(Topic, AFailedSendShowsNothingAndEndsTheLog) {
  append(log_, "a");
  topic_.fails_after = 1;
  EXPECT_EQ(log_.append({{tenant_event(2, "b")}, {}}).error().code, ErrorCode::kUnavailable);
  EXPECT_EQ(log_.last_seq(), 1U);
  EXPECT_FALSE(log_.append({{tenant_event(2, "c")}, {}}));
  EXPECT_EQ(topic_.messages.size(), 2U) << "a second event 2 would fork the log";
  // It did arrive, and the same copy learns that as a follower.
  ASSERT_TRUE(topic_.read_into(copy_, log_.position()->offset()));
  EXPECT_EQ(copy_.read_one(2)->tenant_created().name(), "b");
}

TEST_F(Topic, ABatchLargerThanAMessageIsThereAsAWholeOrNotAtAll) {
  ASSERT_TRUE(log_.append(large_batch(1)));
  EXPECT_EQ(topic_.messages.size(), 4U);
  for (const auto& [offset, message] : topic_.messages) EXPECT_LT(message.size(), 1'000'000U);
  topic_.fails_after = 3;
  EXPECT_FALSE(log_.append(large_batch(4)));
  claim();
  ASSERT_EQ(rule_of_reading(), "none");
  EXPECT_EQ(other_.last_seq(), 3U);
  TopicLog next(other_, topic_);
  append(next, "d");
  ASSERT_TRUE(topic_.read_into(copy_));
  EXPECT_EQ(copy_.read_one(4)->tenant_created().name(), "d");
}

TEST_F(Topic, ReadingAgainFromAnyPositionChangesNothing) {
  std::vector<std::int64_t> offsets;
  for (const char* name : {"a", "b", "c"}) {
    append(log_, name);
    offsets.push_back(log_.position()->offset());
  }
  ASSERT_EQ(rule_of_reading(), "none");
  for (const std::int64_t offset : offsets) EXPECT_EQ(rule_of_reading(offset), "none");
  EXPECT_EQ(other_.last_seq(), 3U);
}

TEST_F(Topic, ATailThatTheTopicNeverHadIsFoundOut) {
  append(log_, "a");
  ASSERT_EQ(rule_of_reading(), "none");
  append(other_, "only here");
  EXPECT_EQ(rule_of_reading(), kCopyDiverged) << "by the end of the topic";
  append(log_, "b");
  EXPECT_EQ(rule_of_reading(), kCopyDiverged) << "by the event of the same number";
  append(log_, "c");
  EXPECT_EQ(rule_of_reading(log_.position()->offset()), kCopyDiverged) << "by the hash that the next one carries";
}

TEST_F(Topic, AnotherInstallationsLogIsNotTakenForADivergedCopy) {
  ASSERT_TRUE(log_.append({{tenant_event(1, "a"), tenant_event(2, "b")}, {}}));
  append(other_, "theirs");
  append(other_, "too");
  EXPECT_EQ(rule_of_reading(), kOtherLog);
}

TEST_F(Topic, MissingMessagesAreNamed) {
  for (const char* name : {"a", "b", "c"}) append(log_, name);
  EXPECT_EQ(rule_of_reading(1), kTopicHasGap);
  topic_.messages.erase(std::next(topic_.messages.begin()));
  EXPECT_THAT(topic_.read_into(other_).error().detail, ::testing::HasSubstr("begins with event 3 instead of event 2"));
}

TEST_F(Topic, AMirrorMayRepeatMessagesFromAnywhere) {
  append(log_, "a");
  claim();
  ASSERT_TRUE(log_.append(large_batch(2)));
  append(log_, "b");
  std::vector<std::string> all;
  for (const auto& [offset, message] : topic_.messages) all.push_back(message);
  for (std::size_t stopped = 1; stopped <= all.size(); ++stopped) {
    for (std::size_t resumed = 0; resumed < stopped; ++resumed) {
      store::testing::FakeTopic mirror;
      ASSERT_TRUE(mirror.send(std::span(all).first(stopped)));
      ASSERT_TRUE(mirror.send(std::span(all).subspan(resumed)));
      MemoryEventLog copy;
      ASSERT_TRUE(mirror.read_into(copy)) << stopped << " " << resumed;
      ASSERT_EQ(copy.hash_of(5), copy_.hash_of(5)) << stopped << " " << resumed;
    }
  }
}

TEST_F(Topic, AnEventNumberThatIsWrittenTwiceIsNoRepetition) {
  append(log_, "a");
  ASSERT_EQ(rule_of_reading(), "none");
  append(log_, "b");
  TopicLog behind(other_, topic_);
  append(behind, "not b");
  MemoryEventLog empty;
  EXPECT_EQ(topic_.read_into(empty).error().rule, kCopyDiverged);
}

TEST_F(Topic, AllBeforeANewBeginningIsVoid) {
  append(log_, "given up");
  ASSERT_TRUE(topic_.send(std::vector{encode_claim("b", 6)}));
  ASSERT_TRUE(topic_.send(std::vector{encode_claim("b", 7)}));
  TopicLog refilled(other_, topic_);
  append(refilled, "kept");
  MemoryEventLog empty;
  Follower follower(empty, 7);
  ASSERT_TRUE(topic_.read_into(follower));
  EXPECT_EQ(follower.first_seq(), 1U);
  EXPECT_EQ(empty.read_one(1)->tenant_created().name(), "kept");
}

TEST_F(Topic, WhatAStrangerWroteIsSkipped) {
  append(log_, "a");
  ASSERT_TRUE(topic_.send(std::vector<std::string>{"hello", "", "esl1\xff\xff"}));
  append(log_, "b");
  Follower follower(other_);
  ASSERT_TRUE(topic_.read_into(follower));
  EXPECT_EQ(other_.last_seq(), 2U);
  EXPECT_EQ(follower.foreign_messages(), 3U);
}

TEST_F(Topic, ANewerProgramsFieldsAreKeptAndItsNewEventsStopTheFollower) {
  event::Event extended = tenant_event(1, "a");
  event::Event::GetReflection()->MutableUnknownFields(&extended)->AddVarint(1999, 5);
  ASSERT_TRUE(log_.append({{extended}, {}}));
  event::Event newer = tenant_event(2, "b");
  newer.set_min_reader_version(99);
  ASSERT_TRUE(log_.append({{newer}, {}}));
  EXPECT_EQ(topic_.read_into(other_).error().code, ErrorCode::kUnsupportedVersion);
  EXPECT_EQ(other_.last_seq(), 1U);
  EXPECT_EQ(other_.hash_of(1), copy_.hash_of(1));
}

TEST_F(Topic, ADamagedMessageNeverBreaksTheChain) {
  store::testing::SampleEvents samples;
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(log_.append(samples.batch(3)));
  const google::protobuf::LogSilencer quiet;
  std::mt19937 random(1);
  for (int round = 0; round < 2'000; ++round) {
    store::testing::FakeTopic damaged = topic_;
    std::string& message = damaged.messages.begin()->second;
    message[random() % message.size()] = static_cast<char>(random());
    MemoryEventLog copy;
    if (damaged.read_into(copy) && copy.last_seq() == 9) {
      EXPECT_EQ(copy.hash_of(9), copy_.hash_of(9));
    }
  }
}

/// The bytes of topic format 1, which every later version reads.
TEST(TopicFormat, IsKept) {
  EXPECT_EQ(to_hex(encode_claim("a")), "65736c310a030a0161");
  const std::vector<IdempotencyEntry> keys{{.key = "k", .seq = 7}};
  EXPECT_EQ(to_hex(encode_batch(7, std::vector<std::string>{"r"}, keys).at(0)),
            "65736c31121208071801220c0a017212070a016b12021807");
  Shared secret;
  secret.mutable_secret()->set_id("s");
  secret.mutable_secret()->set_version(2);
  EXPECT_EQ(to_hex(encode_shared(secret)), "657373311a050a01731002");
  EXPECT_EQ(key_of(secret), "secret/s/2/0");
}

TEST(LogCopy, OpensAgainAndItsCheckpointHasWhatWasNotSynced) {
  const store::testing::TempDirectory directory;
  store::testing::SampleEvents samples;
  const RocksDbLogOptions options{.directory = directory.path() / "log", .is_copy = true};
  {
    const auto log = open_rocksdb_log(options).value();
    ASSERT_TRUE(log->append(samples.batch(100)));
    std::filesystem::create_directory(directory.path() / "other");
    ASSERT_TRUE(checkpoint_log(*log, directory.path() / "other"));
    ASSERT_TRUE(log->append(samples.batch(100)));
    ASSERT_TRUE(log->sync());
  }
  EXPECT_EQ(open_rocksdb_log(options).value()->last_seq(), 200U);
  ASSERT_TRUE(acknowledge_all(directory.path() / "other"));
  EXPECT_EQ(open_rocksdb_log({.directory = directory.path() / "other"}).value()->last_seq(), 100U);
}

}  // namespace
}  // namespace esaas::store::topic
