#include "tests/simulation/effect_checks.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/commands/set_aside.h"
#include "core/model/ids.h"
#include "core/state/kept.h"
#include "reconcilers/mesos/scheduler/outcomes.h"
#include "tests/simulation/voting_configuration.h"

namespace esaas::simulation {
namespace {

using mesos::wire::Offer;
using mesos::wire::scheduler::Call;
using mesos::wire::scheduler::Event;

/// The roles that resources are allocated to or reserved for.
void collect_roles(const google::protobuf::RepeatedPtrField<mesos::wire::Resource>& resources,
                   std::set<std::string>& roles) {
  for (const auto& resource : resources) {
    roles.insert(resource.allocation_info().role());
    for (const auto& reservation : resource.reservations()) roles.insert(reservation.role());
  }
}

/// Before 7: the other masters are fewer than minimum_master_nodes, even if all of them run.
bool is_needed_for_quorum(const state::Cluster& cluster, const ElasticsearchProcess& process,
                          const ElectedCluster& led) {
  const auto others = std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return group != nullptr && state::is_master_eligible(*group) && node.name() != process.launch.node;
  });
  return others < led.minimum_master_nodes();
}

}  // namespace

void EffectChecks::seen(const Event& event) {
  if (event.type() == Event::UPDATE && event.update().status().has_uuid()) {
    const auto& status = event.update().status();
    updates_[status.uuid()] = {status.task_id().value(), status.state()};
  }
  if (event.type() == Event::UPDATE_OPERATION_STATUS && event.update_operation_status().status().has_uuid()) {
    const auto& status = event.update_operation_status().status();
    operations_[status.uuid().value()] = {status.operation_id().value(), status.state()};
  }
}

void EffectChecks::check(const Call& call) {
  switch (call.type()) {
    case Call::ACCEPT: return check_accept(call.accept());
    case Call::KILL: return check_kill(call.kill().task_id().value());
    case Call::ACKNOWLEDGE: {
      const auto found = updates_.find(call.acknowledge().uuid());
      if (found == updates_.end()) return journal_.violate("an update is acknowledged that was never sent");
      if (!ledger_.knows_status(found->second.first, mesos::to_model(found->second.second))) {
        journal_.violate("an update of " + found->second.first + " is acknowledged before it is durable");
      }
      return;
    }
    case Call::ACKNOWLEDGE_OPERATION_STATUS: {
      const auto found = operations_.find(call.acknowledge_operation_status().uuid());
      if (found == operations_.end()) return journal_.violate("an operation is acknowledged that was never sent");
      if (!ledger_.knows_operation(found->second.first)) {
        journal_.violate("the end of " + found->second.first + " is acknowledged before it is durable");
      }
      return;
    }
    default: return;
  }
}

void EffectChecks::check(const event::Event& event) {
  if (event.has_cluster_version_changed()) check_upgrade(event);
  if (event.has_elasticsearch_request_intended()) check_writer(event);
  // Outside a simulation that would be a cluster that nothing heals.
  if (event.hold_began().rule() == command::kPlanningFailed)
    journal_.violate("cluster " + event.cluster() + " is set aside: " + event.hold_began().why());
}

/// Of clusters that could write to one place only the first does.
void EffectChecks::check_writer(const event::Event& event) {
  const event::ElasticsearchRequestIntended& payload = event.elasticsearch_request_intended();
  const state::Cluster* cluster = ledger_.state().find_cluster(event.cluster());
  if (payload.purpose() != "take_snapshot" || cluster == nullptr) return;
  const std::string name = payload.subject().substr(0, payload.subject().find('/'));
  const auto mine = std::ranges::find(cluster->repositories(), name, &model::Repository::name);
  if (mine == cluster->repositories().end()) return;
  for (const auto& [other, others] : ledger_.state().clusters) {
    if (other == event.cluster()) continue;
    for (const model::Repository& theirs : others.repositories()) {
      if (theirs.read_only() || theirs.location() != mine->location() || theirs.since_seq() > mine->since_seq())
        continue;
      journal_.violate(fmt::format("cluster {} writes to {}, which is {}'s", event.cluster(), mine->location(), other));
    }
  }
}

/// A version that nobody can go back from is wanted only when the snapshot that was asked for is there.
void EffectChecks::check_upgrade(const event::Event& event) {
  const state::Cluster* cluster = ledger_.state().find_cluster(event.cluster());
  const state::Operation* operation = ledger_.state().find_operation(event.operation_id());
  if (cluster == nullptr || operation == nullptr || operation->request().upgrade().repository().empty()) return;
  if (event.cluster_version_changed().after() == cluster->version_joined()) return;  // the data stays as it is
  const std::string& repository = operation->request().upgrade().repository();
  const std::string name = "before-" + operation->id();
  const auto snapshots = elasticsearch_.snapshots(event.cluster(), repository, name);
  if (snapshots.size() == 1 && snapshots[0].state == "SUCCESS") return;
  journal_.violate("cluster " + event.cluster() + " is upgraded before snapshot " + repository + "/" + name);
}

void EffectChecks::check_accept(const Call::Accept& accept) {
  std::set<std::string> roles;
  for (const Offer::Operation& operation : accept.operations()) {
    if (operation.type() == Offer::Operation::LAUNCH) {
      for (const auto& task : operation.launch().task_infos()) {
        check_launch(task);
        collect_roles(task.resources(), roles);
      }
      continue;
    }
    collect_roles(operation.reserve().resources(), roles);
    collect_roles(operation.unreserve().resources(), roles);
    collect_roles(operation.create().volumes(), roles);
    collect_roles(operation.destroy().volumes(), roles);
    if (operation.has_grow_volume()) {
      for (const auto* resource : {&operation.grow_volume().volume(), &operation.grow_volume().addition()}) {
        roles.insert(resource->allocation_info().role());
      }
    }
    const std::string& id = operation.id().value();
    if (id.empty()) journal_.violate("an operation is sent without an id: nobody would tell its outcome");
    if (!ledger_.operation_intended(id)) journal_.violate(id + " is sent before its intent is durable");
  }
  if (roles.size() > 1) journal_.violate("one ACCEPT names more than one role: " + accept.ShortDebugString());
}

void EffectChecks::check_launch(const mesos::wire::TaskInfo& task) {
  const std::string& id = task.task_id().value();
  if (!ledger_.launch_intended(id)) journal_.violate("task " + id + " is launched before its intent is durable");
  const auto parsed = model::parse_id(id);
  const state::Cluster* cluster = parsed ? ledger_.state().find_cluster(parsed->cluster) : nullptr;
  if (cluster == nullptr) return;
  const std::string role = model::role_of_tenant(cluster->tenant());
  const state::Node* node = state::find_node(*cluster, parsed->node);
  const model::NodeGroup* group = node == nullptr ? nullptr : state::find_group(cluster->spec(), node->group());
  for (const auto& resource : task.resources()) {
    if (resource.has_revocable() && group != nullptr && !group->preemptible()) {
      journal_.violate("task " + id + " takes revocable " + resource.name());
    }
    if (resource.allocation_info().role() != role) {
      journal_.violate(fmt::format("task {} takes resources of role {}", id, resource.allocation_info().role()));
    }
  }
}

void EffectChecks::told(const std::string& cluster, const reconcile::Observation& seen) {
  if (seen.nodes.empty()) return;
  std::map<Report, Time> before = std::exchange(reports_[cluster], {});
  const auto note = [&](const Report& report) {
    reports_[cluster][report] = before.try_emplace(report, clock_.now()).first->second;
  };
  for (const reconcile::ShardCopy& copy : seen.shards) {
    if (!copy.primary || copy.state < reconcile::ShardState::kStarted) continue;
    int replicas = 0;
    bool has_another = false;
    for (const reconcile::ShardCopy& other : seen.shards) {
      if (other.primary || other.shard != copy.shard || other.index != copy.index) continue;
      ++replicas;
      has_another = has_another || other.state >= reconcile::ShardState::kStarted;
    }
    if (has_another) continue;
    const std::string shard = ShardKey{copy.index, copy.shard}.name();
    note({Fact::kLastCopy, copy.node, shard});
    if (replicas > 0 && seen.health.data_nodes() > 1) note({Fact::kLastOfSeveralCopies, copy.node, shard});
  }
  for (const std::string& voter : seen.voting_configuration.value_or(std::vector<std::string>{}))
    note({std::ranges::contains(seen.nodes, voter) ? Fact::kVotes : Fact::kVoterIsAbsent, voter, {}});
}

bool EffectChecks::was_told(const std::string& cluster, const Report& report, Time decided_at) const {
  const auto reports = reports_.find(cluster);
  return reports != reports_.end() && reports->second.contains(report) && reports->second.at(report) < decided_at;
}

/// A majority of voters is left without the node, and one that leaves for good has no vote. With one or two masters, a
/// restart cannot keep the majority.
void EffectChecks::check_vote(const ElasticsearchProcess& process, const state::Cluster& cluster, Time decided_at) {
  const ElectedCluster* led = elasticsearch_.led_cluster(cluster.name());
  if (led == nullptr || !led->members().contains(process.node_id)) return;
  const std::set<std::string>& voting = led->metadata().voting;
  if (voting.empty() && !ledger_.kill_is_a_restart(process.id) && is_needed_for_quorum(cluster, process, *led))
    return journal_.violate("the node of task " + process.id + " leaves before the quorum is lowered");
  if (!voting.contains(process.node_id)) return;
  if (!ledger_.kill_is_a_restart(process.id)) {
    return journal_.violate("the node of task " + process.id + " leaves and its vote counts still");
  }
  if (!was_told(cluster.name(), {Fact::kVotes, process.launch.node, {}}, decided_at)) return;
  std::set<std::string> others = voting;
  std::erase_if(others, [&](const std::string& id) {
    return id == process.node_id ||
           was_told(cluster.name(), {Fact::kVoterIsAbsent, led->name_of_voter(id), {}}, decided_at);
  });
  const auto masters = std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return group != nullptr && state::is_master_eligible(*group) && !node.removing();
  });
  // A kill that a suspension sent may arrive when the cluster is resumed already.
  const bool is_planned = ledger_.kill_is_a_rollout(process.id) || ledger_.kill_is_a_suspension(process.id);
  if (has_majority(voting, others) || (is_planned && masters <= 2)) return;
  journal_.violate(fmt::format("the node of task {} is stopped while {} of {} votes are left", process.id,
                               others.size(), voting.size()));
}

/// Nothing goes to a member that is restarted through any proxy that answers, or it was given half a minute.
void EffectChecks::check_drained(const std::string& task_id, const state::Cluster& cluster) {
  constexpr Duration kPatience = std::chrono::seconds{30};
  const state::Node* node = state::find_node_by_task(cluster, task_id);
  if (node == nullptr || !node->task().joined()) return;
  if (node->shielded_at_us() != 0 && clock_.now() - from_us(node->shielded_at_us()) >= kPatience) return;
  for (const auto& [id, process] : proxies_.processes()) {
    const state::Node* proxy = state::find_node_by_task(cluster, id);
    if (proxy == nullptr || !proxy->task().joined() || !proxies_.uses(process, node->name())) continue;
    if (!ledger_.was_joined_at_kill(task_id, id)) continue;  // it answered nobody when that was decided
    journal_.violate("the node of task " + task_id + " is stopped while proxy " + id + " sends it requests");
  }
}

/// Unless all nodes stop, none stops with the last copy of a shard. A restart may, if the shard can have no other.
void EffectChecks::check_kill(const std::string& task_id) {
  if (!ledger_.kill_intended(task_id)) journal_.violate("task " + task_id + " is killed before its intent is durable");
  const auto process = elasticsearch_.processes().find(task_id);
  const auto parsed = model::parse_id(task_id);
  if (process == elasticsearch_.processes().end() || !parsed) return;
  const state::Cluster* cluster = ledger_.state().find_cluster(parsed->cluster);
  if (cluster == nullptr || cluster->phase() != state::CLUSTER_PHASE_RUNNING) return;
  if (cluster->has_full_restart()) return;
  const state::Node* node = state::find_node_by_task(*cluster, task_id);
  // A repetition is decided after the kill before it was sent.
  const Time decided_at = std::max(node == nullptr ? Time{} : from_us(node->task().kill_intended_at_us()),
                                   std::exchange(kill_sent_at_[task_id], clock_.now()));
  check_vote(process->second, *cluster, decided_at);
  // It serves nothing, and finds the successors of its lost masters only by a restart.
  const ElectedCluster* led = elasticsearch_.led_cluster(parsed->cluster);
  if (cluster->has_metadata_lost_seq() && (led == nullptr || !led->state_recovered())) return;
  // Its Pod was given up as unschedulable just as it found a machine.
  const bool is_member = led != nullptr && led->members().contains(process->second.node_id);
  if (node != nullptr && node->task().state() == model::TASK_STATE_DROPPED && !is_member) return;
  const bool is_rollout = ledger_.kill_is_a_rollout(task_id);
  if (is_rollout) check_drained(task_id, *cluster);
  const Fact fact = is_rollout || ledger_.kill_is_a_suspension(task_id) ? Fact::kLastOfSeveralCopies : Fact::kLastCopy;
  for (const std::string& shard : elasticsearch_.last_copies_on(parsed->cluster, process->second.volume)) {
    if (!was_told(parsed->cluster, {fact, parsed->node, shard}, decided_at)) continue;
    journal_.violate("node of task " + task_id + " is stopped while it holds the last copy of " + shard);
  }
}

}  // namespace esaas::simulation
