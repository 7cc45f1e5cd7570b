#include "tests/simulation/search/old_cluster.h"

#include <fmt/format.h>

#include "core/model/rule_ids.h"
#include "core/state/outside.h"
#include "tests/simulation/lacks.h"
#include "tests/simulation/search/injector.h"

namespace esaas::simulation::search {

using namespace std::chrono_literals;

OldCluster::OldCluster(Simulation& simulation, const Scenario& scenario) : simulation_(simulation) {
  for (std::uint32_t i = 0; i < scenario.data_nodes; ++i)
    add(fmt::format("old{}", i), scenario, !scenario.has_own_master, true);
  if (scenario.has_own_master) add("oldmaster", scenario, true, false);
  std::vector<std::string> seeds;
  std::vector<std::string> masters;
  for (const auto& [name, node] : nodes_) {
    if (!node.launch.master_eligible) continue;
    seeds.push_back(node.launch.transport_address());
    masters.push_back(name);
  }
  for (auto& [name, node] : nodes_) {
    node.launch.seed_hosts = seeds;
    node.launch.minimum_master_nodes = static_cast<std::uint32_t>(masters.size() / 2 + 1);
    if (node.launch.version.major >= 7) node.launch.initial_master_nodes = masters;
  }
}

void OldCluster::add(const std::string& name, const Scenario& scenario, bool is_master, bool holds_data) {
  const std::string host = fmt::format("192.0.2.{}", nodes_.size() + 1);
  ElasticsearchLaunch& launch = nodes_[name].launch;
  launch.version = model::parse_version(scenario.version).value();
  launch.cluster = kCluster;
  launch.node = name;
  launch.host = host;
  launch.http_port = 9200;
  launch.transport_port = 9300;
  launch.master_eligible = is_master;
  launch.holds_data = holds_data;
}

bool OldCluster::runs(const std::string& name) const { return simulation_.elasticsearch().processes().contains(name); }

void OldCluster::start() {
  tend();
  for (auto& [name, node] : nodes_) node.launch.initial_master_nodes.clear();
}

void OldCluster::tend() {
  for (auto& [name, node] : nodes_) {
    if (!node.is_enabled || runs(name)) continue;
    ElasticsearchLaunch launch = node.launch;
    // An empty master must not elect itself.
    if (std::exchange(node.is_empty, false)) launch.minimum_master_nodes = std::max(launch.minimum_master_nodes, 2U);
    for (const auto& [id, process] : simulation_.elasticsearch().processes()) {
      if (process.launch.master_eligible) launch.seed_hosts.push_back(process.launch.transport_address());
    }
    simulation_.elasticsearch().start(name, std::move(launch), name);
  }
  if (const state::Cluster* cluster = simulation_.state().find_cluster(kCluster)) {
    for (const state::Hold& hold : cluster->holds()) follow(*cluster, hold);
    for (const state::FormerNode& former : cluster->outside().former_nodes()) {
      if (former.status() == model::OLD_NODE_STATUS_SAFE_TO_STOP && !cluster->spec().outside())
        stop(former.name(), false);
    }
  }
  simulation_.clock().after(3s, [this] { tend(); });
}

void OldCluster::follow(const state::Cluster& cluster, const state::Hold& hold) {
  const state::Node* node = state::find_node(cluster, hold.node());
  if (node == nullptr) return;
  if (hold.rule() == rule::kOldNodeMayStop) return stop(node->name(), true);
  if (hold.rule() != rule::kWaitsForOldNode) return;
  if (!state::is_outside(*node)) return bring_one_back(cluster, *node);
  Node& old = nodes_.at(node->name());
  if (old.is_enabled) return;
  if (node->task().joined()) {  // the others lack its vote
    old.is_enabled = true;
    old.was_stopped = false;
    return;
  }
  simulation_.workload().ask(
      command::DeclareLost{.agent = {}, .cluster = kCluster, .node = node->name(), .reason = "disabled"});
}

void OldCluster::stop(const std::string& name, bool disables) {
  Node& node = nodes_.at(name);
  if (std::exchange(node.was_stopped, true)) return;
  node.is_enabled = !disables;
  node.was_asked_for = false;
  simulation_.elasticsearch().stop(name);
}

/// One at a time and with an empty disk, as the manual says.
void OldCluster::bring_one_back(const state::Cluster& cluster, const state::Node& own) {
  for (const auto& [name, node] : nodes_) {
    if (node.is_enabled && state::find_node(cluster, name) == nullptr && node.launch.master_eligible) return;
  }
  const bool is_master = state::is_master_eligible(*state::find_group(cluster.spec(), own.group()));
  for (auto& [name, node] : nodes_) {
    const state::Node* known = state::find_node(cluster, name);
    if (known != nullptr || node.launch.master_eligible != is_master || (is_master && runs(name))) continue;
    if (is_master || !node.is_enabled) {
      simulation_.elasticsearch().destroy_volume(name);
      node.is_empty = is_master;
      node.was_asked_for = true;
    } else if (!std::exchange(node.was_asked_for, true)) {
      simulation_.elasticsearch().stop(name);  // to start with the new seed hosts
    }
    node.is_enabled = true;
    node.was_stopped = false;
    return;
  }
}

void OldCluster::check_at_rest() {
  const state::Cluster* cluster = simulation_.state().find_cluster(kCluster);
  const ElectedCluster* led = simulation_.elasticsearch().led_cluster(kCluster);
  if (cluster == nullptr || led == nullptr) return;
  for (const std::string& name : state::shut_out_nodes(*cluster)) {
    if (!led->excluded_names().contains(name)) simulation_.journal().violate("old node " + name + " could get shards");
    if (!simulation_.elasticsearch().last_copies_on(kCluster, name).empty())
      simulation_.journal().violate("old node " + name + " has the last copy of a shard");
  }
  if (state::is_watched(*cluster) && (!led->excluded_names().empty() || !led->names_of_excluded_voters().empty()))
    simulation_.journal().violate("an exclusion is left behind");
}

}  // namespace esaas::simulation::search
