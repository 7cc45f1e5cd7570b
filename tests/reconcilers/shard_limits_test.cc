// What the data nodes that stay can not take is said before anything moves.

#include "reconcilers/plan/facts/shard_limits.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/nodes/rules/node_rules.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using testing::AllOf;
using testing::HasSubstr;

/// Three data nodes of 7.17.28; each index has one shard on each node.
struct Limits {
  Limits() : scene(Scene::at_rest(3)) {
    scene.cluster.mutable_spec()->set_version("7.17.28");
    scene.observation.persistent_settings.emplace();
    scene.observation.transient_settings.emplace();
  }

  reconcile::IndexInfo& spread(const std::string& name) {
    for (std::uint32_t i = 0; i < 3; ++i) {
      scene.observation.shards.push_back({name, i, true, ShardState::kStarted, "data-" + std::to_string(i), ""});
    }
    reconcile::IndexInfo& index = scene.observation.indices.emplace_back();
    index.name = name;
    index.shards = 3;
    return index;
  }

  /// One shard with a copy on every node.
  reconcile::IndexInfo& everywhere(const std::string& name) {
    for (std::uint32_t i = 0; i < 3; ++i) {
      scene.observation.shards.push_back({name, 0, i == 0, ShardState::kStarted, "data-" + std::to_string(i), ""});
    }
    reconcile::IndexInfo& index = scene.observation.indices.emplace_back();
    index.name = name;
    index.shards = 1;
    index.replicas = 2;
    return index;
  }

  void set(const char* key, const char* value) {
    model::Setting& setting = scene.observation.persistent_settings->emplace_back();
    setting.set_key(key);
    setting.set_value(value);
  }

  /// Why the data nodes may not be so few; empty: they may.
  [[nodiscard]] std::string refused(std::uint32_t count = 2) const {
    model::Request request;
    request.mutable_scale()->set_group("data");
    request.mutable_scale()->set_count(count);
    const auto refusal = reconcile::refuse_scale_in(scene.cluster, request, scene.observation);
    return refusal ? refusal->why : std::string();
  }

  /// The first rule that keeps data-2 from being excluded, and what it says.
  std::string held() {
    scene.node("data-2").set_removing(true);
    const reconcile::Input input = scene.input();
    const auto refusal = reconcile::first_refusal(reconcile::rules_for(reconcile::Before::kDrain),
                                                  reconcile::View(input), scene.node("data-2"));
    return refusal ? std::string(refusal->rule) + ": " + refusal->refusal.why : std::string();
  }

  Scene scene;
};

TEST(ShardLimits, RefuseNothingWhereThereIsRoom) {
  Limits limits;
  limits.spread("logs").shards_per_node_max = 2;
  limits.set("cluster.routing.allocation.total_shards_per_node", "-1");
  EXPECT_EQ(limits.refused(), "");
  EXPECT_EQ(limits.refused(4), "");
  EXPECT_EQ(limits.held(), "");
}

TEST(ShardLimits, OfAnIndexRefuseAScaleInAndNameAllIndices) {
  Limits limits;
  limits.spread("logs").shards_per_node_max = 1;
  limits.spread("shop").shards_per_node_max = 1;
  EXPECT_THAT(limits.refused(),
              AllOf(HasSubstr("total_shards_per_node of logs (1), shop (1)."), HasSubstr("2 data nodes that stay")));
  EXPECT_THAT(limits.held(), AllOf(HasSubstr("too_few_nodes_for_replicas: "), HasSubstr("logs (1), shop (1)")));
}

TEST(ShardLimits, CountOnlyTheNodesOfTheTierThatAnIndexWants) {
  reconcile::Observation seen;
  reconcile::IndexInfo& index = seen.indices.emplace_back();
  index.name = "logs";
  index.shards = 1;
  seen.shards = {{"logs", 0, true, ShardState::kStarted, "warm-0", ""}};
  reconcile::Departure nodes{{"warm-0"}, {"data-0"}, {{"warm-0", "warm"}, {"data-0", "hot"}}};
  for (const char* filter : {"require.tier=warm", "include._tier_preference=data_warm,data_hot"}) {
    index.filters = {filter};
    EXPECT_TRUE(reconcile::refuse_shards_without_room(seen, nodes)) << filter;
  }
  index.filters = {"require.tier=hot"};
  EXPECT_FALSE(reconcile::refuse_shards_without_room(seen, nodes));
}

TEST(ShardLimits, OfTheClusterRefuseAScaleIn) {
  Limits limits;
  limits.spread("logs");
  limits.set("cluster.routing.allocation.total_shards_per_node", "1");
  EXPECT_THAT(limits.refused(), HasSubstr("total_shards_per_node is 1, which leaves room for 0 of 1 copies"));
}

TEST(ShardLimits, FiltersThatWantANodeThatLeavesRefuseIt) {
  Limits limits;
  limits.spread("logs").filters = {"include._name=data-2"};
  EXPECT_THAT(limits.refused(), HasSubstr("logs (index.routing.allocation.include._name=data-2)"));
  limits.scene.observation.indices[0].filters = {"include._name=data-2", "include.rack=a"};
  EXPECT_EQ(limits.refused(), "") << "nobody knows who has this rack";
  limits.scene.observation.indices[0].filters = {"exclude._name=data-2"};
  EXPECT_EQ(limits.refused(), "");
}

TEST(ShardLimits, TooManyReplicasAreWaitedForAndAllNamedTheMostCopiesFirst) {
  Limits limits;
  limits.everywhere("a");
  for (std::uint32_t shard = 1; shard < 3; ++shard) {
    for (const char* node : {"data-0", "data-1", "data-2"}) {
      limits.scene.observation.shards.push_back({"b", shard, false, ShardState::kStarted, node, ""});
    }
  }
  EXPECT_EQ(limits.refused(), "") << "they can be lowered meanwhile";
  EXPECT_THAT(limits.held(), HasSubstr("of b (3 copies of a shard), a (3 copies of a shard)."));
  for (int i = 0; i < 12; ++i) limits.everywhere("c" + std::to_string(i));
  EXPECT_THAT(limits.held(), HasSubstr(" and 4 more."));
}

TEST(ShardLimits, AnIndexThatFollowsTheNumberOfNodesIsInNobodysWay) {
  Limits limits;
  limits.everywhere("all").auto_expand_replicas = "0-all";
  EXPECT_EQ(limits.held(), "");
  const reconcile::Input input = limits.scene.input();
  EXPECT_EQ(reconcile::copies_to_move(reconcile::View(input), limits.scene.node("data-2")), 0U);
  limits.scene.observation.shards[0].state = ShardState::kInitializing;
  EXPECT_EQ(reconcile::copies_to_move(reconcile::View(input), limits.scene.node("data-2")), 1U) << "it is needed yet";
}

TEST(ShardLimits, AClusterThatTakesNoIndexAfterwardsIsRefusedFrom7On) {
  Limits limits;
  limits.spread("logs");
  limits.spread("shop");
  limits.set("cluster.max_shards_per_node", "3");
  EXPECT_THAT(limits.refused(), HasSubstr("6 shards are open, and 2 data nodes may have 6"));
  limits.scene.observation.indices[1].open = false;
  EXPECT_EQ(limits.refused(), "");
  limits.scene.observation.indices[1].open = true;
  limits.scene.cluster.mutable_spec()->set_version("6.8.23");
  EXPECT_EQ(limits.refused(), "");
}

TEST(ShardLimits, SaysHowManyCopiesAreLeftAnewWhenHalfOfThemAreGone) {
  Limits limits;
  state::Node& node = limits.scene.node("data-2");
  node.set_removing(true);
  const auto say = [&](std::uint32_t copies) {
    limits.scene.observation.shards.clear();
    for (std::uint32_t i = 0; i < copies; ++i) {
      limits.scene.observation.shards.push_back({"logs", i, true, ShardState::kStarted, "data-2", ""});
    }
    const reconcile::Input input = limits.scene.input();
    const reconcile::Refusal refusal = reconcile::refuse_while_moving(reconcile::View(input), node);
    limits.scene.cluster.clear_holds();
    state::Hold& hold = *limits.scene.cluster.add_holds();
    hold.set_rule(rule::kDrainWaitsForShards);
    hold.set_node("data-2");
    hold.set_why(refusal.why);
    hold.set_since_at_us(to_us(limits.scene.now));
    for (const auto& figure : refusal.basis) *hold.add_basis() = figure;
    return refusal.why;
  };
  EXPECT_THAT(say(12), HasSubstr("at most 12 copies"));
  EXPECT_THAT(say(7), HasSubstr("at most 12 copies"));
  EXPECT_THAT(say(6), HasSubstr("at most 6 copies"));
  EXPECT_THAT(say(9), HasSubstr("at most 9 copies"));
  EXPECT_THAT(say(0), HasSubstr("at most 9 copies")) << "the hold goes on until it is seen once more";
  limits.scene.cluster.mutable_spec()->set_version("2.4.6");
  limits.scene.cluster.mutable_holds(0)->set_since_at_us(to_us(limits.scene.now - std::chrono::hours{5}));
  EXPECT_THAT(say(9), testing::EndsWith("are left on this one.")) << "a long drain is not a stalled one";
  model::Transfer& transfer = *limits.scene.cluster.mutable_transfers()->mutable_shards();
  transfer.set_stalled(true);
  transfer.set_why("The disk is full.");
  EXPECT_EQ(say(9), "The node's shards are not moving. The disk is full.");
}

TEST(ShardLimits, AShardThatWaitsForAMajorityOfCopiesNamesTheWayOut) {
  Limits limits;
  limits.scene.observation.shards.push_back({"reopened", 0, true, ShardState::kUnassigned, "", ""});
  reconcile::IndexInfo& index = limits.scene.observation.indices.emplace_back();
  index.name = "reopened";
  const auto told = [&](const std::string& version, std::uint32_t replicas) {
    limits.scene.cluster.mutable_spec()->set_version(version);
    index.replicas = replicas;
    const reconcile::Input input = limits.scene.input();
    return reconcile::why_unassigned(reconcile::View(input));
  };
  EXPECT_THAT(told("2.3.3", 2), HasSubstr("a shard of reopened only when it finds a majority"));
  EXPECT_EQ(told("2.3.3", 1), "");
  EXPECT_EQ(told("5.6.16", 2), "");
  index.initial_shards = "all";
  EXPECT_EQ(told("2.3.3", 2), "") << "it waits for its newest copy";
}

TEST(ShardLimits, ShardsThatSettingsKeepUnassignedNameThem) {
  Limits limits;
  limits.spread("logs");
  limits.scene.observation.shards.push_back({"stuck", 0, true, ShardState::kUnassigned, "", ""});
  reconcile::IndexInfo& stuck = limits.scene.observation.indices.emplace_back();
  stuck.name = "stuck";
  const reconcile::Input input = limits.scene.input();
  EXPECT_EQ(reconcile::why_unassigned(reconcile::View(input)), "");
  stuck.filters = {"require.box=hot"};
  EXPECT_THAT(reconcile::why_unassigned(reconcile::View(input)),
              HasSubstr("stuck (index.routing.allocation.require.box=hot)"));
  limits.scene.observation.allocation_enable = "none";
  EXPECT_THAT(reconcile::why_unassigned(reconcile::View(input)),
              HasSubstr("cluster.routing.allocation.enable was set to none"));
  limits.scene.observation.health.set_status(model::HEALTH_STATUS_RED);
  const auto refusal = reconcile::first_refusal(reconcile::rules_for(reconcile::Before::kDrain), reconcile::View(input),
                                                limits.scene.node("data-2"));
  ASSERT_TRUE(refusal);
  EXPECT_THAT(refusal->refusal.why, AllOf(HasSubstr("red"), HasSubstr("stuck"), HasSubstr("none")));
}

}  // namespace
}  // namespace esaas::test
