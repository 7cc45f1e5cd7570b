// Proxies that move, stop or are lost, on the simulated installation. A proxy stays for two minutes there.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "core/model/rule_ids.h"
#include "core/state/node_facts.h"
#include "core/state/proxies.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;

class ProxyMoves : public testing::Test {
 protected:
  explicit ProxyMoves(bool has_gateways = false) : simulation({.seed = 4, .agents = 5, .has_gateways = has_gateways}) {}

  void TearDown() override {
    for (const std::string& violation : simulation.report().violations) ADD_FAILURE() << violation;
    if (!HasFailure()) return;
    for (const std::string& note : simulation.report().notes) std::printf("%s\n", note.c_str());
    if (simulation.state().find_cluster("c") == nullptr) return;
    for (const state::Hold& hold : cluster().holds()) std::printf("%s\n", hold.ShortDebugString().c_str());
  }

  /// Three nodes; each proxy has a client.
  void make_cluster(std::uint32_t count) {
    simulation.boot();
    simulation.workload().ask(command::CreateTenant{"team"});
    simulation.pass(25s);
    model::Request request;
    request.mutable_create()->set_name("c");
    request.mutable_create()->set_tenant("team");
    request.mutable_create()->mutable_spec()->set_version("7.17.28");
    auto& group = *request.mutable_create()->mutable_spec()->add_node_groups();
    group.set_name("node");
    group.set_count(3);
    group.add_roles(model::NODE_ROLE_MASTER);
    group.add_roles(model::NODE_ROLE_DATA);
    group.mutable_resources()->set_cpus_milli(500);
    group.mutable_resources()->set_mem_mib(512);
    group.mutable_resources()->set_disk_mib(1024);
    ASSERT_TRUE(is_done(ask(request), 10min));
    ASSERT_TRUE(is_done(set_proxies(count), 10min));
    keeps_proxies_apart = false;  // a later request cannot have constraints
    for (const std::string& name : proxies()) set_client(name, true);
    simulation.pass(15s);
  }
  std::string ask(const model::Request& request) { return simulation.workload().ask("c", request); }
  std::string set_proxies(std::uint32_t count) {
    model::Request request;
    request.mutable_proxies()->set_count(count);
    for (const state::Node& one : cluster().nodes()) {
      if (!keeps_proxies_apart || one.group() == "proxy") continue;
      model::Constraint& constraint = *request.mutable_proxies()->add_constraints();
      constraint.set_attribute("hostname");
      constraint.set_operator_(model::CONSTRAINT_OPERATOR_UNLIKE);
      constraint.set_value(one.place().hostname());
    }
    return ask(request);
  }
  std::string restart(const std::string& group) {
    model::Request request;
    request.mutable_restart()->set_group(group);
    return ask(request);
  }
  bool is_done(const std::string& key, Duration limit) {
    simulation.pass(2s);
    const std::string id = simulation.workload().operation_of(key);
    return !id.empty() && simulation.until([&] { return simulation.state().find_operation(id) == nullptr; }, limit);
  }
  bool comes_to_rest(Duration limit) {
    return simulation.until([&] { return lack_of(cluster()).empty(); }, limit);
  }

  const state::Cluster& cluster() { return *simulation.state().find_cluster("c"); }
  const state::Node& node(const std::string& name) {
    const state::Node* found = state::find_node(cluster(), name);
    return found == nullptr ? state::Node::default_instance() : *found;
  }
  /// Those that take requests, as far as the log knows.
  std::vector<std::string> proxies() {
    std::vector<std::string> names;
    for (const state::Node& one : cluster().nodes()) {
      if (one.group() == "proxy" && state::takes_requests(one)) names.push_back(one.name());
    }
    return names;
  }
  bool serves(const std::string& name) { return state::takes_requests(node(name)); }
  void set_client(const std::string& name, bool has_one) {
    simulation.proxies().set_client(node(name).task().task_id(), has_one);
  }
  std::string why_it_stays() {
    const auto found = std::ranges::find(cluster().holds(), rule::kClientsUseItsAddress, &state::Hold::rule);
    return found == cluster().holds().end() ? "" : found->why();
  }
  bool stays_for_clients() {
    return simulation.until([&] { return !why_it_stays().empty(); }, 5min);
  }
  void evacuate(const std::string& name) {
    simulation.workload().ask(command::EvacuateAgent{node(name).place().agent_id(), ""});
  }
  /// Returns the agent's name. Its processes go on.
  std::string cut_off(const std::string& name) {
    for (const std::string& agent : simulation.mesos().agent_names()) {
      if (simulation.mesos().hostname_of(agent) != node(name).place().hostname()) continue;
      simulation.mesos().lose_agent(agent);
      EXPECT_TRUE(simulation.until([&] { return state::is_out_of_sight(node(name)); }, 5min));
      return agent;
    }
    return {};
  }

  Simulation simulation;
  bool keeps_proxies_apart = false;  ///< from the agents of the engine's nodes
};

TEST_F(ProxyMoves, AnEvacuatedProxyStaysUntilItsDeadlineAlsoIfTheControllerRestarts) {
  make_cluster(1);
  evacuate("proxy-0");
  ASSERT_TRUE(stays_for_clients());
  const Time since = simulation.clock().now();
  const std::string why = why_it_stays();
  EXPECT_THAT(why, HasSubstr("198.51.100.7"));
  EXPECT_THAT(node("proxy-0").removal_reason(), HasSubstr(std::to_string(node("proxy-0").place().http_port())));
  simulation.pass(50s);
  simulation.process().crash("a test", 10s);
  simulation.pass(50s);
  EXPECT_THAT(proxies(), ElementsAre("proxy-0", "proxy-1"));
  EXPECT_EQ(why_it_stays(), why);
  ASSERT_TRUE(simulation.until([&] { return !serves("proxy-0"); }, 1min));
  EXPECT_NEAR(static_cast<double>((simulation.clock().now() - since) / 1s), 120, 3);
  EXPECT_TRUE(comes_to_rest(10min));
}

TEST_F(ProxyMoves, TheWaitOfAnEvacuationCanBeOverridden) {
  make_cluster(1);
  evacuate("proxy-0");
  ASSERT_TRUE(stays_for_clients());
  const std::string key = set_proxies(1);
  simulation.pass(5s);
  simulation.workload().ask(command::ControlOperation{.operation_id = simulation.workload().operation_of(key),
                                                      .verb = command::OperationVerb::kOverride,
                                                      .rule = rule::kClientsUseItsAddress,
                                                      .why = "a test"});
  EXPECT_TRUE(is_done(key, 30s));
  EXPECT_THAT(proxies(), ElementsAre("proxy-1"));
}

TEST_F(ProxyMoves, AProxyLeavesWhenItsClientsHaveGone) {
  make_cluster(2);
  const std::string key = set_proxies(1);
  ASSERT_TRUE(stays_for_clients());
  EXPECT_FALSE(is_done(key, 20s));
  set_client("proxy-1", false);
  EXPECT_TRUE(is_done(key, 30s));
  EXPECT_THAT(proxies(), ElementsAre("proxy-0"));
}

TEST_F(ProxyMoves, OtherOperationsDoNotWaitForItsClients) {
  make_cluster(2);
  set_proxies(1);
  ASSERT_TRUE(stays_for_clients());
  EXPECT_TRUE(is_done(restart("proxy"), 60s));
  EXPECT_TRUE(serves("proxy-1"));
  EXPECT_TRUE(is_done(set_proxies(0), 30s));
  EXPECT_TRUE(simulation.proxies().processes().empty());
}

TEST_F(ProxyMoves, TheOtherNodesOfItsAgentDoNotWaitForItsClients) {
  make_cluster(2);
  set_proxies(1);
  ASSERT_TRUE(stays_for_clients());
  evacuate("node-0");
  EXPECT_TRUE(simulation.until([&] { return node("node-3").replaces() == "node-0"; }, 20s));
  EXPECT_TRUE(serves("proxy-1"));
}

TEST_F(ProxyMoves, ADeletionWaitsNeitherForClientsNorForRequests) {
  make_cluster(2);
  set_proxies(1);
  ASSERT_TRUE(stays_for_clients());
  model::Request request;
  request.mutable_delete_()->set_confirm("c");
  ask(request);
  EXPECT_TRUE(simulation.until([&] { return simulation.proxies().processes().empty(); }, 10s));
}

TEST_F(ProxyMoves, ALostProxyHasAStandInUntilItIsBack) {
  keeps_proxies_apart = true;
  make_cluster(1);
  const std::string name = "proxy-0";
  const std::uint32_t port = node(name).place().http_port();
  const std::string agent = cut_off(name);
  ASSERT_TRUE(simulation.until([&] { return proxies().size() == 1; }, 15s));
  set_client(proxies().front(), false);
  simulation.pass(30s);
  simulation.mesos().return_agent(agent);
  simulation.pass(10s);
  ASSERT_TRUE(comes_to_rest(2min));
  EXPECT_THAT(proxies(), ElementsAre(name));
  EXPECT_EQ(node(name).place().http_port(), port);
}

TEST_F(ProxyMoves, ALostProxyThatStaysAwayBlocksNothingAndIsStoppedWhenItComesBack) {
  keeps_proxies_apart = true;
  make_cluster(1);
  const std::string name = "proxy-0";
  const std::string task = node(name).task().task_id();
  const std::string agent = cut_off(name);
  model::Request request;
  request.mutable_proxies()->set_count(1);
  request.mutable_proxies()->mutable_access()->add_allowed("10.0.0.0/8");
  EXPECT_TRUE(is_done(ask(request), 60s));
  ASSERT_TRUE(simulation.until([&] { return node(name).removing(); }, 3min));
  EXPECT_TRUE(is_done(restart("node"), 20min));
  const std::vector<std::string> successor = proxies();
  simulation.mesos().return_agent(agent);
  ASSERT_TRUE(comes_to_rest(1min));
  EXPECT_FALSE(simulation.proxies().processes().contains(task));
  EXPECT_EQ(proxies(), successor);
}

TEST_F(ProxyMoves, WithoutASpareAgentALostProxyIsWaitedFor) {
  make_cluster(5);
  const std::string agent = cut_off("proxy-4");
  simulation.pass(10min);
  EXPECT_FALSE(node("proxy-4").removing());
  EXPECT_EQ(state::successor_of(cluster(), node("proxy-4")), nullptr);
  simulation.mesos().return_agent(agent);
  EXPECT_TRUE(simulation.until([&] { return serves("proxy-4"); }, 1min));
}

TEST_F(ProxyMoves, WithoutGatewaysTheOnlyProxyRestartsAlone) {
  make_cluster(1);
  ASSERT_TRUE(is_done(restart("proxy"), 1min));
  EXPECT_THAT(proxies(), ElementsAre("proxy-0"));
  EXPECT_EQ(simulation.ledger().counts().at("node_added"), 4U);
}

class OnlyProxyBehindGateways : public ProxyMoves {
 protected:
  OnlyProxyBehindGateways() : ProxyMoves(true) {}

  /// Fails if no proxy serves at some moment.
  bool is_served_until(const std::function<bool()>& is_so, Duration limit) {
    return simulation.until([&] { return proxies().empty() || is_so(); }, limit) && !proxies().empty();
  }
};

TEST_F(OnlyProxyBehindGateways, RestartsAtItsAddressWhileAnotherServes) {
  make_cluster(1);
  ASSERT_TRUE(cluster().has_addresses());
  const std::string volume = node("proxy-0").place().volume_id();
  restart("proxy");
  ASSERT_TRUE(is_served_until([&] { return node("proxy-0").attempt() == 2 && lack_of(cluster()).empty(); }, 5min));
  EXPECT_THAT(proxies(), ElementsAre("proxy-0"));
  EXPECT_EQ(node("proxy-0").place().volume_id(), volume);
}

TEST_F(OnlyProxyBehindGateways, GrowsAtItsAddressWhileAnotherServes) {
  make_cluster(1);
  model::Request request;
  request.mutable_proxies()->set_count(1);
  request.mutable_proxies()->mutable_resources()->set_mem_mib(512);
  ask(request);
  ASSERT_TRUE(is_served_until([&] { return node("proxy-0").attempt() == 2 && lack_of(cluster()).empty(); }, 5min));
  EXPECT_THAT(proxies(), ElementsAre("proxy-0"));
  EXPECT_EQ(node("proxy-0").resources().mem_mib(), 512U);
}

TEST_F(OnlyProxyBehindGateways, WaitsForARebootWhileAnotherServes) {
  make_cluster(1);
  const std::string agent = node("proxy-0").place().agent_id();
  simulation.workload().ask(command::RebootAgent{agent, "", 600, true});
  const auto is_ready = [&] {
    const state::Evacuation* down = state::find_downtime(simulation.state().head, agent);
    return down != nullptr && down->downtime().stage() == model::AGENT_STAGE_READY;
  };
  ASSERT_TRUE(is_served_until(is_ready, 5min));
  simulation.pass(5min);
  EXPECT_THAT(proxies(), ElementsAre("proxy-1"));
  simulation.workload().ask(command::ReturnAgent{agent, ""});
  ASSERT_TRUE(is_served_until([&] { return lack_of(cluster()).empty(); }, 10min));
  EXPECT_THAT(proxies(), ElementsAre("proxy-0"));
}

}  // namespace
}  // namespace esaas::simulation
