#include "reconcilers/fleet/preview/outage.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "core/state/addresses.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/write_stop.h"
#include "reconcilers/fleet/preview/write_block.h"
#include "reconcilers/plan/requests/index_patterns.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using GroupTest = bool (*)(const model::NodeGroup&);

bool runs_the_engine(const model::NodeGroup& group) { return !state::is_companion(group); }

std::uint32_t wanted_nodes(const state::Cluster& cluster, GroupTest is_counted) {
  std::uint32_t count = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) count += is_counted(group) ? group.count() : 0;
  return count;
}

bool has_one_that(const std::vector<Course::Member>& members, GroupTest passes) {
  return std::ranges::any_of(members, [&](const Course::Member& one) { return passes(*one.group); });
}

/// From 7 on, only one of two masters votes.
bool restarts_a_voter(const Course& course, const Observation* seen) {
  return std::ranges::any_of(course.restarted, [&](const Course::Member& one) {
    return state::is_master_eligible(*one.group) &&
           (seen == nullptr || !seen->voting_configuration ||
            std::ranges::contains(*seen->voting_configuration, one.node->name()));
  });
}

/// 2.x writes to a shard of three or more copies only while most of them are active.
bool loses_write_quorum(const state::Cluster& cluster, const Observation& seen) {
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version())) return false;
  const std::uint32_t data_nodes = wanted_nodes(cluster, state::holds_data);
  return writes_to_all_copies(cluster) || std::ranges::any_of(seen.indices, [&](const IndexInfo& index) {
           return index.open && index.replicas > 1 && data_nodes - 1 <= (index.replicas + 1) / 2;
         });
}

Interruption of_data_restarts(const state::Cluster& cluster, const Course& course, const Observation* seen) {
  if (wanted_nodes(cluster, state::holds_data) == 1)
    return {Outage::kFull, "all indices are unavailable while the only data node restarts."};
  const std::string except = "the cluster stays available, except for indices without replicas";
  if (seen == nullptr) return {Outage::kNone, except + ".", false};
  const std::set<std::string> needed = nodes_with_single_copies(cluster, seen);
  if (std::ranges::any_of(course.restarted, [&](const auto& one) { return needed.contains(one.node->name()); })) {
    std::vector<std::string> single;
    for (const IndexInfo& index : seen->indices) {
      if (index.open && index.replicas == 0) single.push_back(index.name);
    }
    return {Outage::kPartial, except + ": " + listed(single) + "."};
  }
  if (loses_write_quorum(cluster, *seen))
    return {Outage::kWrites, "searches go on, but writes pause while a node is away."};
  return {Outage::kNone, "the cluster stays available."};
}

Interruption of_restarts(const state::Cluster& cluster, const Course& course, const Observation* seen) {
  if (course.engine_restarts() > 0 && (course.all_at_once || wanted_nodes(cluster, runs_the_engine) == 1))
    return {Outage::kFull, "the cluster is unavailable until it is back."};
  const std::uint32_t masters = wanted_nodes(cluster, state::is_master_eligible);
  if (masters == 1 && has_one_that(course.restarted, state::is_master_eligible))
    return {Outage::kFull, "the cluster is unavailable while its only master restarts."};
  if (masters == 2 && restarts_a_voter(course, seen))
    return {Outage::kFull, "the cluster is unavailable meanwhile, since one of two masters is no majority."};
  if (wanted_nodes(cluster, state::is_proxy) == 1 && has_one_that(course.restarted, state::is_proxy)) {
    if (cluster.addresses().items().empty())
      return {Outage::kFull, "the cluster is unavailable while its only proxy restarts."};
    return {Outage::kFull, "the only proxy's own address is unavailable meanwhile.", false};
  }
  if (has_one_that(course.restarted, state::holds_data)) return of_data_restarts(cluster, course, seen);
  return {Outage::kNone, "the cluster stays available."};
}

Interruption of_closing(const model::CloseIndices& request, const Observation* seen) {
  if (seen == nullptr || refuse_costly_patterns(request.indices(), *seen)) return {Outage::kPartial, "", false};
  const IndexPatterns patterns(request.indices());
  bool closes = false;
  bool leaves_open = false;
  for (const IndexInfo& index : seen->indices) (patterns.select(index) ? closes : leaves_open) |= index.open;
  return {!closes ? Outage::kNone : leaves_open ? Outage::kPartial : Outage::kFull};
}

}  // namespace

Interruption interruption_of(const state::Cluster& before, const state::Cluster& after, const model::Request& request,
                             const Course& course, const Observation* seen) {
  if (before.phase() != state::CLUSTER_PHASE_RUNNING) return {};
  if (after.phase() != state::CLUSTER_PHASE_RUNNING) return {Outage::kFull};
  if (request.has_close_indices()) return of_closing(request.close_indices(), seen);
  if (switch_blocks_writes(before, request)) return {Outage::kWrites};
  return of_restarts(after, course, seen);
}

bool changes_address(const state::Cluster& before, const state::Cluster& after, const Course& course) {
  if (before.nodes().empty()) return false;
  const bool has_proxies = wanted_nodes(before, state::is_proxy) > 0;
  const GroupTest is_used = has_proxies ? GroupTest{state::is_proxy} : runs_the_engine;
  // A coordinating node has no reservation, so it loses its place when the cluster stops.
  const auto only_coordinates = [](const model::NodeGroup& group) {
    return runs_the_engine(group) && !state::is_master_eligible(group) && !state::holds_data(group);
  };
  const bool stops = before.phase() == state::CLUSTER_PHASE_RUNNING && after.phase() == state::CLUSTER_PHASE_SUSPENDED;
  if (stops && !has_proxies && wanted_nodes(before, only_coordinates) > 0) return true;
  // So it does when it is restarted only to find its master again.
  const auto loses_master = [&](const Course::Member& one) {
    return only_coordinates(*one.group) && state::runs_as_wanted(after, *one.node);
  };
  if (!has_proxies && has_one_that(course.restarted, state::is_master_eligible) &&
      std::ranges::any_of(course.restarted, loses_master))
    return true;
  if (before.has_addresses() && state::serves_tls(before) != state::serves_tls(after)) return true;
  return before.spec().security() != after.spec().security() || has_one_that(course.replaced, is_used) ||
         has_one_that(course.removed, is_used);
}

}  // namespace esaas::reconcile
