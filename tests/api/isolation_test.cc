// The table for the agents' firewalls, the findings of `esaas doctor`, tenants' shares, and the secrets of tasks.

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include <future>

#include "api/http/shard.h"
#include "api/routes/fleet/secret_files.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/redaction.h"
#include "reconcilers/fleet/reports/findings.h"
#include "reconcilers/fleet/reports/service_findings.h"
#include "reconcilers/runtime/firewall/firewall_table.h"
#include "tests/api/fake_front.h"

namespace esaas::api {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// One data node and one proxy at this address, on the four ports from `port` on.
std::shared_ptr<const state::Cluster> cluster_at(const std::string& name, const std::string& tenant,
                                                 const std::string& address, std::uint32_t port,
                                                 const std::string& besides = "") {
  auto cluster = std::make_shared<state::Cluster>();
  EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString(besides, cluster.get()));
  cluster->set_name(name);
  cluster->set_tenant(tenant);
  cluster->set_created_seq(port);
  for (const auto& [group, role] :
       {std::pair("data", model::NODE_ROLE_DATA), std::pair("proxy", model::NODE_ROLE_PROXY)}) {
    model::NodeGroup& added = *cluster->mutable_spec()->add_node_groups();
    added.set_name(group);
    added.add_roles(role);
    state::Node& node = *cluster->add_nodes();
    node.set_group(group);
    node.set_place_status(state::PLACE_STATUS_RESERVED);
    node.mutable_place()->set_address(address);
    node.mutable_place()->set_http_port(port++);
    node.mutable_place()->set_transport_port(port++);
    node.mutable_task()->set_state(model::TASK_STATE_RUNNING);
    node.mutable_task()->mutable_inputs()->set_secure(cluster->spec().security());
  }
  return cluster;
}

struct GivenFleet : FakeFront {
  [[nodiscard]] loop::FleetView fleet() const override { return {1, clusters}; }

  std::vector<std::shared_ptr<const state::Cluster>> clusters = {};
};

TEST(FirewallTable, ATaskReachesItsClusterWhatThatFollowsAndItsTenantsProxies) {
  GivenFleet front;
  front.clusters = {cluster_at("old", "a", "one", 10, "following { source: 'new' }"), cluster_at("new", "a", "two", 20),
                    cluster_at("other", "a", "three", 30),
                    cluster_at("safe", "b", "one", 40, "spec { security: true }")};
  reports::FirewallTable table;
  table.read(front, "two", std::nullopt);
  const auto of_one = table.read(front, "one", kTestNow);
  ASSERT_EQ(of_one.size(), 2U);
  const reports::ClusterDoors& old = of_one.at("old");
  EXPECT_EQ(old.reachable.size(), 9U);
  EXPECT_TRUE(old.reachable.contains({"two", 20}) && old.reachable.contains({"three", 32}));
  EXPECT_THAT(old.guarded, ElementsAre(reports::Door{"one", 10}, reports::Door{"one", 11}));
  EXPECT_THAT(old.peers, ElementsAre("one", "two"));
  EXPECT_NE(of_one.at("safe").group, old.group);
  EXPECT_EQ(of_one.at("safe").reachable.size(), 4U);
  EXPECT_THAT(of_one.at("safe").guarded, IsEmpty());
  EXPECT_TRUE(table.has_asked("one", kTestNow));
  EXPECT_FALSE(table.has_asked("two", kTestNow));
  EXPECT_EQ(table.read(front, "", kTestNow).size(), 4U);
}

TEST(Findings, NameTheCommandsThatMakeAnOlderClusterSafe) {
  const loop::Picture fleet{
      .head = std::make_shared<state::Fleet>(),
      .clusters = {cluster_at(
          "old", "a", "one", 10,
          "spec { security: true node_groups { name: 'x' settings { key: 'pidfile' value: '/p' } } }")},
      .operations = {}};
  const auto remedies = [&](const reports::Setup& setup) {
    std::vector<std::string> all;
    std::vector<reports::Finding> findings;
    reports::add_setup_findings(setup, fleet, true, [](const std::string&) { return true; }, findings);
    reports::add_cluster_findings(setup, fleet, findings);
    for (const reports::Finding& one : findings) all.push_back(one.remedy);
    return all;
  };
  const std::string unset = "esaas cluster configure old --group x pidfile=";
  EXPECT_THAT(remedies({}), ElementsAre(testing::HasSubstr("isolation.confine = true"), unset));
  EXPECT_THAT(remedies({.isolation = {.confine = true}}),
              ElementsAre("esaas cluster restart old; esaas cluster restart old --group proxy", unset));
}

std::vector<std::string> checks_of(const std::vector<reports::Finding>& findings) {
  std::vector<std::string> checks;
  for (const reports::Finding& one : findings) checks.push_back(one.check);
  return checks;
}

loop::AgentSetup safe_agent(const char* hostname) {
  return {.hostname = hostname, .limits_cpu = true, .limits_memory = true, .limits_disk = true, .authenticates = true};
}

TEST(Findings, NameTheAgentsWithEachFault) {
  loop::Survey survey{.master = loop::MasterSetup{true, true},
                      .agents = {{"1", safe_agent("one")}, {"2", safe_agent("two")}}};
  std::vector<reports::Finding> findings;
  add_mesos_findings({}, survey, findings);
  EXPECT_THAT(findings, IsEmpty());
  survey.agents["2"].limits_disk = false;
  survey.agents["2"].clock_ahead = std::chrono::seconds{-11};
  survey.agents["3"] = {.hostname = "three", .why_unknown = "it is silent"};
  survey.master->has_access_lists = false;
  add_mesos_findings({}, survey, findings);
  ASSERT_THAT(checks_of(findings), ElementsAre("disk_limit", "agents", "clocks", "access_lists"));
  EXPECT_THAT(findings[0].problem, testing::EndsWith(" on two."));
  EXPECT_THAT(findings[1].problem, testing::HasSubstr("three: it is silent"));
}

TEST(Findings, WarnOfAgentsThatCannotRunImagesBehindTheFirewall) {
  loop::Survey survey{.master = loop::MasterSetup{true, true}, .agents = {{"1", safe_agent("one")}}};
  const auto checks = [&](bool firewall, bool has_images) {
    std::vector<reports::Finding> findings;
    add_mesos_findings({.isolation = {.firewall = firewall}, .has_images = has_images}, survey, findings);
    return checks_of(findings);
  };
  EXPECT_THAT(checks(true, true), ElementsAre("docker"));
  EXPECT_THAT(checks(true, false), IsEmpty());
  EXPECT_THAT(checks(false, true), IsEmpty());
  survey.agents["1"].has_docker = survey.agents["1"].disk_can_be_filled = true;
  EXPECT_THAT(checks(true, true), ElementsAre("shared_disk"));
}

TEST(Gaps, AreWhatAnyTaskOfTheAgentCanExceed) {
  auto cluster = std::make_shared<state::Cluster>(*cluster_at("old", "a", "one", 10));
  loop::Survey survey;
  const auto gaps = [&](bool has_firewall) {
    return reports::gaps_by_agent({.head = {}, .clusters = {cluster}, .operations = {}}, survey,
                                  [&](const std::string&) { return has_firewall; })
        .at("");
  };
  EXPECT_THAT(gaps(true).kinds, ElementsAre("files", "network", "processes"));
  EXPECT_THAT(gaps(true).why_unknown, testing::Not(IsEmpty()));
  survey.agents[""] = safe_agent("one");
  for (state::Node& node : *cluster->mutable_nodes()) {
    node.mutable_task()->mutable_inputs()->set_confined(true);
    node.mutable_task()->mutable_inputs()->set_network_group(1);
  }
  EXPECT_THAT(gaps(true), testing::FieldsAre(IsEmpty(), ""));
  survey.agents[""].limits_cpu = false;
  EXPECT_THAT(gaps(false).kinds, ElementsAre("cpu", "network"));
  survey.agents[""].images_share_processes = true;
  EXPECT_THAT(gaps(true).kinds, ElementsAre("cpu"));
  cluster->mutable_nodes(0)->mutable_task()->mutable_inputs()->set_containerizer(model::CONTAINERIZER_MESOS);
  EXPECT_THAT(gaps(true).kinds, ElementsAre("cpu", "files", "processes"));
  survey.agents[""] = safe_agent("one");
  survey.agents[""].disk_can_be_filled = true;
  EXPECT_THAT(gaps(true).kinds, ElementsAre("sandbox"));
  cluster->mutable_nodes(0)->mutable_task()->mutable_inputs()->set_containerizer(model::CONTAINERIZER_DOCKER);
  EXPECT_THAT(gaps(true).kinds, ElementsAre("disk", "sandbox"));
}

TEST(Findings, NameTasksThatAreOlderThanTheirLimitsOrOnAnAgentThatIsAway) {
  auto cluster = std::make_shared<state::Cluster>(*cluster_at("old", "a", "one", 10));
  cluster->mutable_nodes(1)->mutable_task()->set_task_id("proxy");
  const loop::Picture fleet{.head = {}, .clusters = {cluster}, .operations = {}};
  std::vector<reports::Finding> findings;
  reports::add_task_findings(fleet, {}, findings);
  EXPECT_THAT(checks_of(std::exchange(findings, {})), ElementsAre("agents"));
  loop::Survey survey{.agents = {{"", safe_agent("one")}}};
  survey.agents[""].beyond_memory_limit = {"proxy"};
  reports::add_task_findings(fleet, survey, findings);
  ASSERT_EQ(findings.size(), 1U);
  EXPECT_EQ(findings[0].remedy, "esaas cluster restart old --group proxy");
  cluster->mutable_nodes(1)->mutable_task()->mutable_inputs()->set_containerizer(model::CONTAINERIZER_DOCKER);
  EXPECT_THAT(reports::limits_that_came_later(cluster->nodes(1), survey), IsEmpty());
}

TEST(IdempotencyRecord, HasNoHashOfAPassword) {
  EXPECT_EQ(without_secrets(R"({"users":[{"name":"a","password":"one"}],"kafka":{"sasl_password":"two"}})"),
            R"({"users":[{"name":"a","password":null}],"kafka":{"sasl_password":null}})");
  for (const char* body : {R"({ "reason": "a new password" })", "password"}) EXPECT_EQ(without_secrets(body), body);
}

TEST(IdempotencyRecord, HasNoHashOfAPasswordInAnySpellingThatTheRoutesAccept) {
  for (const char* body : {R"({"p\u0061ssword":"one"})", "\xEF\xBB\xBF{\"password\": \"one\"}"}) {
    EXPECT_EQ(without_secrets(std::string(body)), R"({"password":null})") << body;
  }
}

boost::asio::awaitable<void> read_as(ReadPool& pool, std::shared_ptr<http::Exchange> exchange,
                                     std::function<Result<int>()> read) {
  EXPECT_TRUE(co_await pool.run<int>(std::move(exchange), std::move(read)));
}

TEST(ReadPool, ATenantsSlowReadsLeaveAThreadToTheOthers) {
  http::Shard shard;
  const http::Limits limits;
  ReadPool pool("test", 2);
  std::promise<void> b_has_read;
  const std::shared_future<void> done = b_has_read.get_future();
  for (const std::string tenant : {"a", "a", "a", "b"}) {
    auto exchange = std::make_shared<http::Exchange>(shard, limits, "");
    exchange->holder = {tenant, tenant, false};
    const auto read = [&, tenant]() -> Result<int> {
      if (tenant == "b") b_has_read.set_value();
      if (done.wait_for(limits.answer_timeout) == std::future_status::ready) return 0;
      return fail(ErrorCode::kInternal, "b's read never began");
    };
    boost::asio::co_spawn(shard.context(), read_as(pool, std::move(exchange), read), boost::asio::detached);
  }
  shard.hangups().finish();
  shard.context().run();
  pool.finish();
}

using Reply = std::function<void(Result<int>)>;

boost::asio::awaitable<void> ask_as(std::shared_ptr<http::Exchange> exchange, loop::FairShares& shares,
                                    std::function<void(Reply)> start) {
  EXPECT_TRUE(co_await ask_in_share(std::move(exchange), shares, std::move(start), "late"));
}

TEST(Shares, ATenantBeyondItsShareWaitsWhileAnotherIsServed) {
  http::Shard shard;
  const http::Limits limits;
  loop::FairShares shares(4);
  std::string order;
  std::vector<Reply> owed;
  for (const std::string tenant : {"a", "a", "a", "a", "b"}) {
    auto exchange = std::make_shared<http::Exchange>(shard, limits, "");
    exchange->holder = {tenant, tenant, false};
    const auto start = [&, tenant](Reply reply) {
      order += tenant;
      owed.push_back(std::move(reply));
      if (!order.contains('b')) return;
      for (const Reply& each : std::exchange(owed, {})) each(0);
    };
    boost::asio::co_spawn(shard.context(), ask_as(std::move(exchange), shares, start), boost::asio::detached);
  }
  shard.hangups().finish();
  shard.context().run();
  EXPECT_EQ(order, "aabaa");
}

model::LaunchSpec launch_with_key() {
  model::LaunchSpec launch;
  EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(
      R"(command: "engine" uris { uri: "file:///engine" } environment { name: "ESAAS_KEY" value: "it's secret" }
         environment { name: "JAVA_HOME" value: "/usr" })",
      &launch));
  return launch;
}

std::string ticket_of(const model::LaunchSpec& launch) {
  const std::string& uri = launch.uris(0).uri();
  return uri.substr(uri.rfind('/') + 1);
}

TEST(SecretFiles, AKeyLeavesTheLaunchAndCanBeFetchedOnce) {
  SecretFiles files;
  model::LaunchSpec launch = launch_with_key();
  files.withhold(launch, "https://esaas.example.com", kTestNow);
  EXPECT_THAT(launch.SerializeAsString(), testing::Not(testing::HasSubstr("s secret")));
  EXPECT_EQ(launch.environment(0).name(), "JAVA_HOME");
  EXPECT_EQ(without_tokens(launch.uris(0).uri()), "https://esaas.example.com/v1/task-secrets/esaas_[redacted]");
  EXPECT_EQ(files.collect(ticket_of(launch), kTestNow), "export ESAAS_KEY='it'\\''s secret'\n");
  EXPECT_EQ(files.collect(ticket_of(launch), kTestNow), std::nullopt);
}

TEST(SecretFiles, WhatNobodyFetchesIsForgotten) {
  SecretFiles files;
  model::LaunchSpec launch = launch_with_key();
  files.withhold(launch, "", kTestNow);
  EXPECT_EQ(files.collect(ticket_of(launch), kTestNow + 2 * SecretFiles::kKeptFor), std::nullopt);
}

}  // namespace
}  // namespace esaas::api
