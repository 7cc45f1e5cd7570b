// Which groups can be added and removed, and which nodes a new placement moves.

#include "core/commands/groups.h"

#include <gtest/gtest.h>

#include "core/definition/definition.h"
#include "core/definition/steps.h"
#include "core/model/ids.h"
#include "tests/core/requests.h"
#include "tests/core/story.h"

namespace esaas::test {
namespace {

class GroupChanges : public testing::Test, protected Story {
 protected:
  void SetUp() override { given_search(); }

  static command::SubmitOperation scale(model::ScaleNodeGroup request) {
    command::SubmitOperation operation = submit_scale("", 0);
    *operation.request.mutable_scale() = std::move(request);
    return operation;
  }
  static auto add(const std::string& name, model::NodeRole role) {
    return scale(command::addition_of(group(name, {role}, 1), 1));
  }
  static auto drop(const std::string& name) { return scale(command::removal_of(name, "search")); }
  void run(const command::Command& command) {
    accept(command);
    finish_active("search");
  }

  /// One node in the zone of each letter. In the answer, those that have to move are "-".
  std::string after(const std::string& constraints, std::string zones, const std::string& agent = "agent") {
    Story story = *this;
    state::Cluster& search = story.state.clusters.at("search");
    search.clear_nodes();
    for (const char zone : zones) {
      state::Node& node = *search.add_nodes();
      node.set_group("data");
      node.set_place_status(state::PLACE_STATUS_RESERVED);
      node.mutable_place()->set_agent_id(agent);
      node.mutable_place()->set_volume_id(std::to_string(search.nodes_size()));
      node.mutable_place()->set_zone(std::string(1, zone));
    }
    story.accept(submit_json(R"({"resize": {"group": "data", "placement": {"constraints": [)" + constraints + "]}}}"));
    for (std::size_t at = 0; at < zones.size(); ++at) {
      if (search.nodes(static_cast<int>(at)).place().has_outdated()) zones[at] = '-';
    }
    return zones;
  }
  static std::string rule(const std::string& how, const std::string& value = "", const std::string& of = "@zone") {
    return R"({"attribute": ")" + of + R"(", "operator": ")" + how + R"(", "value": ")" + value + "\"}";
  }
};

TEST_F(GroupChanges, OnlyNodesThatBreakANewConstraintMove) {
  EXPECT_EQ(after(rule("like", "[ab]"), "abc"), "ab-");
  EXPECT_EQ(after(rule("unlike", "a"), "abc"), "-bc");
  EXPECT_EQ(after(rule("unique"), "aba"), "ab-");
  EXPECT_EQ(after(rule("max_per", "2"), "aaab"), "aa-b");
  EXPECT_EQ(after(rule("cluster") + "," + rule("unlike", "a"), "abcb"), "-b-b");
  EXPECT_EQ(after(rule("group_by"), "aabb"), "aabb");
  EXPECT_EQ(after(rule("group_by"), "aaab"), "aa-b");
  EXPECT_EQ(after(rule("group_by", "3"), "aabb"), "aab-");
  EXPECT_EQ(after(rule("group_by", "5"), "aab"), "a-b");
}

TEST_F(GroupChanges, OnKubernetesANewConstraintOnALabelMovesEveryNode) {
  EXPECT_EQ(after(rule("unlike", "r1", "rack"), "abc"), "abc");
  EXPECT_EQ(after(rule("unlike", "r1", "rack"), "abc", "machine@kube"), "---");
  run(submit_json(R"({"resize": {"group": "data", "placement": {"constraints": [)" + rule("unique", "", "rack") +
                  "]}}}"));
  EXPECT_EQ(after(rule("unique", "", "rack") + "," + rule("unlike", "a"), "abc", "machine@kube"), "-bc");
  EXPECT_EQ(after("", "abc", "machine@kube"), "abc");
}

TEST_F(GroupChanges, MastersAndATierForNewIndicesMustRemain) {
  EXPECT_EQ(refusal(drop("data")).rule, "needs_master_eligible_node");
  run(add("master", model::NODE_ROLE_MASTER));
  run(add("warm", model::NODE_ROLE_WARM));
  EXPECT_EQ(refusal(drop("data")).rule, "needs_data_node");
  run(add("hot", model::NODE_ROLE_HOT));
  EXPECT_EQ(refusal(scale(command::removal_of("data", ""))).field, "confirm");
  run(drop("data"));
  EXPECT_EQ(refusal(drop("hot")).rule, "needs_data_node");
  EXPECT_EQ(refusal(submit_scale("data", 1)).rule, "known_group");
  EXPECT_EQ(definition::definition_of(cluster()).spec().node_groups_size(), 3);
}

TEST_F(GroupChanges, RefuseWhatIsNoNewGroup) {
  EXPECT_EQ(refusal(add("data", model::NODE_ROLE_DATA)).rule, "unique");
  EXPECT_EQ(refusal(add("proxy", model::NODE_ROLE_PROXY)).field, "add.roles");
  EXPECT_EQ(refusal(add("kibana", model::NODE_ROLE_DATA)).rule, "companion_name");
  EXPECT_EQ(refusal(submit_json(R"({"scale": {"group": "data", "count": 1, "remove": true}})")).field, "remove");
  for (int more = 1; more < 16; ++more) run(add("g" + std::to_string(more), model::NODE_ROLE_DATA));
  EXPECT_EQ(refusal(add("last", model::NODE_ROLE_DATA)).rule, "node_groups_max");
  run(drop("g1"));
  run(add("last", model::NODE_ROLE_DATA));
}

TEST_F(GroupChanges, AKeptVolumeKeepsItsRolesAndBringsItsGroupBack) {
  run(add("more", model::NODE_ROLE_DATA));
  run(drop("more"));
  EXPECT_EQ(refusal(add("more", model::NODE_ROLE_COORDINATING)).rule, "name_keeps_roles");
  EXPECT_TRUE(when(add("more", model::NODE_ROLE_WARM)));
  model::Kept& kept = *state.clusters.at("search").mutable_kept()->add_items();
  kept.set_name(model::volume_id("search", "more-0", state.seq(), ""));
  kept.mutable_volume()->set_volume_id(kept.name());
  EXPECT_EQ(refusal(add("more", model::NODE_ROLE_WARM)).rule, "name_keeps_roles");
  accept(submit_json(R"({"restore_kept": {"name": ")" + kept.name() + "\"}}"));
  EXPECT_EQ(definition::definition_of(cluster()).spec().node_groups().at(1).count(), 1U);
}

TEST_F(GroupChanges, RulesMayNameAQueuedTierAndMustGoWithIt) {
  const auto rules = submit_json(R"({"lifecycle": {"rules": [{"indices": "logs", "warm_after_s": 3600}]}})");
  EXPECT_EQ(refusal(rules).rule, "has_tier");
  accept(submit_scale("data", 4));
  accept(add("warm", model::NODE_ROLE_WARM));
  accept(rules);
  finish_active("search");
  model::Definition wanted = definition::definition_of(cluster());
  const auto refused = [&] {
    const auto steps = definition::steps_to(&cluster(), wanted, nullptr);
    return steps ? "" : steps.error().field;
  };
  wanted.mutable_spec()->mutable_node_groups(1)->set_name("tepid");
  EXPECT_EQ(refused(), "");
  wanted.mutable_spec()->mutable_node_groups()->RemoveLast();
  EXPECT_EQ(refused(), "lifecycle[0].warm_after_s");
  wanted.clear_lifecycle();
  EXPECT_EQ(refused(), "");
  wanted.add_autoscaling()->set_group("warm");
  EXPECT_EQ(refused(), "autoscaling[0]");
}

TEST_F(GroupChanges, ATierIsEmptiedBeforeItIsResized) {
  run(add("warm", model::NODE_ROLE_WARM));
  model::Definition wanted = definition::definition_of(cluster());
  wanted.mutable_spec()->mutable_node_groups(1)->set_count(0);
  wanted.mutable_spec()->mutable_node_groups(1)->set_disk_type("ssd");
  const auto steps = definition::steps_to(&cluster(), wanted, nullptr).value();
  ASSERT_EQ(steps.size(), 2U);
  EXPECT_EQ(steps[0].what, "warm: count from 1 to 0");
  EXPECT_EQ(steps[1].what, "warm: disk_type from none to ssd");
}

TEST_F(GroupChanges, TheQuotaMustHoldTheOldAndAllNewGroupsAtOnce) {
  model::Quantities& limit = *state.head.mutable_tenants(0)->mutable_quota()->mutable_limit();
  accept(submit_json(R"({"restart": {}})"));
  const command::DefineCluster regroup{
      "search", {add("master", model::NODE_ROLE_MASTER), add("hot", model::NODE_ROLE_HOT), drop("data")}};
  limit.set_cpus_milli(4000);
  EXPECT_EQ(refusal(regroup).rule, "tenant_quota");
  limit.set_cpus_milli(5000);
  EXPECT_TRUE(when(regroup));
}

}  // namespace
}  // namespace esaas::test
