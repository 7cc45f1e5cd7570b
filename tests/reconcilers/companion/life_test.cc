// Companions with a kind, from the request to their removal.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "core/base/proto_json.h"
#include "core/commands/companions.h"
#include "core/commands/corrections.h"
#include "core/model/address.h"
#include "core/state/companions.h"
#include "reconcilers/companions/built_in.h"
#include "tests/reconcilers/world.h"

namespace esaas::reconcile {
namespace {

using test::World;

/// An indexer, with these members in place of the usual ones.
model::Request indexer(const std::string& members) {
  auto body = boost::json::parse(R"({"name":"indexer","kind":"rsyslog","kafka":{"name":"logs","topics":["app"]}})");
  const auto changes = boost::json::parse('{' + members + '}');
  for (const auto& [key, value] : changes.as_object()) body.as_object()[key] = value;
  model::Request request;
  EXPECT_TRUE(from_json(body.as_object(), *request.mutable_set_companion())) << members;
  return request;
}

model::Request into(const std::string& index) {
  return indexer(R"("parameters":[{"key":"index","value":")" + index + "\"}]");
}

class CompanionLife : public testing::Test {
 protected:
  CompanionLife() {
    catalogue_->kinds = companion::built_in_kinds();
    catalogue_->kafkas = {{.name = "logs", .tenants = {"shop"}}, {.name = "private", .tenants = {"bank"}}};
    world_.settings.companions = catalogue_;
    world_.create({World::group("data", 3)});
    EXPECT_TRUE(world_.settle());
  }

  static std::string index_of(const state::Node& node) {
    return node.task().inputs().definition().companion().parameters(0).value();
  }

  /// The index of each healthy instance.
  [[nodiscard]] std::multiset<std::string> healthy() const {
    std::multiset<std::string> indices;
    for (const state::Node& node : world_.cluster().nodes()) {
      if (node.group() == "indexer" && node.task().joined()) indices.insert(index_of(node));
    }
    return indices;
  }

  /// Every instance passes its health check, unless its index is "broken". Gives the fewest that were healthy.
  std::size_t run() {
    std::size_t fewest = SIZE_MAX;
    for (int round = 0; round < 40; ++round) {
      world_.round();
      fewest = std::min(fewest, healthy().size());
      for (state::Node& node : *world_.state.clusters.at(World::kName).mutable_nodes()) {
        if (node.group() == "data" || node.task().state() != model::TASK_STATE_RUNNING) continue;
        node.mutable_task()->set_joined(index_of(node) != "broken");
      }
    }
    return fewest;
  }

  std::size_t run(const model::Request& request) {
    world_.submit(request);
    return run();
  }

  std::string refusing_rule(const model::Request& request) {
    command::SubmitOperation operation;
    operation.cluster = World::kName;
    operation.request = request;
    const auto events = command::decide(
        world_.state, operation,
        {.now = world_.now, .caller = {"t", "shop", model::TOKEN_ROLE_ADMIN, ""}, .companions = catalogue_.get()});
    return events ? "" : events.error().rule;
  }

  [[nodiscard]] bool is_done() const { return world_.cluster().active_operation().empty(); }

  std::shared_ptr<model::CompanionCatalogue> catalogue_ = std::make_shared<model::CompanionCatalogue>();
  World world_{4};
};

TEST_F(CompanionLife, RefusalsNameTheirRule) {
  const std::vector<std::pair<std::string, std::string>> cases{
      {R"("kind":"shell")", "known_kind"},
      {R"("kind":"exporter")", "fits_kind"},
      {R"("kind":"graphite")", "required"},
      {R"("kind":"logstash")", "companion_works_with_engine"},
      {R"("kind":"haproxy")", "companion_name"},
      {R"("name":"data")", "companion_name"},
      {R"("name":"proxy")", "companion_name"},
      {R"("count":0)", "range"},
      {R"("parameters":[{"key":"x"}])", "known_parameter"},
      {R"("parameters":[{"key":"index","value":"a b"}])", "pattern"},
      {R"("kafka":{"name":"private","topics":["a"]})", "known_kafka"},
      {R"("kafka":{"name":"logs","topics":["^.*"]})", "characters"},
      {R"("kafka":{"name":"logs","topics":["a"],"group":"esaas.bank.a.b"})", "own_consumer_group"}};
  for (const auto& [members, rule] : cases) EXPECT_EQ(refusing_rule(indexer(members)), rule) << members;
}

class Jobs : public CompanionLife {
 protected:
  Jobs() {
    catalogue_->kinds.push_back(
        {.name = "job", .parameters = {{"index", "", ".*", "a"}}, .instances_max = 1, .folder_root = "/jobs"});
    catalogue_->kinds.push_back(
        {.name = "worker", .parameters = {{"sibling"}}, .sibling_kind = "job", .folder_root = "/jobs"});
  }

  static model::Request companion(const std::string& members) {
    model::Request request = indexer(members);
    request.mutable_set_companion()->clear_kafka();
    return request;
  }
  static model::Request workers(const std::string& sibling) {
    return companion(R"("name":"workers","kind":"worker","parameters":[{"key":"sibling","value":")" + sibling + "\"}]");
  }
};

TEST_F(Jobs, HaveOneInstanceAndComeBeforeTheirWorkers) {
  EXPECT_EQ(refusing_rule(companion(R"("kind":"job","count":2)")), "range");
  EXPECT_EQ(refusing_rule(workers("indexer")), "known_sibling");
  run(companion(R"("kind":"job")"));
  EXPECT_EQ(refusing_rule(workers("indexer")), "");
  EXPECT_EQ(refusing_rule(workers("data")), "known_sibling");
  model::Request scale;
  scale.mutable_scale()->set_group("indexer");
  scale.mutable_scale()->set_count(2);
  EXPECT_EQ(refusing_rule(scale), "range");
  run(workers("indexer"));
  model::Request remove;
  remove.mutable_remove_companion()->set_name("indexer");
  EXPECT_EQ(refusing_rule(remove), "known_sibling");
  EXPECT_EQ(refusing_rule(indexer("")), "known_sibling");
}

TEST_F(Jobs, ThatAreTakenBackGetNoWorkersFromTheQueue) {
  run(companion(R"("kind":"job")"));
  state::Cluster cluster = world_.cluster();
  EXPECT_TRUE(command::begin(cluster, "op-1", workers("indexer").set_companion()));
  std::ranges::find(*cluster.mutable_spec()->mutable_node_groups(), "indexer", &model::NodeGroup::name)->set_count(0);
  const auto begun = command::begin(cluster, "op-1", workers("indexer").set_companion());
  ASSERT_FALSE(begun);
  EXPECT_THAT(begun.error().detail, testing::HasSubstr("has no companion indexer"));
}

TEST_F(Jobs, AreFollowedByTheirWorkersAlsoToTheSamePorts) {
  const auto launch_of_worker = [&] {
    std::string own;
    std::string told;
    for (const state::Node& node : world_.cluster().nodes()) {
      if (node.group() == "indexer")
        own += model::address_of(node.place()) + ":" + std::to_string(node.place().http_port());
      for (const std::string& address : node.task().inputs().upstream().siblings()) told += address;
    }
    EXPECT_EQ(told, own);
    return world_.node("workers-0").task().launch_seq();
  };
  run(companion(R"("kind":"job")"));
  run(workers("indexer"));
  const std::uint64_t first = launch_of_worker();
  run(companion(R"("kind":"job","parameters":[{"key":"index","value":"b"}])"));
  EXPECT_GT(launch_of_worker(), first);
}

TEST_F(Jobs, GetNoCredentialsOfKafkaThatOtherTenantsShare) {
  std::ranges::find(catalogue_->kinds, "rsyslog", &model::CompanionKind::name)->has_artifact = true;
  catalogue_->kafkas[0].security_protocol = "sasl_ssl";
  EXPECT_EQ(refusing_rule(indexer("")), "");
  catalogue_->kafkas[0].tenants.emplace_back("bank");
  EXPECT_EQ(refusing_rule(indexer("")), "own_kafka_credentials");
}

TEST_F(CompanionLife, ATenantWithAnOldNameDoesNotGetItsPredecessorsConsumerGroups) {
  world_.state.clusters.begin()->second.set_snapshot_folder("shop.from-9");
  const std::string inherited = R"("kafka":{"name":"logs","topics":["a"],"group":"esaas.shop.search.indexer"})";
  EXPECT_EQ(refusing_rule(indexer(inherited)), "own_consumer_group");
  run(indexer(""));
  EXPECT_THAT(state::find_group(world_.cluster().spec(), "indexer")->companion().kafka().group(),
              testing::StartsWith("esaas.shop.from-9."));
}

TEST_F(CompanionLife, TheQuotaCountsInstancesAndTheSecondOneOfAnUpdate) {
  run(indexer(""));
  const std::uint64_t nodes = 3 * std::uint64_t{world_.node("data-0").resources().mem_mib()};
  world_.state.head.mutable_tenants(0)->mutable_quota()->mutable_limit()->set_mem_mib(nodes + 256);
  for (const auto& request : {indexer(R"("count":2)"), indexer(R"("name":"more")"), into("next")}) {
    EXPECT_EQ(refusing_rule(request), "tenant_quota");
  }
}

TEST_F(CompanionLife, AnUpgradeChecksCompanionsThatAreStillQueued) {
  std::ranges::find(catalogue_->kinds, "rsyslog", &model::CompanionKind::name)->engines = {"elasticsearch 2.3"};
  world_.restart();
  world_.submit(indexer(""));
  model::Request upgrade;
  upgrade.mutable_upgrade()->set_version("2.4.6");
  EXPECT_EQ(refusing_rule(upgrade), "companion_works_with_engine");
}

TEST_F(CompanionLife, InstancesSpreadBeforeTheyShareAgents) {
  run(indexer(""));
  world_.scale("indexer", 6);
  run();
  EXPECT_TRUE(is_done());
  std::set<std::string> agents;
  for (int i = 0; i < 4; ++i) agents.insert(world_.node("indexer-" + std::to_string(i)).place().agent_id());
  EXPECT_EQ(agents.size(), 4U);
}

TEST_F(CompanionLife, ABrokenUpdateTakesOneInstanceAndIsCorrected) {
  run(indexer(R"("count":3)"));
  EXPECT_EQ(run(into("broken")), 2U);
  EXPECT_TRUE(world_.has_hold(rule::kOneCompanionAtATime));
  EXPECT_EQ(run(into("next")), 2U);
  EXPECT_EQ(healthy().count("next"), 3U);
  EXPECT_TRUE(is_done());
}

TEST_F(CompanionLife, TheWayBackFromACorrectionLeadsToWhatHasRun) {
  run(into("good"));
  run(into("broken"));
  run(indexer(R"("resources":{"mem_mib":999999})"));
  world_.control(command::OperationVerb::kCancel);
  EXPECT_EQ(run(), 1U);
  EXPECT_EQ(state::parameter_of(state::find_group(world_.cluster().spec(), "indexer")->companion(), "index"), "good");
}

TEST_F(CompanionLife, ConstraintsThatNoAgentMeetsAreCancelled) {
  run(indexer(R"("count":2)"));
  EXPECT_EQ(run(indexer(R"("constraints":[{"attribute":"rack","operator":"like","value":"none"}])")), 1U);
  world_.control(command::OperationVerb::kCancel);
  run();
  EXPECT_EQ(healthy().size(), 2U);
}

TEST_F(CompanionLife, TheOnlyInstanceWorksUntilItsSuccessorIsHealthy) {
  run(indexer(""));
  for (const auto& request : {into("broken"), into("next"), indexer(R"("resources":{"mem_mib":999999})"),
                              indexer(R"("resources":{"mem_mib":512})")}) {
    EXPECT_EQ(run(request), 1U);
  }
  EXPECT_TRUE(is_done());
  EXPECT_THAT(healthy(), testing::ElementsAre("logs"));
}

TEST_F(CompanionLife, ABrokenOneDelaysNoOperationOnNodes) {
  run(indexer(""));
  run(into("broken"));
  world_.give_up_operation();
  world_.resize("data", 512);
  const state::Operation& resize = *world_.state.find_operation(world_.cluster().active_operation());
  EXPECT_EQ(command::why_stuck(world_.state, world_.cluster(), resize, world_.now + std::chrono::hours{1}), "");
  run();
  EXPECT_TRUE(is_done()) << world_.show();
}

TEST_F(CompanionLife, FollowsNodesThatLeaveButNotThoseThatRestart) {
  run(indexer(R"("count":2)"));
  world_.restart();
  EXPECT_EQ(run(), 2U);
  world_.scale("data", 2);
  EXPECT_EQ(run(), 1U);
  for (const char* name : {"indexer-0", "indexer-1"}) {
    EXPECT_EQ(world_.node(name).attempt(), 2U);
    EXPECT_EQ(world_.node(name).task().inputs().upstream().addresses_size(), 2);
  }
}

TEST_F(CompanionLife, AnotherConfigurationRestartsNothing) {
  run(indexer(""));
  catalogue_->kinds.front().command = "another";
  EXPECT_EQ(run(), 1U);
  catalogue_->kinds.clear();
  EXPECT_EQ(run(), 1U);
  world_.end_task("indexer-0", model::TASK_STATE_FAILED);
  run();
  EXPECT_TRUE(world_.has_hold(rule::kCompanionCanBeLaunched));
  model::Request removal;
  removal.mutable_remove_companion()->set_name("indexer");
  run(removal);
  EXPECT_TRUE(is_done());
}

}  // namespace
}  // namespace esaas::reconcile
