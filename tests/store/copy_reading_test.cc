// Where a copy goes on reading its topic, and what it makes of a topic that has gone back.

#include "reconcilers/runtime/ha/topic/copy_reading.h"

#include <gtest/gtest.h>

#include "tests/store/fake_topic.h"
#include "tests/store/memory_event_log.h"
#include "tests/store/sample_events.h"

namespace esaas::store::topic {
namespace {

class FakeReading final : public CopyReading {
 public:
  using CopyReading::CopyReading;

  /// With one reader, to the end or until that is closed.
  void read(const store::testing::FakeTopic& topic) {
    for (auto each = topic.messages.lower_bound(begin().value_or(0)); each != topic.messages.end(); ++each) {
      take(each->first, each->second);
    }
    take_end();
  }

 private:
  void close_reader() override {}
};

class CopyReadingTest : public ::testing::Test {
 protected:
  /// The copy has read two of three events, each a batch.
  CopyReadingTest() {
    for (std::uint64_t seq = 1; seq <= 3; ++seq) {
      if (seq == 3) reading_.read(topic_);
      event::Event event = store::testing::plain_event(seq);
      event.mutable_tenant_created()->set_name("t" + std::to_string(seq));
      EXPECT_TRUE(log_.append({{event}, {}}));
    }
    reading_.pause();
  }

  store::testing::FakeTopic topic_;
  MemoryEventLog leaders_;
  TopicLog log_{leaders_, topic_};
  MemoryEventLog copy_;
  FakeReading reading_{copy_, std::nullopt};
};

TEST_F(CopyReadingTest, GoesOnAtItsNewestBatch) {
  topic_.messages.erase(topic_.messages.begin());
  reading_.read(topic_);
  EXPECT_TRUE(reading_.fits_topic());
  EXPECT_EQ(copy_.last_seq(), 3U);
}

TEST_F(CopyReadingTest, FromTheBeginningItMissesTheFirstEventThoughItHasThatItself) {
  topic_.messages.erase(topic_.messages.begin());
  reading_.read_anew();
  reading_.read(topic_);
  ASSERT_TRUE(reading_.failure());
  EXPECT_EQ(reading_.failure()->rule, kTopicHasGap);
}

TEST_F(CopyReadingTest, FindsTheGapWhereItsNewestBatchWasThoughTheNextOneFollowsIt) {
  topic_.messages.erase(std::next(topic_.messages.begin()));
  reading_.read(topic_);
  EXPECT_FALSE(reading_.fits_topic());
  reading_.read(topic_);
  ASSERT_TRUE(reading_.failure());
  EXPECT_EQ(reading_.failure()->rule, kTopicHasGap);
}

}  // namespace
}  // namespace esaas::store::topic
