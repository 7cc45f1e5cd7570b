// What keeps a cluster from a later version, and that all of it is told at once, before the start and by the dry run.

#include "reconcilers/nodes/restarts/upgrade_obstacles.h"
#include "core/model/upgrade_path.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/fleet/preview/preview.h"

namespace esaas::reconcile {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr std::uint32_t k246 = 2'040'699;
constexpr std::uint32_t k5616 = 5'061'699;
constexpr std::uint32_t k6823 = 6'082'399;

IndexInfo index(std::string name, std::uint32_t created, bool open = true) {
  return {.name = std::move(name),
          .open = open,
          .shards = 5,
          .replicas = 1,
          .auto_expand_replicas = {},
          .created_version = created};
}

Observation seen(std::vector<IndexInfo> indices) {
  Observation observation;
  observation.health.set_status(model::HEALTH_STATUS_GREEN);
  observation.health.set_data_nodes(3);
  observation.indices = std::move(indices);
  return observation;
}

state::Cluster cluster_of(const std::string& version) {
  state::Cluster cluster;
  cluster.set_name("search");
  cluster.set_phase(state::CLUSTER_PHASE_RUNNING);
  cluster.mutable_spec()->set_version(version);
  model::NodeGroup& group = *cluster.mutable_spec()->add_node_groups();
  group.set_name("data");
  group.add_roles(model::NODE_ROLE_MASTER);
  group.add_roles(model::NODE_ROLE_DATA);
  group.set_count(3);
  return cluster;
}

TEST(UpgradeObstacles, AnIndexThatWasClosedUnderItsGuardIsOpenedBefore5) {
  const auto obstacles = [](const char* guard, bool open, const char* target) {
    IndexInfo books = index("books", k246, open);
    books.initial_shards = guard;
    return upgrade_obstacles(cluster_of("2.4.5"), seen({books}), target);
  };
  EXPECT_THAT(obstacles("+9999", false, "5.6.16"), ElementsAre(HasSubstr("stale shard copy: books")));
  EXPECT_THAT(obstacles("+9999", false, "2.4.6"), IsEmpty());
  EXPECT_THAT(obstacles("+9999", true, "5.6.16"), IsEmpty());
  EXPECT_THAT(obstacles("+9998", false, "5.6.16"), IsEmpty()) << "it was closed before a node stopped";
}

TEST(IndexVersions, AreWrittenAsPeopleDo) {
  EXPECT_EQ(model::creator_of(2'030'399), "Elasticsearch 2.3.3");
  EXPECT_EQ(model::creator_of(k5616), "Elasticsearch 5.6.16");
  EXPECT_EQ(model::creator_of(7'172'899), "Elasticsearch 7.17.28");
}

TEST(IndexVersions, AreOpenedByTheNextMajorVersionAndNoLater) {
  struct Row {
    const char* target;
    std::uint32_t created;
    bool opens;
  };
  for (const Row& row :
       {Row{"5.6.16", 2'030'399, true}, Row{"5.6.16", 1'070'199, false}, Row{"6.8.23", k5616, true},
        Row{"6.8.23", k246, false}, Row{"7.17.28", k6823, true}, Row{"7.17.28", k5616, false},
        Row{"2.4.6", 1'070'199, true}, Row{"6.8.23", 7'172'899, false}, Row{"nonsense", k6823, false}}) {
    EXPECT_EQ(model::can_open(row.target, row.created), row.opens) << row.target << " " << row.created;
  }
}

TEST(UpgradeObstacles, AreAllOldIndicesByTheVersionThatCreatedThem) {
  const auto found = upgrade_obstacles(
      cluster_of("5.6.16"), seen({index("a", k246), index("b", k5616), index("c", 2'030'399), index("d", k246, false)}),
      "6.8.23");
  EXPECT_THAT(
      found,
      ElementsAre(
          "Index c was created by Elasticsearch 2.3.3; Indices a, d (closed) were created by "
          "Elasticsearch 2.4.6: 6.8.23 cannot read them. Reindex each into a new index, or "
          "delete it; a closed one must be opened first. `esaas cluster follower create` reindexes a whole cluster."));
  EXPECT_THAT(upgrade_obstacles(cluster_of("5.6.16"), seen({index("b", k5616)}), "6.8.23"), IsEmpty());
}

TEST(UpgradeObstacles, AreMoreShardsThan7xAllows) {
  Observation many = seen({});
  for (int i = 0; i < 301; ++i) many.indices.push_back(index("i" + std::to_string(i), k6823));
  EXPECT_THAT(upgrade_obstacles(cluster_of("6.8.23"), many, "7.17.28"),
              ElementsAre(AllOf(HasSubstr("has 3010 open shards"), HasSubstr("beyond 3000 on 3 data nodes"),
                                HasSubstr("raise cluster.max_shards_per_node"))));
  EXPECT_THAT(upgrade_obstacles(cluster_of("5.6.16"), many, "6.8.23"), IsEmpty()) << "6.x does not enforce it";
  many.indices.front().open = false;
  EXPECT_THAT(upgrade_obstacles(cluster_of("6.8.23"), many, "7.17.28"), IsEmpty()) << "closed ones do not count";
  many.indices.front().open = true;
  many.persistent_settings.emplace(1);
  many.persistent_settings->front().set_key("cluster.max_shards_per_node");
  many.persistent_settings->front().set_value("2000");
  EXPECT_THAT(upgrade_obstacles(cluster_of("6.8.23"), many, "7.17.28"), IsEmpty());
}

TEST(UpgradeObstacles, AClusterOfThisNameDoesNotRun6x) {
  state::Cluster nodes = cluster_of("5.6.16");
  nodes.set_name("nodes");
  EXPECT_THAT(upgrade_obstacles(nodes, seen({}), "6.8.23"), ElementsAre(HasSubstr("does not start in a cluster")));
  EXPECT_THAT(upgrade_obstacles(nodes, seen({}), "5.6.17"), IsEmpty());
}

TEST(UpgradeObstacles, AnIndexWithoutAVersionIsNoneAndIsNotPassedOver) {
  EXPECT_THAT(upgrade_obstacles(cluster_of("5.6.16"), seen({index("a", 0)}), "6.8.23"), IsEmpty());
  EXPECT_EQ(index_without_version(seen({index("a", 0)})), "a");
  Observation incomplete = seen({index("a", k5616)});
  EXPECT_EQ(index_without_version(incomplete), "");
  incomplete.shards.emplace_back().index = "b";
  EXPECT_EQ(index_without_version(incomplete), "b");
}

TEST(UpgradeObstacles, AreWhatTheDryRunSaysToo) {
  const state::Cluster cluster = cluster_of("5.6.16");
  model::Request request;
  request.mutable_upgrade()->set_version("6.8.23");
  const auto told = [&](const Observation* observation) {
    std::string text;
    for (const std::string& sentence : preview(request, {.cluster = &cluster, .seen = observation}).sentences)
      text += sentence + "\n";
    return text;
  };
  const Observation old = seen({index("logs", k246)});
  EXPECT_THAT(told(&old),
              AllOf(HasSubstr("In the cluster's current state it would be refused:\nIndex logs was created by"),
                    Not(HasSubstr("All indices are checked first"))));
  const Observation good = seen({index("logs", k5616)});
  EXPECT_THAT(told(&good), AllOf(Not(HasSubstr("refused")), HasSubstr("the cluster stays available.")));
  EXPECT_THAT(told(nullptr), HasSubstr("All indices are checked first"));
}

}  // namespace
}  // namespace esaas::reconcile
