#include "reconcilers/before7/warnings.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/write_stop.h"

namespace esaas::reconcile {
namespace {

bool restarts_in_turn(const model::Request& request) {
  return (request.has_restart() && !request.restart().full()) || request.has_configure() ||
         request.has_install_plugin() || request.has_remove_plugin() ||
         (request.has_upgrade() && can::kPromoteStaleCopies.contains(request.upgrade().version()));
}

bool stops_all_nodes(const model::Request& request) {
  return request.has_suspend() || request.restart().full() || (request.has_upgrade() && !restarts_in_turn(request));
}

}  // namespace

bool kills_nodes(const state::Cluster& cluster, const model::Request& request) {
  return can::kLoseWritesInShutdown.contains(cluster.spec().version()) &&
         (restarts_in_turn(request) || stops_all_nodes(request) || request.resize().has_resources());
}

std::vector<std::string> loss_warnings(const state::Cluster& cluster, const model::Request& request,
                                       const Observation* seen) {
  const std::string& version = cluster.spec().version();
  const bool replaces = request.has_move() || request.resize().has_resources() || request.resize().has_placement();
  const std::string& scaled = request.has_scale() ? request.scale().group() : request.resize().group();
  const std::uint32_t count = request.has_scale() ? request.scale().count() : request.resize().count();
  std::uint32_t data_nodes = 0;
  std::uint32_t masters = 0;
  std::uint32_t masters_after = state::is_master_eligible(request.scale().add()) ? count : 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (state::holds_data(group)) data_nodes += group.count();
    if (!state::is_master_eligible(group) || group.removed()) continue;
    masters += group.count();
    masters_after += group.name() == scaled && (count != 0 || request.has_scale()) ? count : group.count();
    if (masters == 1 && replaces && (request.has_move() || group.name() == scaled)) ++masters_after;
  }
  const bool restarts = restarts_in_turn(request);
  std::vector<std::string> warnings;
  if (can::kPromoteStaleCopies.contains(version) && !writes_to_all_copies(cluster) &&
      (replaces || (restarts && data_nodes > 1))) {
    warnings.emplace_back(
        "Elasticsearch 2 can lose the writes that are under way as a node stops, if another node fails before the "
        "master has recorded that stop. With the node setting action.write_consistency=all, writes pause instead.");
  }
  const bool stops_all = stops_all_nodes(request);
  if (can::kPromoteStaleCopies.contains(version) && stops_all && data_nodes > 1 &&
      cluster.health().unassigned_shards() > 0) {
    warnings.emplace_back(
        "Shard copies are missing. If two nodes have failed in a row, Elasticsearch 2 may take an outdated copy for "
        "the newest at its next start.");
  }
  if (kills_nodes(cluster, request)) {
    const auto is_async = [&](const IndexInfo& index) { return has_async_translog(cluster, index); };
    const auto is_unsafe = [&](const state::Node& node) { return state::has_unsafe_shutdown(cluster, node); };
    if (seen == nullptr || std::ranges::any_of(seen->indices, is_async)) {
      warnings.emplace_back(
          "An index with an async translog can lose its unsynced writes if it is created just as a node stops, or "
          "if the cluster does not answer then.");
      if (can::kPromoteStaleCopies.contains(version) && !stops_all)
        warnings.emplace_back(
            "All indices refuse writes while a node with the only copy of an async shard is being stopped.");
    }
    if (data_nodes > 1 && std::ranges::any_of(cluster.nodes(), is_unsafe)) {
      warnings.emplace_back(
          "Nodes that an earlier version of ESaaS started can lose the writes that are under way as they stop: pause "
          "the writers for this change.");
    }
  }
  if (!can::kKeepVotes.contains(version) && (masters == 1) != (masters_after == 1)) {
    warnings.emplace_back(
        "Before Elasticsearch 7, a network partition between one master and a second can briefly split the cluster: "
        "write only through its proxies.");
  }
  return warnings;
}

}  // namespace esaas::reconcile
