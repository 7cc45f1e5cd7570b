// Rules, drains and holds on clusters with very many shards and very long texts. The sizes are such that work which is
// quadratic in them would take billions of steps.

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/fleet/preview/data_moved.h"
#include "reconcilers/nodes/placement/group_constraints.h"
#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/plan/facts/shard_limits.h"
#include "reconcilers/plan/requests/owners_settings.h"
#include "tests/reconcilers/scene.h"

namespace esaas::test {
namespace {

using reconcile::ShardState;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::SizeIs;

/// Each has one shard, with its copies on these nodes.
void add_many_indices(Scene& scene, int count, const std::vector<std::string>& nodes) {
  for (int i = 0; i < count; ++i) {
    reconcile::IndexInfo& index = scene.observation.indices.emplace_back();
    index.name = fmt::format("logs-{:06}", i);
    index.shards = 1;
    index.replicas = static_cast<std::uint32_t>(nodes.size() - 1);
    index.created_version = 2'030'399;
    for (const std::string& node : nodes)
      scene.observation.shards.push_back({index.name, 0, node == nodes.front(), ShardState::kStarted, node, ""});
  }
}

TEST(LargeCluster, TheOneLastCopyIsFoundAndEndsAGrowthInPlace) {
  Scene scene = Scene::at_rest(3);
  add_many_indices(scene, 40'000, {"data-0", "data-1"});
  scene.observation.shards.pop_back();
  const reconcile::Input input = scene.input();
  const reconcile::View view(input);
  EXPECT_FALSE(reconcile::checks::not_the_last_copy(view, scene.node("data-1")));
  EXPECT_THAT(reconcile::checks::not_the_last_copy(view, scene.node("data-0")).value().why,
              HasSubstr("0 of logs-039999"));
  scene.cluster.mutable_spec()->mutable_node_groups(0)->mutable_resources()->set_mem_mib(2048);
  std::string why;
  for (const auto& action : scene.plan().actions) why += action.events.front().place_growth_failed().why();
  EXPECT_THAT(why, HasSubstr("0 of logs-039999"));
}

TEST(LargeCluster, AnUpgradeNamesAHundredOldIndicesAndFindsTheOneThatIsNotListed) {
  Scene scene = Scene::at_rest(3);
  add_many_indices(scene, 60'000, {"data-0"});
  const auto obstacles = reconcile::upgrade_obstacles(scene.cluster, scene.observation, "6.8.23");
  ASSERT_THAT(obstacles, SizeIs(1));
  EXPECT_THAT(obstacles.front(), HasSubstr("logs-000099 and 59900 more were created by Elasticsearch 2.3.3"));
  EXPECT_EQ(reconcile::index_without_version(scene.observation), "");
  scene.observation.indices.pop_back();
  EXPECT_EQ(reconcile::index_without_version(scene.observation), "logs-059999");
}

TEST(LargeCluster, TheDryRunOfReplicasAddsUpAllIndices) {
  Scene scene = Scene::at_rest(3);
  add_many_indices(scene, 60'000, {"data-0"});
  scene.observation.health.set_data_nodes(3);
  scene.observation.asked.stores = true;
  reconcile::NodeStore& store = scene.observation.stores.emplace_back();
  for (const auto& index : scene.observation.indices) store.indices[index.name] = 10;
  model::Request request;
  request.mutable_replicas()->set_replicas(2);
  EXPECT_EQ(reconcile::data_moved(scene.cluster, request, &scene.observation, "").value().most, 2U * 10 * 60'000);
}

TEST(LargeCluster, AllNodesThatLeaveShareOneLookAtTheShards) {
  Scene scene = Scene::at_rest(4);
  add_many_indices(scene, 10, {"data-1", "data-2", "data-3"});
  for (const char* name : {"data-2", "data-3"}) scene.node(name).set_removing(true);
  const reconcile::Input input = scene.input();
  const auto ask = [&](const reconcile::View& view, const char* name) {
    const auto refusal =
        reconcile::first_refusal(reconcile::rules_for(reconcile::Before::kDrain), view, scene.node(name));
    return std::pair(refusal.has_value(), reconcile::copies_to_move(view, scene.node(name)));
  };
  const reconcile::View view(input);
  EXPECT_EQ(ask(view, "data-2"), std::pair(true, 10U));
  scene.observation.shards.clear();
  EXPECT_EQ(ask(view, "data-3"), std::pair(true, 10U)) << "they were not read again";
  EXPECT_EQ(ask(reconcile::View(input), "data-3"), std::pair(false, 0U)) << "but the next pass reads them";
}

std::string why_no_room(const Scene& scene, int staying) {
  std::vector<std::string> names;
  for (int i = 0; i < staying; ++i) names.push_back("new-" + std::to_string(i));
  const auto refusal = reconcile::refuse_shards_without_room(
      scene.observation, {.leaving = {"data-0"}, .staying = {names.begin(), names.end()}});
  return refusal ? refusal->why : "";
}

TEST(LargeCluster, AFilterThatManyIndicesShareIsTriedOnceAndAbridged) {
  Scene scene = Scene::at_rest(3);
  add_many_indices(scene, 1'000, {"data-0"});
  std::string filter = "require._name=data-0";
  for (int i = 0; i < 1'000; ++i) filter += ",x" + std::to_string(i) + "*";
  for (auto& index : scene.observation.indices) index.filters = {filter};
  const std::string why = why_no_room(scene, 900);
  EXPECT_THAT(why, AllOf(HasSubstr("require._name=data-0,x0*"), EndsWith("...) and 990 more. Or keep more nodes.")));
  EXPECT_LT(why.size(), 4'000U);
}

TEST(LargeCluster, FiltersThatAreTooMuchWorkAreLeftToElasticsearchAndTheCopiesStillHaveToMove) {
  Scene scene = Scene::at_rest(3);
  add_many_indices(scene, 2, {"data-0"});
  std::string filter = "require._name=data-0";
  for (int i = 0; i < 1'000'000; ++i) filter += ",*x";
  scene.observation.indices[0].filters = {filter};
  scene.observation.indices[1].filters = {"require._name=data-0"};
  EXPECT_THAT(why_no_room(scene, 900),
              HasSubstr("nodes, of logs-000001 (index.routing.allocation.require._name=data-0)."));
  const reconcile::Input input = scene.input();
  EXPECT_EQ(reconcile::copies_to_move(reconcile::View(input), scene.node("data-0")), 2U);
}

TEST(LargeCluster, TheOwnersExclusionsAreToldFromOursAmongThousands) {
  Scene scene = Scene::at_rest(3);
  scene.cluster.add_exclusions_intended("data-1");
  scene.cluster.add_exclusions_intended("data-2");
  auto& before = *scene.cluster.mutable_owners_exclusions();
  before.set_transient(true);
  before.add_nodes(" data-1");
  model::Setting& setting = scene.observation.transient_settings.emplace().emplace_back();
  setting.set_key("cluster.routing.allocation.exclude._name");
  setting.set_value("data-1");
  for (int i = 0; i < 9'000; ++i) {
    before.add_nodes("old-" + std::to_string(i));
    *setting.mutable_value() += ",data-2";
  }
  scene.observation.excluded_nodes.emplace();
  const reconcile::Input input = scene.input();
  EXPECT_THAT(reconcile::owners_exclusions(reconcile::View(input)).nodes(), testing::ElementsAre("data-1"));
}

TEST(LargeCluster, AHugePatternFromAnOldLogIsNotCompiledAndAllowsNoAgent) {
  Scene scene = Scene::at_rest(3);
  model::NodeGroup group;
  model::Constraint& constraint = *group.add_constraints();
  constraint.set_attribute("@hostname");
  constraint.set_operator_(model::CONSTRAINT_OPERATOR_UNLIKE);
  const reconcile::Input input = scene.input();
  reconcile::ValuesByAttribute values(input.offers, scene.cluster);
  for (const auto& [pattern, allows] : {std::pair(R"(\pL{3}!)", true), std::pair(R"(\pL{300}!)", false)}) {
    constraint.set_value(pattern);
    EXPECT_EQ(reconcile::GroupConstraints(&group, scene.cluster, values).may_ever_use(std::size_t{0}), allows);
  }
}

TEST(LongTexts, OfHoldsAndOutcomesAreAbridged) {
  const Scene scene = Scene::at_rest(1);
  const reconcile::Input input = scene.input();
  const std::string words(5'000'000, 'a');
  reconcile::Draft draft(input);
  draft.hold("once", "", {words, {reconcile::figure("reason", words)}});
  for (int i = 0; i < 3'000; ++i) draft.hold_also("often", "", {"It waits.", {reconcile::figure("purpose", "p")}});
  std::vector<event::Event> events(2);
  events[0].mutable_operation_finished()->set_detail(words);
  events[1].mutable_policy_run_finished()->set_failure(words);
  draft.act("finish", events);
  const reconcile::Plan plan = draft.take();
  EXPECT_EQ(plan.holds.at(0).why.size(), 8'000U);
  EXPECT_EQ(plan.holds.at(0).basis.at(0).value().size(), 2'000U);
  EXPECT_EQ(plan.holds.at(1).why.size(), 8'000U);
  EXPECT_EQ(plan.holds.at(1).basis.size(), 256U);
  EXPECT_EQ(plan.actions.at(0).events.at(0).operation_finished().detail().size(), 64'000U);
  EXPECT_EQ(plan.actions.at(0).events.at(1).policy_run_finished().failure().size(), 8'000U);
}

}  // namespace
}  // namespace esaas::test
