// What the planner must never do in the test world.

#include <algorithm>

#include "core/model/ids.h"
#include "core/model/task_state.h"
#include "core/state/kept.h"
#include "tests/reconcilers/world.h"

namespace esaas::test {

using state::Node;

void World::check_kill(const std::string& name) {
  if (cluster().phase() != state::CLUSTER_PHASE_RUNNING) return;
  if (cluster().has_full_restart()) return;
  // One that is to grow keeps its data, and nothing is kept off it: an index may be made on it while the kill is
  // repeated.
  const Node* killed = state::find_node(cluster(), name);
  const bool grows = killed != nullptr && killed->has_growth() && !killed->removing();
  if (grows && killed->task().kill_intended_at_us() != to_us(now)) return;
  // All were told to stop when the cluster was suspended: where that was lost it is said again, after a resume too.
  const bool was_told = killed != nullptr && killed->task().kill_intended_at_us() != to_us(now);
  const bool restarts = killed != nullptr && (killed->has_restart() || was_told) && !killed->removing();
  // Law 10: a wrong setting may be why the cluster has never answered.
  if (restarts && !state::has_formed(cluster())) return;
  const std::set<std::string> members = joined();
  const auto data_members = std::ranges::count_if(cluster().nodes(), [&](const Node& one) {
    return members.contains(one.name()) && has_role(one, model::NODE_ROLE_DATA);
  });
  for (const auto& [index_name, index] : indices) {
    // What shall have one copy only is away for as long as its node is.
    if (restarts && (index.replicas == 0 || data_members <= 1)) continue;
    for (const auto& copies : index.shards) {
      const auto others = std::ranges::count_if(
          copies, [&](const WorldCopy& copy) { return copy.node != name && members.contains(copy.node); });
      const bool here = std::ranges::any_of(copies, [&](const WorldCopy& copy) { return copy.node == name; });
      if (here && others == 0) violations.push_back(name + " is killed with the last copy of " + index_name);
    }
  }
}

/// Of members, by one plan and by all that were told before: no two copies of a shard, and no quorum of masters that
/// there was. A cluster of two masters is the documented exception.
void World::check_kills(const reconcile::Plan& made) {
  if (cluster().phase() != state::CLUSTER_PHASE_RUNNING || cluster().has_full_restart()) return;
  const std::set<std::string> members = joined();
  std::set<std::string> going;
  for (const reconcile::Action& action : made.actions) {
    for (const event::Event& event : action.events) {
      if (event.has_task_kill_intended()) going.insert(event.task_kill_intended().node());
    }
  }
  if (going.empty()) return;
  std::uint32_t masters = 0;
  std::uint32_t staying = 0;
  std::uint32_t needed = 0;
  for (const Node& one : cluster().nodes()) {
    if (!members.contains(one.name())) {
      going.erase(one.name());
      continue;
    }
    if (one.task().kill_intended()) going.insert(one.name());
    if (one.has_restart() && !state::has_formed(cluster())) going.erase(one.name());  // as in check_kill
    if (!has_role(one, model::NODE_ROLE_MASTER)) continue;
    ++masters;
    if (!going.contains(one.name())) ++staying;
    needed = std::max(needed, known_quorum_.at(one.name()));
  }
  if (masters > 2 && masters >= needed && staying < needed) violations.push_back("a plan takes the quorum of masters");
  for (const auto& [index_name, index] : indices) {
    for (const auto& copies : index.shards) {
      const auto stopped = std::ranges::count_if(copies, [&](const auto& copy) { return going.contains(copy.node); });
      if (stopped > 1) violations.push_back("two copies of a shard of " + index_name + " are stopped at once");
    }
  }
}

void World::check_volume(const std::string& name) {
  if (cluster().phase() == state::CLUSTER_PHASE_DELETING) return;
  for (auto& [index_name, index] : indices) {
    for (auto& copies : index.shards) {
      std::erase_if(copies, [&](const WorldCopy& copy) { return copy.node == name; });
      if (copies.empty()) violations.push_back("the last copy of " + index_name + " is destroyed with " + name);
    }
  }
}

void World::check() {
  if (!exists()) return;
  std::set<std::string> used;
  for (const Node& one : cluster().nodes()) {
    const model::NodeGroup* group_of_it = state::find_group(cluster().spec(), one.group());
    if (group_of_it != nullptr && state::is_companion(*group_of_it)) continue;
    // A restore starts its node where the volume is, regardless of constraints.
    if (const auto volume = model::parse_id(one.place().volume_id()); volume && volume->node != one.name()) continue;
    if (one.place_status() != state::PLACE_STATUS_NONE && !used.insert(one.place().agent_id()).second) {
      violations.push_back("two nodes on " + one.place().agent_id());
    }
  }
  const auto restarts =
      std::ranges::count_if(cluster().nodes(), [](const Node& one) { return one.restart().prepared(); });
  if (restarts > 1) violations.push_back("two nodes are restarted at once");
  check_quorum();
}

/// Could two halves of the masters that run both elect? Two nodes are the documented exception.
void World::check_quorum() {
  std::vector<std::uint32_t> values;
  for (const Node& one : cluster().nodes()) {
    if (alive_.contains(one.task().task_id()) && has_role(one, model::NODE_ROLE_MASTER))
      values.push_back(known_quorum_.at(one.name()));
  }
  std::ranges::sort(values);
  if (values.size() <= 2 || values[0] + values[1] > values.size()) return;
  violations.push_back("masters could split: " + std::to_string(values[0]) + " and " + std::to_string(values[1]) +
                       " of " + std::to_string(values.size()));
}

}  // namespace esaas::test
