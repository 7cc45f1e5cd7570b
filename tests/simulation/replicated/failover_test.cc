// Scripted scenarios with two controllers: one fault each, and flaws that the checks must notice.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/reconcilers/loop/on_mesos.h"
#include "tests/simulation/replicated/replica_pair.h"
#include "tests/simulation/simulation.h"

namespace esaas::simulation {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;

/// Two controllers and a cluster of three at rest.
class TwoControllers {
 public:
  explicit TwoControllers(Flaw flaw = Flaw::kNone) : simulation(replicated({.flaw = flaw})) {
    simulation.boot();
    simulation.workload().ask(command::CreateTenant{"team"});
    settles();
    model::Request request;
    request.mutable_create()->set_name("c");
    request.mutable_create()->set_tenant("team");
    request.mutable_create()->mutable_spec()->set_version("2.3.3");
    auto& group = *request.mutable_create()->mutable_spec()->add_node_groups();
    group.set_name("node");
    group.set_count(3);
    group.add_roles(model::NODE_ROLE_MASTER);
    group.add_roles(model::NODE_ROLE_DATA);
    group.mutable_resources()->set_cpus_milli(500);
    group.mutable_resources()->set_mem_mib(512);
    group.mutable_resources()->set_disk_mib(1024);
    simulation.workload().ask("c", std::move(request));
    settles();
    simulation.pass(1min);
    first = pair.leader().value_or(0);
  }

  bool settles() {
    return simulation.until([this] { return simulation.settled(); }, 10min);
  }
  bool other_leads_within(Duration limit) {
    return simulation.until([this] { return pair.leader() == 1 - first; }, limit);
  }
  /// Asks for a fourth node, and returns the key when the leader's batch has set out to this fate.
  std::string scale(Fate fate) {
    pair.ground().fate_of_next_batch = fate;
    model::Request request;
    request.mutable_scale()->set_group("node");
    request.mutable_scale()->set_count(4);
    std::string key = simulation.workload().ask("c", std::move(request));
    simulation.pass(20ms);
    return key;
  }
  std::uint64_t launches() const { return simulation.ledger().counts().at("task_launch_intended"); }
  std::uint64_t count_of(const std::string& what) { return pair.ground().counts[what]; }
  std::vector<std::string> violations() const { return simulation.report().violations; }

  Simulation simulation;
  ReplicaPair& pair = simulation.pair();
  std::size_t first = 0;  ///< the leader before any fault
};

TEST(Failover, TheStandbyTakesOverWithinTenSecondsAndRestartsNoNode) {
  const std::map<std::string, void (*)(ReplicaPair&, std::size_t)> faults{
      {"killed", [](ReplicaPair& pair, std::size_t leader) { pair.kill(leader, 30s); }},
      {"wiped", [](ReplicaPair& pair, std::size_t leader) { pair.kill(leader, 30s, ReplicaPair::Loss::kDisk); }},
      {"paused", [](ReplicaPair& pair, std::size_t leader) { pair.pause(leader, 30s); }},
      {"without Kafka", [](ReplicaPair& pair, std::size_t leader) { pair.cut_from_kafka(leader, 30s); }},
      {"without Mesos", [](ReplicaPair& pair, std::size_t leader) { pair.cut_from_mesos(leader, 30s); }},
      {"without the standby", [](ReplicaPair& pair, std::size_t) { pair.cut_apart(10s); }},
      {"with a full disk", [](ReplicaPair& pair, std::size_t) { pair.set_writable(false); }}};
  for (const auto& [name, fault] : faults) {
    SCOPED_TRACE(name);
    TwoControllers two;
    fault(two.pair, two.first);
    EXPECT_TRUE(two.other_leads_within(10s));
    two.simulation.pass(2min);
    EXPECT_EQ(two.launches(), 3U);
    EXPECT_EQ(two.pair.machine(two.first).disk.copy->last_seq(), two.simulation.log().last_seq());
    EXPECT_THAT(two.violations(), IsEmpty());
  }
}

TEST(Failover, APauseShorterThanTheLeaseKeepsTheTerm) {
  TwoControllers two;
  two.pair.pause(two.first, 3s);
  two.simulation.pass(1min);
  EXPECT_EQ(two.count_of("terms"), 1U);
  EXPECT_THAT(two.violations(), IsEmpty());
}

TEST(Failover, ALeaderThatMadeWayIsBackInTimeWhenItsSuccessorDies) {
  TwoControllers two;
  two.pair.cut_apart(1min);
  while (two.pair.leader()) two.simulation.pass(5ms);
  two.pair.kill(1 - two.first, 1min);
  EXPECT_TRUE(two.simulation.until([&] { return two.pair.leader() == two.first; }, 10s));
}

TEST(Failover, AnHeirWhoseReadersLagDoesNotKeepTheOtherFromLeading) {
  TwoControllers two;
  two.pair.slow_readers(1 - two.first, 1min);
  two.simulation.pass(1min);
  EXPECT_THAT(two.violations(), IsEmpty());
}

TEST(Failover, ARequestWhoseOutcomeIsUnknownIsCarriedOutOnce) {
  for (const Fate fate : {Fate::kUnacknowledged, Fate::kCutShort, Fate::kLate}) {
    SCOPED_TRACE(static_cast<int>(fate));
    TwoControllers two;
    const std::string key = two.scale(fate);
    ASSERT_TRUE(two.settles());
    EXPECT_EQ(two.count_of("outcomes_unknown"), 1U);
    EXPECT_EQ(two.simulation.ledger().requests_with_reason(key), 1U);
    EXPECT_EQ(two.launches(), 4U);
    EXPECT_THAT(two.violations(), IsEmpty());
  }
}

TEST(Failover, OnlyTheFenceKeepsALateWriteFromForkingTheLog) {
  const auto violations_with = [](Flaw flaw) {
    TwoControllers two(flaw);
    two.scale(Fate::kLate);
    two.pair.cut_from_kafka(two.first, 10s);
    two.simulation.pass(1min);
    return two.violations();
  };
  EXPECT_THAT(violations_with(Flaw::kNone), IsEmpty());
  EXPECT_THAT(violations_with(Flaw::kNoFence), Contains(HasSubstr("the topic forks")));
}

TEST(Failover, WithoutTheWaitForTheLeaseTwoControllersAct) {
  TwoControllers two(Flaw::kNoWaitForLease);
  loop::ControllerOnMesos& deposed = *two.pair.controller();
  two.pair.cut_from_kafka(two.first, 30s);
  two.simulation.clock().run_until(two.simulation.clock().now() + 3s);
  ASSERT_EQ(two.pair.leader(), 1 - two.first);
  EXPECT_THAT(two.violations(), Contains(HasSubstr("while the lease of an earlier term holds")));
  deposed.mesos().audit().ask([](const Result<reconcile::Ledger>&) {}, two.simulation.clock().now());
  EXPECT_THAT(two.violations(), Contains(HasSubstr("performs an effect after its successor")));
}

TEST(Failover, AStandbyWithAnotherCatalogueSaysSo) {
  EXPECT_THAT(TwoControllers(Flaw::kOtherCatalogue).violations(), Contains(HasSubstr("its catalogue has another")));
}

TEST(Failover, AStandbySaysWhatTheLeaderFailedToDo) {
  TwoControllers two;
  const reconcile::Settings settings;
  reconcile::PlanWatch watch(settings);
  state::FleetState state;
  const Time now = two.simulation.clock().now();
  // The log of a leader that accepts the cluster and never gives it a node.
  for (auto event = two.simulation.log().read_one(1); event && !event->has_node_added();
       event = two.simulation.log().read_one(state.seq() + 1)) {
    watch.take(*event, now);
    state::evolve(state, *event);
  }
  EXPECT_THAT(watch.look(state, now + reconcile::PlanWatch::kGrace), IsEmpty());
  const auto found = watch.look(state, now + 2 * reconcile::PlanWatch::kGrace);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].what, HasSubstr("add_node"));
}

}  // namespace
}  // namespace esaas::simulation
