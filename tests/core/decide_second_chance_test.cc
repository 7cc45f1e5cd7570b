// Requests about a second chance: delete with and without one, undelete, protect, restore and purge.
#include <gmock/gmock.h>

#include "core/commands/admission.h"
#include "core/commands/second_chance.h"
#include "core/model/platforms.h"
#include "core/model/rule_ids.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

using ::testing::HasSubstr;

class DecideSecondChanceTest : public testing::Test {
 protected:
  static constexpr const char* kKeptVolume = "search.data-7.volume-9";

  DecideSecondChanceTest() { story_.given_search(); }

  static command::SubmitOperation delete_keeping(std::uint32_t keep_s) {
    command::SubmitOperation command = submit_delete("search");
    command.request.mutable_delete_()->set_keep_s(keep_s);
    return command;
  }
  static command::SubmitOperation undelete() { return submit_json(R"({"undelete":{}})"); }
  static command::SubmitOperation restore(const std::string& name) {
    return submit_json(R"({"restore_kept":{"name":")" + name + R"("}})");
  }
  static command::SubmitOperation purge(const std::string& confirm) {
    return submit_json(R"({"purge_kept":{"name":")" + std::string(kKeptVolume) + R"(","confirm":")" + confirm + "\"}}");
  }

  void retain(std::uint32_t keep_s) { story_.accept(command::SetTenantRetention{"shop", keep_s, ""}); }
  void become_operator() { story_.caller = {"tok-shop", "shop", model::TOKEN_ROLE_OPERATOR, "127.0.0.1:5001"}; }

  void keep_volume() {
    event::Event event;
    event.set_cluster("search");
    event.mutable_kept_began()->mutable_kept()->set_name(kKeptVolume);
    event.mutable_kept_began()->mutable_kept()->mutable_volume()->set_volume_id(kKeptVolume);
    story_.fold(event);
  }

  [[nodiscard]] bool is_deleting() const { return story_.cluster().phase() == state::CLUSTER_PHASE_DELETING; }
  [[nodiscard]] Duration kept_for() const { return from_us(story_.cluster().deleted().until_at_us()) - story_.now; }

  Story story_;
};

TEST_F(DecideSecondChanceTest, ADeleteIsImmediateUntilTheTenantChooses) {
  story_.accept(submit_delete("search"));
  EXPECT_TRUE(is_deleting());
  EXPECT_EQ(story_.refusal(undelete()).rule, "cluster_not_deleting");
}

TEST_F(DecideSecondChanceTest, ADeleteTakesBackTheConfigurationThatItInterrupts) {
  story_.accept(submit_json(R"({"configure":{"group":"data","settings":[{"key":"node.note","value":"untried"}]}})"));
  ASSERT_EQ(story_.cluster().spec().node_groups(0).settings_size(), 1);
  story_.accept(delete_keeping(3600));
  EXPECT_EQ(story_.cluster().spec().node_groups(0).settings_size(), 0);
}

TEST_F(DecideSecondChanceTest, APlainDeleteKeepsTheClusterAsLongAsItsTenantChose) {
  retain(3600);
  become_operator();
  story_.accept(submit_delete("search"));
  EXPECT_FALSE(is_deleting());
  EXPECT_EQ(kept_for(), std::chrono::hours{1});
}

TEST_F(DecideSecondChanceTest, ATenantCanGoBackToImmediateDeletes) {
  retain(3600);
  retain(0);
  story_.accept(submit_delete("search"));
  EXPECT_TRUE(is_deleting());
}

TEST_F(DecideSecondChanceTest, OnlyAnAdministratorShortensWhatTheTenantChose) {
  retain(3600);
  EXPECT_TRUE(story_.when(delete_keeping(0)).has_value());
  become_operator();
  EXPECT_EQ(story_.refusal(delete_keeping(0)).rule, "tenant_retention");
  EXPECT_EQ(story_.refusal(delete_keeping(3599)).code, ErrorCode::kPermissionDenied);
  story_.accept(delete_keeping(7200));
  EXPECT_EQ(kept_for(), std::chrono::hours{2});
  EXPECT_EQ(story_.refusal(delete_keeping(0)).rule, "tenant_retention");
}

TEST_F(DecideSecondChanceTest, TheTimeIsBoundedAndOtherTenantsAreOutOfReach) {
  EXPECT_EQ(story_.refusal(delete_keeping(command::kKeepSecondsMax + 1)).field, "keep_s");
  EXPECT_EQ(story_.refusal(command::SetTenantRetention{"shop", command::kKeepSecondsMax + 1, ""}).field, "keep_s");
  story_.caller.tenant = "bank";
  EXPECT_EQ(story_.refusal(command::SetTenantRetention{"shop", 60, ""}).code, ErrorCode::kNotFound);
}

TEST_F(DecideSecondChanceTest, ADeletedClusterRefusesChangesAndKeepsItsName) {
  story_.accept(delete_keeping(3600));
  story_.finish_active("search");
  for (const auto& command : {submit_scale("data", 5), submit_resume(), submit_delete("search")}) {
    const Error error = story_.refusal(command);
    EXPECT_EQ(error.rule, "cluster_not_deleted");
    EXPECT_THAT(error.detail, HasSubstr("esaas cluster undelete search"));
  }
  EXPECT_THAT(story_.refusal(submit(create_search())).detail, HasSubstr("deleted but still kept"));
  story_.accept(delete_keeping(0));
  EXPECT_TRUE(is_deleting());
}

TEST_F(DecideSecondChanceTest, ADeletedClusterCountsOnlyWithItsDisk) {
  const auto before = command::wanted_by_tenant(story_.state, "shop");
  story_.accept(delete_keeping(3600));
  const auto after = command::wanted_by_tenant(story_.state, "shop");
  EXPECT_EQ(after.disk_mib, before.disk_mib);
  EXPECT_EQ(after.cpus_milli, 0U);
  EXPECT_EQ(after.mem_mib, 0U);
}

TEST_F(DecideSecondChanceTest, AnUndeleteDoesNotWaitForTheDeleteToEnd) {
  EXPECT_EQ(story_.refusal(undelete()).rule, "changes_something");
  story_.accept(delete_keeping(3600));
  story_.accept(undelete());
  EXPECT_EQ(story_.cluster().phase(), state::CLUSTER_PHASE_RUNNING);
  EXPECT_FALSE(story_.cluster().has_deleted());
  EXPECT_TRUE(story_.operation(story_.cluster().active_operation()).request().has_undelete());
}

TEST_F(DecideSecondChanceTest, AProtectedClusterIsNotDeletedUntilItIsUnprotected) {
  story_.accept(submit_json(R"({"protect":{"enabled":true}})"));
  story_.finish("search", story_.cluster().side_operations(0));
  for (const auto& command : {submit_delete("search"), delete_keeping(0), delete_keeping(3600)})
    EXPECT_EQ(story_.refusal(command).rule, "cluster_not_protected");
  EXPECT_TRUE(story_.when(submit_scale("data", 5)).has_value());
  EXPECT_EQ(story_.refusal(submit_json(R"({"protect":{}})")).rule, "required");
  story_.accept(submit_json(R"({"protect":{"enabled":false}})"));
  story_.accept(submit_delete("search"));
  EXPECT_TRUE(is_deleting());
}

TEST_F(DecideSecondChanceTest, ARestoreDoesNotQueueBehindWhatWaitsForItsData) {
  keep_volume();
  const auto starts_next = [this](model::HealthStatus status) {
    event::Event event;
    event.set_cluster("search");
    event.mutable_cluster_health_changed()->mutable_after()->set_status(status);
    story_.fold(event);
    return command::start_next_operation(story_.state, story_.cluster(), {story_.now, {}, story_.state.seq() + 1});
  };
  story_.accept(submit_scale("data", 4));
  story_.accept(restore(kKeptVolume));
  EXPECT_THAT(starts_next(model::HEALTH_STATUS_RED), testing::IsEmpty()) << "nothing holds the operation";
  event::Event held;
  held.set_cluster("search");
  held.mutable_hold_began()->set_rule(rule::kClusterIsNotRed);
  story_.fold(held);
  EXPECT_THAT(starts_next(model::HEALTH_STATUS_YELLOW), testing::IsEmpty());
  const auto events = starts_next(model::HEALTH_STATUS_RED);
  ASSERT_THAT(kinds_of(events), testing::Contains("kept_volume_assigned"));
  EXPECT_THAT(events[0].operation_finished().detail(), HasSubstr("may need the volume"));
}

TEST(NodeThatSwaps, TheOnlyMasterKeepsItsVolumeBesideThatOfAFormerPeer) {
  state::Cluster cluster;
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  state::Node& node = *cluster.add_nodes();
  node.set_name("data-0");
  node.set_group("data");
  node.mutable_place()->set_volume_id("search.data-0.volume-50");
  const auto swaps_for = [&](const char* volume) {
    model::Kept kept;
    kept.set_name(volume);
    return command::node_that_swaps(cluster, kept) != nullptr;
  };
  EXPECT_FALSE(swaps_for("search.data-2.volume-90"));
  EXPECT_TRUE(swaps_for("search.data-0.volume-9"));
  EXPECT_TRUE(swaps_for("search.data-0.volume-90")) << "it has left that one for its first";
  node.mutable_place()->set_agent_id(model::agent_id_on(model::kOutside, "old-host"));
  EXPECT_FALSE(swaps_for("search.data-0.volume-90")) << "only its owner can start an old node";
}

TEST(NodeThatSwaps, FromVersion7AMasterThatHasNeverRunDoesNotCount) {
  state::Cluster cluster;
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  for (const char* name : {"data-0", "data-1"}) {
    state::Node& node = *cluster.add_nodes();
    node.set_name(name);
    node.set_group("data");
  }
  cluster.mutable_nodes(0)->set_ever_joined(true);
  model::Kept kept;
  kept.set_name("search.data-0.volume-9");
  cluster.mutable_spec()->set_version("6.8.23");
  EXPECT_EQ(command::node_that_swaps(cluster, kept), nullptr);
  cluster.mutable_spec()->set_version("7.17.28");
  EXPECT_EQ(command::node_that_swaps(cluster, kept), &cluster.nodes(0));
  cluster.mutable_nodes(1)->set_attempt(1);
  EXPECT_EQ(command::node_that_swaps(cluster, kept), nullptr);
}

TEST(NodeThatSwaps, AMasterReturnsToItsLostVolumeIfTheClusterHasNotAnsweredSince) {
  state::Cluster cluster;
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  for (const char* name : {"data-0", "data-1"}) {
    state::Node& node = *cluster.add_nodes();
    node.set_name(name);
    node.set_group("data");
  }
  model::Kept kept;
  kept.set_name("search.data-1.volume-9");
  kept.set_since_at_us(20);
  cluster.mutable_nodes(1)->set_lost_volume_id(kept.name());
  cluster.set_health_since_at_us(10);
  EXPECT_EQ(command::node_that_swaps(cluster, kept), &cluster.nodes(1));
  cluster.set_health_since_at_us(30);
  EXPECT_EQ(command::node_that_swaps(cluster, kept), nullptr) << "its new volume may have shards";
  cluster.set_health_since_at_us(10);
  cluster.mutable_health()->set_status(model::HEALTH_STATUS_RED);
  EXPECT_EQ(command::node_that_swaps(cluster, kept), nullptr);
}

TEST_F(DecideSecondChanceTest, OnlyWhatIsKeptIsRestoredOrPurged) {
  EXPECT_EQ(story_.refusal(restore(kKeptVolume)).code, ErrorCode::kNotFound);
  EXPECT_EQ(story_.refusal(purge("search")).code, ErrorCode::kNotFound);
  keep_volume();
  EXPECT_TRUE(story_.when(restore(kKeptVolume)).has_value());
  EXPECT_TRUE(story_.when(purge("search")).has_value());
  EXPECT_EQ(story_.refusal(purge("other")).field, "confirm");
  event::Event purged;
  purged.set_cluster("search");
  purged.mutable_kept_purged()->set_name(kKeptVolume);
  story_.fold(purged);
  EXPECT_THAT(story_.refusal(restore(kKeptVolume)).detail, HasSubstr("is being destroyed"));
}

}  // namespace
}  // namespace esaas::test
