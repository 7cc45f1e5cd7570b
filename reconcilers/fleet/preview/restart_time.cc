#include "reconcilers/fleet/preview/restart_time.h"

#include "core/model/capabilities.h"
#include "core/state/fleet_state.h"
#include "core/state/transfers.h"

namespace esaas::reconcile {
namespace {

/// How many nodes of the group the request restarts, one after another.
std::uint32_t restarts_in(const state::Cluster& cluster, const model::NodeGroup& group, const model::Request& request) {
  if (request.restart().has_node()) {
    const state::Node* node = state::find_node(cluster, request.restart().node());
    return node != nullptr && node->group() == group.name() ? 1 : 0;
  }
  const bool rolls = request.has_configure() || (request.has_restart() && !request.restart().full()) ||
                     request.has_upgrade() || request.has_install_plugin() || request.has_remove_plugin() ||
                     request.has_keystore();
  const std::string& named = request.has_configure() ? request.configure().group() : request.restart().group();
  return rolls && (named.empty() ? !state::is_companion(group) : group.name() == named) ? group.count() : 0;
}

}  // namespace

/// As long as at the last restart. Before that: old engines copy every file that differs, and later ones replay writes.
Duration recovery_of_one(const state::Cluster& cluster, const model::NodeGroup& group) {
  if (!state::holds_data(group)) return {};
  if (const auto measured = cluster.transfers().restart_recovery_s(); measured != 0)
    return std::chrono::seconds{measured};
  const std::uint64_t part = can::kRecoverByReplay.contains(cluster.spec().version()) ? 20 : 1;
  return std::chrono::floor<std::chrono::minutes>(
      state::time_to_move(cluster, assumed_bytes_on(group.resources()) / part));
}

Restarts restarts_of(const state::Cluster& cluster, const model::Request& request) {
  Restarts all;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const std::uint32_t count = restarts_in(cluster, group, request);
    all.count += count;
    all.recovery += recovery_of_one(cluster, group) * count;
  }
  return all;
}

}  // namespace esaas::reconcile
