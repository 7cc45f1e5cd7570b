#include "tests/simulation/two_masters.h"

#include <algorithm>

#include "core/state/node_facts.h"

namespace esaas::simulation {
namespace {

/// Before 7 the last but one master can only be stopped when one is a majority: cut off just then, it elects itself.
/// Nothing is on it any more, and it ends as soon as it hears that it shall.
std::size_t masters_on_their_way_out(const state::Cluster& cluster) {
  if (cluster.minimum_master_nodes_applied() != 1) return 0;
  return static_cast<std::size_t>(std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
    if (!node.removing() || !node.task().kill_intended()) return false;
    const model::NodeGroup& group = *state::find_group(cluster.spec(), node.group());
    return state::is_master_eligible(group) &&
           (!state::holds_data(group) || node.drain() == state::DRAIN_STATUS_FINISHED);
  }));
}

/// The node's process, if it is a master that started with a quorum of two and has taken the cluster's stored one.
const ElasticsearchProcess* process_with_stored_quorum(const state::Node& node, const ModelElasticsearch& engines) {
  const auto found = engines.processes().find(node.task().task_id());
  if (found == engines.processes().end()) return nullptr;
  const ElasticsearchProcess& process = found->second;
  const bool has_it = process.launch.minimum_master_nodes == 2 && process.minimum_master_nodes == 1;
  return process.launch.master_eligible && has_it ? &process : nullptr;
}

/// Before 7 a majority of two can only be asked for once there are two masters: cut off between its first join and the
/// moment when it has heard that, the second elects itself. Nothing is on it yet.
bool has_master_on_its_way_in(const state::Cluster& cluster, const ModelElasticsearch& engines) {
  if (cluster.minimum_master_nodes_applied() == 0) return false;
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    const ElasticsearchProcess* second = process_with_stored_quorum(node, engines);
    return second != nullptr && &node != &cluster.nodes(0) && engines.directories().at(second->volume).copies.empty();
  });
}

/// The master that stays failed as the other one stopped. Either may have the newer state, so both start again with a
/// quorum of two. Once they have elected one, the stored quorum of one applies until the controller has raised it.
bool has_returned_master(const state::Cluster& cluster, const ModelElasticsearch& engines) {
  if (cluster.minimum_master_nodes_applied() != 1) return false;
  return std::ranges::any_of(cluster.nodes(), [&](const state::Node& node) {
    return node.removing() && node.drain() == state::DRAIN_STATUS_FINISHED && !node.task().kill_intended() &&
           process_with_stored_quorum(node, engines) != nullptr;
  });
}

}  // namespace

std::size_t masters_allowed(const state::Cluster& cluster, const ModelElasticsearch& engines) {
  const bool has_second = has_master_on_its_way_in(cluster, engines) || has_returned_master(cluster, engines);
  return masters_on_their_way_out(cluster) + (has_second ? 2 : 1);
}

bool is_split_by_returned_master(const state::Cluster& cluster, const ModelElasticsearch& engines) {
  return engines.masters_of(cluster.name()) > 1 && has_returned_master(cluster, engines);
}

}  // namespace esaas::simulation
