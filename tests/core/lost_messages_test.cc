// The log gets each lost offset once, however often the monitor reads an indexer's accounts.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/model/lost_range.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

class LostMessages : public testing::Test {
 protected:
  LostMessages() { story_.given_search(); }

  static model::LostRange lost(std::int32_t partition, std::int64_t first, std::int64_t count, std::int64_t at) {
    model::LostRange range = model::lost_range("app", partition, first, count, at);
    range.set_group("data");
    return range;
  }

  /// "PARTITION:FIRST+COUNT " for each range that is logged.
  std::string note(std::vector<model::LostRange> ranges) {
    const auto events = story_.when(command::NoteLosses{"search", std::move(ranges)});
    if (!events) return events.error().rule;
    std::string logged;
    for (const model::LostRange& one : events->front().messages_lost().ranges())
      logged += fmt::format("{}:{}+{} ", one.partition(), one.first(), one.count());
    EXPECT_EQ(events->front().tenant(), "shop");
    story_.fold(events->front());
    return logged;
  }

  Story story_;
};

TEST_F(LostMessages, AreLoggedOnceForEachPartition) {
  EXPECT_EQ(note({lost(0, 100, 800, 50)}), "0:100+800 ");
  EXPECT_EQ(note({lost(0, 100, 800, 50)}), "told_once");
  EXPECT_EQ(note({lost(0, 100, 800, 50), lost(1, 100, 5, 40)}), "1:100+5 ");
}

TEST_F(LostMessages, OfARangeThatHasGrownAreOnlyItsNewOffsets) {
  note({lost(0, 100, 800, 50)});
  EXPECT_EQ(note({lost(0, 100, 900, 60)}), "0:900+100 ");
  EXPECT_EQ(note({lost(0, 100, 950, 70), lost(0, 2000, 1, 80)}), "0:1000+50 0:2000+1 ");
}

TEST_F(LostMessages, OfAReplacedTopicMayHaveTheSameOffsets) {
  note({lost(0, 100, 800, 50)});
  EXPECT_EQ(note({lost(0, 100, 800, 50), lost(0, 0, 0, 60), lost(0, 100, 900, 70)}), "0:0+0 0:100+900 ");
  EXPECT_EQ(note({lost(0, 0, 0, 80), lost(0, 0, 0, 90)}), "0:0+0 0:0+0 ");
  EXPECT_EQ(story_.cluster().monitoring().losses_size(), 1);
}

}  // namespace
}  // namespace esaas::test
