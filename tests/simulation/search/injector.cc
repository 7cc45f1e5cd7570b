#include "tests/simulation/search/injector.h"

#include <algorithm>

#include "core/base/json_reading.h"
#include "core/model/platforms.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"
#include "reconcilers/plan/facts/votes.h"
#include "tests/simulation/kubernetes/model_kubernetes.h"
#include "tests/simulation/kubernetes/model_scheduler.h"
#include "tests/simulation/lacks.h"

namespace esaas::simulation::search {

using namespace std::chrono_literals;

std::string agent_of(Simulation& simulation, const model::Place& place) {
  for (const std::string& agent : simulation.mesos().agent_names()) {
    if (simulation.mesos().hostname_of(agent) == place.hostname()) return agent;
  }
  return {};
}

namespace {

/// From 7 on the engine chooses the voters: a single one, while fewer than three masters are in touch.
bool has_half_of_the_votes(const ModelElasticsearch& engines, const std::string& volume) {
  const auto found = engines.directories().find(volume);
  if (found == engines.directories().end() || !found->second.metadata) return false;
  const std::set<std::string>& voters = found->second.metadata->voting;
  return voters.size() <= 2 && voters.contains(found->second.node_id);
}

}  // namespace

void Injector::start() {
  simulation_.set_append_fault([this](const store::Batch&) { return at_append(); });
}

void Injector::stop() {
  simulation_.set_append_fault([](const store::Batch&) { return AppendFault::kNone; });
}

/// The events of this append are decided, and their effects have not left yet.
AppendFault Injector::at_append() {
  using enum FaultKind;
  ++step_;
  const state::Cluster& cluster = *simulation_.state().find_cluster(kCluster);
  for (const state::Node& node : cluster.nodes()) {
    if (!state::has_place(node) || state::is_unscheduled(node) ||
        state::is_companion(*state::find_group(cluster.spec(), node.group())))
      continue;
    if (state::is_outside(node)) {
      if (!simulation_.elasticsearch().processes().contains(node.name())) continue;
      for (const FaultKind kind : {kCrash, kPause}) possible_.push_back({kind, step_, node.name()});
      continue;
    }
    if (!lost_agents_.contains(node.place().agent_id())) possible_.push_back({kLostMachine, step_, node.name()});
    if (!simulation_.elasticsearch().processes().contains(node.task().task_id())) continue;
    for (const FaultKind kind : {kCrash, kPause}) possible_.push_back({kind, step_, node.name()});
    if (!model::platform_kind(node.place()).makes_offers &&
        reconcile::keeps_voting_configuration(cluster.spec().version()))
      possible_.push_back({kEviction, step_, node.name()});
  }
  for (const FaultKind kind : {kLateAnswers, kStaleAnswers, kControllerRestart}) possible_.push_back({kind, step_});
  if (!cluster.active_operation().empty()) possible_.push_back({kCancel, step_});

  AppendFault result = AppendFault::kNone;
  for (const Fault& fault : faults_) {
    if (fault.step != step_) continue;
    simulation_.journal().note("FAULT " + fault.node);
    end_after(0s, [] {});
    strike(fault, cluster);
    if (fault.kind == kControllerRestart) result = AppendFault::kCrashAfter;
  }
  return result;
}

void Injector::end_after(Duration duration, std::function<void()> end) {
  constexpr Duration kIdlePoll = 12s;
  over_at_ = std::max(over_at_, simulation_.clock().now() + duration + kIdlePoll);
  simulation_.clock().after(duration, std::move(end));
}

void Injector::strike(const Fault& fault, const state::Cluster& cluster) {
  ModelElasticsearch& engines = simulation_.elasticsearch();
  ElasticsearchLink& link = *simulation_.around().elasticsearch;
  const state::Node* node = state::find_node(cluster, fault.node);
  if (node == nullptr && fault.kind <= FaultKind::kLostMachine)
    return simulation_.journal().violate("no such node: " + fault.node);
  switch (fault.kind) {
    case FaultKind::kCrash:
      if (state::is_outside(*node)) return engines.kill(node->name());
      return simulation_.mesos().runner().crash_process(node->task().task_id());
    case FaultKind::kPause:
      engines.set_paused(volume_of(*node), true);
      return end_after(45s, [&engines, volume = volume_of(*node)] { engines.set_paused(volume, false); });
    case FaultKind::kEviction: return end_after(0s, [this, name = fault.node] { evict(name, 100); });
    case FaultKind::kLostMachine: return lose_machine(cluster, node->place());
    case FaultKind::kLateAnswers:
      link.set_answer_delay(20s);
      return end_after(15s, [&link] { link.set_answer_delay({}); });
    case FaultKind::kStaleAnswers:
      for (const auto& [id, process] : engines.processes()) link.freeze(process, 15s);
      return end_after(15s, [] {});
    case FaultKind::kCancel:
      return end_after(0s, [this, operation = cluster.active_operation()] {
        simulation_.workload().ask(command::ControlOperation{operation, command::OperationVerb::kCancel});
      });
    case FaultKind::kControllerRestart: return;
  }
}

/// A second fault may be too recent for the budget.
void Injector::evict(const std::string& name, int tries) {
  const state::Cluster* cluster = simulation_.state().find_cluster(kCluster);
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, name);
  if (node == nullptr || tries == 0) return;
  ModelKubernetes& kubernetes = *simulation_.around().kubernetes;
  const std::string pod = kubernetes.pod_of(node->task().task_id());
  const bool is_up = is_ready(kubernetes.api.get(pod)) && !is_deleted(kubernetes.api.get(pod));
  if (!is_up || !kubernetes.api.serve(eviction_of(pod)).is_ok())
    return end_after(300ms, [this, name, tries] { evict(name, tries - 1); });
  end_after(0s, [] {});
  for (const std::string& shard : simulation_.elasticsearch().last_copies_on(kCluster, node->place().volume_id())) {
    if (faults_.size() == 1 && shard.contains("books"))
      simulation_.journal().violate(name + " is evicted while it holds the last copy of " + shard);
  }
}

/// An operator removes the deleted Pods of a dead kubelet by force.
void Injector::collect_pods(const std::string& machine) {
  simulation_.clock().after(1min, [this, machine] {
    ModelApiServer& api = simulation_.around().kubernetes->api;
    for (const std::string& pod : api.all(Kind::kPod)) {
      if (is_deleted(api.get(pod)) && string_at(api.get(pod), {"spec", "nodeName"}) == machine) api.erase(pod);
    }
    collect_pods(machine);
  });
}

/// On Mesos, an operator marks the agent as gone after a while.
void Injector::lose_machine(const state::Cluster& cluster, const model::Place& place) {
  lost_agents_.insert(place.agent_id());
  int masters = 0;
  int lost = 0;
  for (const state::Node& node : cluster.nodes()) {
    if (!state::is_master_eligible(*state::find_group(cluster.spec(), node.group()))) continue;
    const bool is_lost = lost_agents_.contains(node.place().agent_id());
    if (is_lost) ++lost;
    if (is_lost || (node.ever_joined() && !node.removing())) ++masters;
  }
  has_lost_quorum_ = has_lost_quorum_ || (lost > 0 && (2 * lost >= masters || lost_agents_.size() > 1));
  has_lost_quorum_ = has_lost_quorum_ || has_half_of_the_votes(simulation_.elasticsearch(), place.volume_id());
  if (!model::platform_kind(place).makes_offers) {
    const std::string machine = path_of(Kind::kMachine, {}, place.hostname());
    simulation_.around().kubernetes->set_reporting(machine, false);
    collect_pods(place.hostname());
    return simulation_.around().kubernetes->kill_processes_on(machine);
  }
  MesosSide& mesos = simulation_.mesos();
  const std::string agent = agent_of(simulation_, place);
  mesos.lose_agent(agent);
  mesos.stop_agent(agent);
  end_after(15s, [&mesos, agent] { mesos.lose_for_good(agent); });
}

}  // namespace esaas::simulation::search
