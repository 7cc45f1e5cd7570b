// What ended while no controller ran has ended when Mesos says, in whatever pieces it is asked for.

#include <gtest/gtest.h>

#include "core/events/event.pb.h"
#include "store/views/usage_view.h"
#include "tests/store/memory_event_log.h"

namespace esaas::store {
namespace {

using std::chrono::hours;
using std::chrono::minutes;

const Time kBegin = *parse_rfc3339("2026-12-01T10:00:00Z");

class LateEnds : public ::testing::Test {
 protected:
  LateEnds() {
    event::Event created;
    created.mutable_cluster_created()->set_name("search");
    at(kBegin, created);
    for (const char* node : {"data-0", "data-1"}) run(node);
    event::Event started;
    started.mutable_controller_started();
    at(kBegin + hours(5), started);
    end("data-1", kBegin + hours(5) + minutes(1), kBegin + hours(3));
    end("data-0", kBegin + hours(5) + minutes(2), kBegin + hours(1));
    event::Event deleted;
    deleted.mutable_cluster_deleted();
    at(kBegin + hours(6), deleted);
  }
  void at(Time time, event::Event event) {
    event.set_seq(log_.last_seq() + 1);
    event.set_time_at_us(to_us(time));
    event.set_cluster("search");
    event.set_tenant("acme");
    ASSERT_TRUE(log_.append({.events = {std::move(event)}, .idempotency = {}}).has_value());
  }
  void run(const std::string& node) {
    event::Event added;
    added.mutable_node_added()->set_node(node);
    added.mutable_node_added()->mutable_resources()->set_cpus_milli(1);
    at(kBegin, added);
    event::Event launched;
    launched.mutable_task_launch_intended()->set_node(node);
    launched.mutable_task_launch_intended()->set_task_id("task-" + node);
    at(kBegin, launched);
    at(kBegin, status(node, model::TASK_STATE_RUNNING));
  }
  static event::Event status(const std::string& node, model::TaskState state) {
    event::Event event;
    event.mutable_task_status_changed()->set_node(node);
    event.mutable_task_status_changed()->set_task_id("task-" + node);
    event.mutable_task_status_changed()->set_state(state);
    return event;
  }
  void end(const std::string& node, Time told, Time ended) {
    event::Event event = status(node, model::TASK_STATE_FAILED);
    event.mutable_task_status_changed()->set_ended_at_us(to_us(ended));
    at(told, event);
  }
  /// Of one thousandth of a core, by node.
  Duration cpu(Time from, Time to) {
    const auto totals = UsageView(log_).totals({.from = from, .to = to, .now = to});
    EXPECT_TRUE(totals.has_value());
    return totals->empty() ? Duration{} : Duration{static_cast<std::int64_t>(totals->front().cpu)};
  }
  MemoryEventLog log_;
};

TEST_F(LateEnds, CountFromWhenTheyHappened) {
  EXPECT_EQ(cpu(kBegin, kBegin + hours(6)), hours(4));
  EXPECT_EQ(cpu(kBegin, kBegin + minutes(30)), hours(1));
  EXPECT_EQ(cpu(kBegin, kBegin + hours(2)), hours(3)) << "the range ends before the log goes on";
  EXPECT_EQ(cpu(kBegin + hours(2), kBegin + hours(4)), hours(1));
  EXPECT_EQ(cpu(kBegin + hours(4), kBegin + hours(6)), Duration{});
}

TEST_F(LateEnds, NameTheEventThatTells) {
  auto cursor = UsageView(log_).intervals({.from = kBegin, .to = kBegin + hours(6), .now = kBegin + hours(6)});
  ASSERT_TRUE(cursor.has_value());
  std::vector<std::pair<std::string, std::uint64_t>> ends;
  for (;;) {
    const auto interval = cursor->next();
    ASSERT_TRUE(interval.has_value());
    if (*interval == nullptr) break;
    if ((*interval)->kind == UsageKind::kCpu) ends.emplace_back((*interval)->node, (*interval)->to_seq);
  }
  EXPECT_EQ(ends, (std::vector<std::pair<std::string, std::uint64_t>>{{"data-0", 10}, {"data-1", 9}}));
}

}  // namespace
}  // namespace esaas::store
