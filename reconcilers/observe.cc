// The facts in an observation that the state does not know yet.

#include <algorithm>
#include <ranges>
#include <set>

#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/health.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "core/state/outage.h"
#include "core/state/outside.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/shard_facts.h"
#include "reconcilers/plan/facts/transfers.h"
#include "reconcilers/plan/requests/repository_writers.h"
#include "reconcilers/reconcile.h"

namespace esaas::reconcile {
namespace {

using state::Node;

bool is_settled(const model::Health& health) {
  return health.relocating_shards() == 0 && health.initializing_shards() == 0;
}

/// While shards move, their counts wobble from poll to poll; what they settle at is a fact.
bool is_a_change(const model::Health& before, const model::Health& after) {
  if (is_known(before) != is_known(after)) return true;
  if (!is_known(after)) return false;
  if (before.status() != after.status() || before.nodes() != after.nodes() ||
      before.data_nodes() != after.data_nodes()) {
    return true;
  }
  if (!is_settled(after)) return false;
  return before.active_shards() != after.active_shards() || before.unassigned_shards() != after.unassigned_shards() ||
         !is_settled(before);
}

bool lists(const Observation& observation, const Node& node) {
  return std::ranges::find(observation.nodes, node.name()) != observation.nodes.end();
}

/// Elasticsearch knows nothing of it.
bool is_companion(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && state::is_companion(*group);
}

/// Elasticsearch's id of the start that it lists; empty when it did not tell.
std::string_view listed_start(const Observation& observation, const Node& node) {
  const auto found = observation.starts.find(node.name());
  return found == observation.starts.end() ? std::string_view{} : std::string_view(found->second);
}

/// A master takes a moment to notice that a node has stopped: until then it lists the start of the task before. Nodes
/// that joined before starts were recorded have no id to compare with.
bool is_listed_from_before(const Observation& observation, const Node& node) {
  return !node.task().joined() && !node.start_id().empty() && listed_start(observation, node) == node.start_id();
}

/// A process that joined unseen and crashed is listed for a while, and may have been logged as its successor.
bool has_later_start(const state::Cluster& cluster, const Observation& observation, const Node& node) {
  const std::string_view start = listed_start(observation, node);
  return !start.empty() && !node.start_id().empty() && start != node.start_id() &&
         observation.state_version >= cluster.joined_state_version();
}

/// An answer to a question from before the launch speaks of the task before.
bool has_joined(const Observation& observation, const Node& node) {
  return may_run(node) && lists(observation, node) && to_us(observation.observed_at) > node.task().launched_at_us() &&
         !is_listed_from_before(observation, node);
}

/// Complete for the first time: every node that the specification asks for is there, and the
/// cluster is not red.
bool is_complete(const state::Cluster& cluster, const Observation& observation) {
  if (observation.health.status() == model::HEALTH_STATUS_RED) return false;
  std::uint32_t wanted = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_companion(group)) wanted += group.count();
  }
  const auto there = std::ranges::count_if(cluster.nodes(), [&](const Node& node) {
    return !node.removing() && !is_companion(cluster, node) && has_joined(observation, node);
  });
  return wanted > 0 && std::cmp_greater_equal(there, wanted);
}

/// A setting of ours that was taken away is there again: a request that was long on its way has come after the one that
/// took it away. It is the value that only we use (allocation.h).
bool shows_late_allocation(const state::Cluster& cluster, const Observation& observation) {
  return observation.allocation_enable == kPrimariesOnly && cluster.allocation_intended().empty() &&
         cluster.allocation_applied().empty();
}

/// The same of votes: nobody else may keep a vote from a node (voting.h).
bool shows_late_exclusions(const state::Cluster& cluster, const Observation& observation) {
  return observation.voting_exclusions && !observation.voting_exclusions->empty() &&
         cluster.voting_exclusions_intended().empty() && cluster.voting_exclusions_applied().empty();
}

model::UnhealthyIndices unhealthy_indices(const Observation& observation) {
  constexpr std::size_t kNamedMax = 5;
  model::UnhealthyIndices indices;
  const bool is_red = observation.health.status() == model::HEALTH_STATUS_RED;
  if (!is_red && observation.health.status() != model::HEALTH_STATUS_YELLOW) return indices;
  std::set<std::string_view> names;
  for (const ShardCopy& copy : observation.shards) {
    if (!is_in_sync(copy) && (copy.primary || !is_red)) names.insert(copy.index);
  }
  for (const std::string_view name : names | std::views::take(kNamedMax)) indices.add_names(std::string(name));
  indices.set_count(static_cast<std::uint32_t>(names.size()));
  return indices;
}

event::Event health_changed(const state::Cluster& cluster, const model::Health& after) {
  event::Event event;
  event::ClusterHealthChanged& changed = *event.mutable_cluster_health_changed();
  *changed.mutable_before() = cluster.health();
  *changed.mutable_after() = after;
  if (!is_known(after)) changed.mutable_after()->set_status(model::HEALTH_STATUS_UNKNOWN);
  changed.set_begins_outage(!state::has_all_primaries(after) && !cluster.has_outage() &&
                            can::kAbandonNewShards.contains(cluster.spec().version()));
  return event;
}

}  // namespace

std::vector<event::Event> observe(const state::Cluster& cluster, const Observation& observation, Time) {
  std::vector<event::Event> events;
  if (is_known(observation.health)) {
    for (const Node& node : cluster.nodes()) {
      if (!node.has_task() || is_companion(cluster, node)) continue;
      if ((!node.task().joined() || has_later_start(cluster, observation, node)) && has_joined(observation, node)) {
        event::NodeJoined& joined = *events.emplace_back().mutable_node_joined();
        joined.set_node(node.name());
        joined.set_task_id(node.task().task_id());
        joined.set_start_id(std::string(listed_start(observation, node)));
        if (observation.state_version > 0) joined.set_state_version(observation.state_version);
      } else if (node.task().joined() && !lists(observation, node)) {
        events.emplace_back().mutable_node_left()->set_node(node.name());
        events.back().mutable_node_left()->set_task_id(node.task().task_id());
      }
    }
  }
  const bool is_ours = !state::is_watched(cluster);
  if (is_ours && shows_late_allocation(cluster, observation)) {
    events.emplace_back().mutable_allocation_applied()->set_enable(std::string(kPrimariesOnly));
  }
  if (is_ours && shows_late_exclusions(cluster, observation)) {
    auto& applied = *events.emplace_back().mutable_voting_exclusions_applied();
    for (const std::string& name : *observation.voting_exclusions) applied.add_nodes(name);
  }
  const model::UnhealthyIndices indices = unhealthy_indices(observation);
  const bool names_others =
      is_settled(observation.health) && !std::ranges::equal(indices.names(), cluster.unhealthy_indices().names());
  if (is_a_change(cluster.health(), observation.health) || names_others) {
    events.push_back(health_changed(cluster, observation.health));
    if (indices.count() > 0) *events.back().mutable_cluster_health_changed()->mutable_indices() = indices;
  }
  if (!cluster.bootstrapped() && is_known(observation.health) && is_complete(cluster, observation)) {
    events.emplace_back().mutable_cluster_bootstrapped();
  }
  if (auto transfers = measure_transfers(cluster, observation))
    *events.emplace_back().mutable_transfers_measured()->mutable_transfers() = std::move(*transfers);
  if (auto found = repositories_found(cluster, observation)) events.push_back(std::move(*found));
  return events;
}

}  // namespace esaas::reconcile
