// The timeline of a cluster, from a log that the reconcilers wrote.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/state/contents.h"
#include "store/views/timeline_view.h"
#include "tests/reconcilers/world.h"
#include "tests/store/memory_event_log.h"

namespace esaas::store {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class Timeline : public ::testing::Test {
 protected:
  Timeline() {
    world_.create({test::World::group("data", 3)});
    EXPECT_TRUE(world_.settle());
  }
  const EventLog& log() {
    Batch batch{{world_.log.begin() + static_cast<std::ptrdiff_t>(log_.last_seq()), world_.log.end()}};
    for (event::Event& event : batch.events) {
      if (event.cluster() == test::World::kName) event.set_tenant("shop");
    }
    EXPECT_TRUE(batch.events.empty() || log_.append(std::move(batch)));
    return log_;
  }
  /// Of all pages.
  std::vector<std::string> texts(TimelineQuery query) {
    std::vector<std::string> found;
    do {
      const auto page = timeline(log(), world_.cluster(), query);
      EXPECT_LE(page.value().entries.size(), query.limit);
      for (const TimelineEntry& entry : page->entries) found.push_back(entry.text);
      query.cursor = page->next_cursor;
    } while (query.cursor != 0);
    return found;
  }
  void crash(const std::string& node) {
    world_.end_task(node, model::TASK_STATE_FAILED, "REASON_CONTAINER_LIMITATION_MEMORY");
    EXPECT_TRUE(world_.settle());
  }

  test::World world_;
  MemoryEventLog log_;
};

TEST_F(Timeline, ATaskThatWasToldToEndHasNotCrashed) {
  world_.settings.rehearsal_patience = std::chrono::minutes{5};
  world_.configure("data", "indices.fielddata.cache.size", "40%");
  ASSERT_TRUE(world_.settle());
  world_.scale("data", 2);
  ASSERT_TRUE(world_.settle());
  ASSERT_FALSE(world_.events_of(event::Event::kRehearsalIntended).empty());
  EXPECT_THAT(texts({.kind = "crash"}), IsEmpty());
  crash("data-1");
  EXPECT_THAT(texts({.kind = "crash"}), ElementsAre("Node data-1 crashed: it used more memory than it has reserved."));
  EXPECT_THAT(texts({.kind = "crash", .node = "data-0"}), IsEmpty());
}

TEST(TimelineEntry, TellsOfAnIndexThatALifecycleRuleDeletes) {
  event::Event event;
  event.mutable_elasticsearch_request_intended()->set_subject("logs-1");
  event.mutable_warrant()->set_why("It is old.");
  EXPECT_FALSE(timeline_entry(event));
  event.mutable_elasticsearch_request_intended()->set_purpose(std::string(state::kLifecycleDelete));
  EXPECT_EQ(timeline_entry(event).value().text, "Index logs-1 is being deleted: It is old.");
}

TEST_F(Timeline, PagesOfAnySizeGiveTheSameEntriesBackToTheRequestThatMadeTheCluster) {
  crash("data-0");
  world_.restart();
  ASSERT_TRUE(world_.settle());
  const auto all = texts({.limit = 1000});
  EXPECT_EQ(all.back(), "Requested: create the cluster.");
  for (const std::size_t limit : {1U, 2U, 3U, 7U}) EXPECT_EQ(texts({.limit = limit}), all) << limit;
}

TEST_F(Timeline, ARangeOfTimeFindsYesterdaysCrash) {
  const Time yesterday = world_.now;
  crash("data-0");
  world_.now += std::chrono::days{1};
  crash("data-2");
  const Time midnight = yesterday + std::chrono::hours{12};
  EXPECT_THAT(texts({.kind = "crash", .to = midnight}), ElementsAre(::testing::StartsWith("Node data-0")));
  EXPECT_THAT(texts({.kind = "crash", .from = midnight}), ElementsAre(::testing::StartsWith("Node data-2")));
}

TEST_F(Timeline, AnEarlierClusterWithTheNameLeavesNothingInIt) {
  crash("data-0");
  world_.remove();
  ASSERT_TRUE(world_.settle());
  world_.create({test::World::group("data", 1)});
  EXPECT_THAT(texts({}), ElementsAre("Requested: create the cluster."));
}

TEST_F(Timeline, EarlierTasksAreFoundOnlyForTheirOwnNode) {
  const auto earlier = [&](const std::string& node, const std::string& task) {
    const auto found = earlier_launch(log(), world_.cluster(), node, task);
    return found ? found->task_id : found.error().detail;
  };
  const std::string first = world_.node("data-0").task().task_id();
  EXPECT_EQ(earlier("data-0", ""), "node data-0 had no earlier process");
  crash("data-0");
  const std::string second = world_.node("data-0").task().task_id();
  crash("data-0");
  EXPECT_EQ(earlier("data-0", ""), second);
  EXPECT_EQ(earlier("data-0", first), first);
  EXPECT_EQ(earlier("data-1", first), "node data-1 never had that task");
  EXPECT_EQ(earlier("data-0", "other" + first.substr(first.find(".data-0"))), "node data-0 never had that task");
}

}  // namespace
}  // namespace esaas::store
