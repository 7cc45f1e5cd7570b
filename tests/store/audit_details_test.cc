// What the audit says in words, and the values before and after.

#include "store/views/audit_details.h"

#include <gtest/gtest.h>

#include "core/events/event.pb.h"
#include "tests/store/memory_event_log.h"

namespace esaas::store {
namespace {

class AuditDetailsTest : public ::testing::Test {
 protected:
  event::Event& event(const std::string& operation = {}) {
    event::Event& made = batch_.events.emplace_back();
    made.set_seq(batch_.events.size());
    made.set_time_at_us(static_cast<std::int64_t>(batch_.events.size()));
    made.set_operation_id(operation);
    made.set_cluster("search");
    made.mutable_actor()->set_kind(event::ACTOR_KIND_USER);
    return made;
  }
  /// Of the action that is the event `seq`.
  AuditDetails details(std::uint64_t seq) {
    if (log_.last_seq() == 0) {
      EXPECT_TRUE(log_.append(std::move(batch_)).has_value());
    }
    const auto page = AuditView(log_).list({.newest_first = false});
    for (const AuditEntry& entry : page->entries) {
      if (entry.seq == seq) return *details_of(log_, entry);
    }
    return {.what = "no action", .before = {}, .after = {}};
  }

  Batch batch_;
  MemoryEventLog log_;
};

TEST_F(AuditDetailsTest, OfAnOperationAreWhatItBeganWith) {
  auto& requested = *event("op-1").mutable_operation_requested();
  requested.set_id("op-1");
  requested.mutable_request()->mutable_scale()->set_group("data");
  requested.mutable_request()->mutable_scale()->set_count(5);
  event("op-1").mutable_operation_started()->set_id("op-1");
  auto& scaled = *event("op-1").mutable_node_group_scaled();
  scaled.set_group("data");
  scaled.set_count_before(3);
  scaled.set_count_after(5);
  auto& health = *event("op-1").mutable_cluster_health_changed();
  health.mutable_before()->set_nodes(3);
  health.mutable_after()->set_nodes(5);
  const AuditDetails found = details(1);
  EXPECT_EQ(found.what, "scale: group data, count 5");
  EXPECT_EQ(found.before, "count 3");
  EXPECT_EQ(found.after, "count 5") << "the cluster's health is nobody's change";
}

TEST_F(AuditDetailsTest, OfASettingAreItsKeyAndValues) {
  event("op-1").mutable_operation_requested()->mutable_request()->mutable_settings();
  auto& asked = *event("op-1").mutable_elasticsearch_request_intended();
  auto& change = *asked.add_changes();
  change.set_scope("persistent");
  change.set_key("search.max_buckets");
  change.set_before("10000");
  change.set_after("20000");
  const AuditDetails found = details(1);
  EXPECT_EQ(found.before, "search.max_buckets 10000");
  EXPECT_EQ(found.after, "search.max_buckets 20000");
}

TEST_F(AuditDetailsTest, OfOtherActionsAreInTheirEvent) {
  auto& budget = *event().mutable_budget_set();
  budget.set_tenant("shop");
  budget.mutable_after()->set_currency("EUR");
  budget.mutable_after()->set_monthly_minor(500);
  const AuditDetails found = details(1);
  EXPECT_EQ(found.what, "The budget of tenant shop was set.");
  EXPECT_EQ(found.before, "");
  EXPECT_NE(found.after.find("currency EUR"), std::string::npos) << found.after;
}

}  // namespace
}  // namespace esaas::store
