#include "tests/simulation/lacks.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/model/platforms.h"
#include "core/model/resources.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"

namespace esaas::simulation {

const std::string& volume_of(const state::Node& node) {
  return state::is_outside(node) ? node.name() : node.place().volume_id();
}

std::string lack_of(const state::Cluster& cluster) {
  if (!cluster.active_operation().empty()) return "operation " + cluster.active_operation() + " is not finished";
  if (!cluster.queued_operations().empty()) return "operations wait";
  for (const auto& node : cluster.nodes()) {
    // What a suspended cluster keeps of a node that was leaving is moved off it when the cluster is resumed.
    const bool is_kept = cluster.phase() == state::CLUSTER_PHASE_SUSPENDED && node.ever_joined();
    if (node.removing() && !is_kept) return node.name() + " is still leaving";
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    const bool is_transient = !state::is_master_eligible(*group) && !state::holds_data(*group) &&
                              !state::is_proxy(*group) && model::platform_kind(node.place()).makes_offers;
    const auto resting = is_transient ? state::PLACE_STATUS_NONE : state::PLACE_STATUS_RESERVED;
    const auto running = is_transient ? state::PLACE_STATUS_TRANSIENT : state::PLACE_STATUS_RESERVED;
    const bool runs = state::shall_run(cluster, node);
    // Who lost its place while the cluster is suspended gets another one when it is resumed.
    const bool lost_it = !runs && node.place_status() == state::PLACE_STATUS_NONE;
    if (node.place_status() != (runs ? running : resting) && !lost_it) {
      return node.name() + " has another place than it should";
    }
    if (cluster.phase() == state::CLUSTER_PHASE_SUSPENDED && !runs && !state::is_stopped(node)) {
      return node.name() + " still runs";
    }
    if (cluster.phase() == state::CLUSTER_PHASE_RUNNING && !node.task().joined()) return node.name() + " is not joined";
  }
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING) return {};
  if (cluster.has_full_restart()) return "all nodes are being restarted";
  if (!cluster.allocation_intended().empty() || !cluster.allocation_applied().empty()) return "allocation is held back";
  if (!std::ranges::equal(cluster.voting_exclusions_intended(), cluster.voting_exclusions_applied())) {
    return "others may vote than should";
  }
  for (const auto& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (state::is_former_proxy(cluster, node)) continue;
    if (state::is_elsewhere(cluster, node)) return node.name() + " is on another platform than it should";
    if (state::is_outside(node)) continue;
    if (node.place().has_outdated()) return node.name() + " does not fit its group's placement";
    if (node.has_growth()) return node.name() + " is between two sizes";
    if (node.has_restart()) return node.name() + " is being restarted";
    if (!state::runs_as_wanted(cluster, node)) return node.name() + " runs otherwise than it should";
    if (!model::equal(node.resources(), group->resources())) return node.name() + " has another size than it should";
  }
  for (const auto& group : cluster.spec().node_groups()) {
    const auto nodes = std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) {
      return node.group() == group.name() && !state::is_former_proxy(cluster, node);
    });
    if (nodes != group.count()) return fmt::format("group {} has {} nodes, not {}", group.name(), nodes, group.count());
  }
  return {};
}

bool has_kind(const state::Cluster& cluster, const state::Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && group->has_companion();
}

bool runs_at_rest(const state::Cluster& cluster) {
  return cluster.phase() == state::CLUSTER_PHASE_RUNNING && lack_of(cluster).empty();
}

}  // namespace esaas::simulation
