// What a controller concludes from a shared topic that has gone back.

#include "reconcilers/runtime/ha/rules/loss_judge.h"

#include <gtest/gtest.h>

#include "tests/store/memory_event_log.h"

namespace esaas::loop {
namespace {

class LossJudgeTest : public testing::Test {
 protected:
  class IdleCopy final : public store::topic::CopyReading {
   public:
    using CopyReading::CopyReading;

   private:
    void close_reader() override {}
  };

  /// It has read up to offset 10, where controller a tells of event 20.
  LossJudgeTest() {
    store::topic::Shared message;
    message.mutable_presence()->set_controller("a");
    message.mutable_presence()->mutable_copy()->set_seq(20);
    shared_.take(10, message, {});
    shared_.take_end({});
  }

  void read_empty_topic() {
    shared_.begin();
    shared_.take_end({});
  }
  void take_filling(std::uint64_t filling, std::uint64_t discards_before = 0) {
    store::topic::Shared message;
    message.mutable_gate()->set_filling(filling);
    message.mutable_gate()->set_discards_before(discards_before);
    shared_.take(3, message, {});
  }
  bool is_halted() { return judge_.look(shared_, copy_, {}, false, {}).is_halted; }

  store::MemoryEventLog log_;
  IdleCopy copy_{log_, std::nullopt};
  SharedReading shared_;
  LossJudge judge_{"b", "log-shared", std::chrono::seconds{4}};
};

TEST_F(LossJudgeTest, AnOffsetThatIsGivenAwayTwiceHaltsUntilTheNextFilling) {
  shared_.note_written(shared_.mark(), 11);
  EXPECT_FALSE(is_halted());
  shared_.note_written(shared_.mark(), 10);
  read_empty_topic();
  EXPECT_TRUE(is_halted());
  EXPECT_TRUE(judge_.should_publish(shared_));
  take_filling(1);
  EXPECT_FALSE(is_halted());
}

TEST_F(LossJudgeTest, AnEarlyEndProvesNothingButTheNextWriteDoes) {
  shared_.read_anew();
  read_empty_topic();
  EXPECT_FALSE(is_halted());
  shared_.note_written(shared_.mark(), 2);
  read_empty_topic();
  EXPECT_TRUE(is_halted());
}

TEST_F(LossJudgeTest, ATopicThatARefillHasMadeAnewIsNoFurtherLoss) {
  const SharedReading::Mark before = shared_.mark();
  shared_.note_written(before, 4);
  shared_.begin();
  take_filling(1);
  shared_.take_end({});
  shared_.note_written(shared_.mark(), 5);
  EXPECT_FALSE(is_halted());
}

TEST_F(LossJudgeTest, HowFarTheLogWentHoldsUntilAPersonGivesEventsUp) {
  shared_.read_anew();
  read_empty_topic();
  EXPECT_NE(lost_events(shared_, 0, 19), "");
  take_filling(1);
  EXPECT_NE(lost_events(shared_, 0, 19), "");
  take_filling(2, 2);
  EXPECT_EQ(lost_events(shared_, 0, 19), "");
}

}  // namespace
}  // namespace esaas::loop
