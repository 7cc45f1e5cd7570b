#include "reconcilers/fleet/preview/course.h"

#include <algorithm>

#include "core/commands/begin.h"
#include "core/commands/campaign_targets.h"
#include "core/commands/second_chance.h"
#include "core/definition/outcome.h"
#include "core/events/event.pb.h"
#include "core/model/capabilities.h"
#include "core/model/resources.h"
#include "core/state/companions.h"
#include "core/state/kept.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"
#include "core/state/outside.h"
#include "core/state/platforms.h"
#include "reconcilers/fleet/preview/fit_trial.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/growing.h"

namespace esaas::reconcile {
namespace {

std::uint32_t members_in(const state::Cluster& cluster, const model::NodeGroup& group) {
  return static_cast<std::uint32_t>(
      std::ranges::count_if(cluster.nodes(), [&](const state::Node& node) { return counts(cluster, group, node); }));
}

std::vector<const state::Node*> members_beyond(const state::Cluster& cluster, const model::NodeGroup& group,
                                               std::uint32_t count) {
  return first_to_leave(cluster, group, std::max(members_in(cluster, group), count) - count);
}

/// Its launch inputs do not show these.
bool is_named_for_restart(const state::Cluster& cluster, const state::Node& node, const model::Request& request) {
  if (!request.has_restore_kept()) return request.restart().node() == node.name();
  const model::Kept* kept = state::find_kept(cluster, request.restore_kept().name());
  return kept != nullptr && command::node_that_swaps(cluster, *kept) == &node;
}

bool is_resized_in_place(const state::Cluster& cluster, const model::NodeGroup& group, const state::Node& node) {
  if (state::is_elsewhere(cluster, node) || model::equal(node.resources(), group.resources())) return false;
  return !quorum_needs_each_node(cluster, group) && (!state::has_place(node) || may_grow(node, group.resources()));
}

/// Nodes of 2.x that were started before their only master was placed lose it when it stops (before7/cold_start.h).
void add_nodes_that_lose_their_master(const state::Cluster& cluster, Course& course) {
  if (!can::kPromoteStaleCopies.contains(cluster.spec().version())) return;
  const auto is_master = [&](const state::Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return group != nullptr && state::is_master_eligible(*group);
  };
  if (std::ranges::count_if(cluster.nodes(), is_master) != 1) return;
  const state::Node& master = *std::ranges::find_if(cluster.nodes(), is_master);
  if (!std::ranges::contains(course.restarted, &master, &Course::Member::node)) return;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || state::is_companion(*group) || !state::may_run(node)) continue;
    if (node.task().launch_seq() < master.place_seq() &&
        !std::ranges::contains(course.restarted, &node, &Course::Member::node))
      course.restarted.push_back({&node, group});
  }
}

}  // namespace

state::Cluster with_all_nodes(state::Cluster cluster) {
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    for (std::uint32_t count = members_in(cluster, group); count < group.count(); ++count) {
      state::Node& node = *cluster.add_nodes();
      node.set_name(group.name() + "+" + std::to_string(count + 1));
      node.set_group(group.name());
      *node.mutable_resources() = group.resources();
    }
  }
  for (state::Node& node : *cluster.mutable_nodes()) node.mutable_task();
  state::settle_inputs(cluster);
  return cluster;
}

state::Cluster when_converged(state::Cluster cluster) {
  google::protobuf::RepeatedPtrField<state::Node> staying;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const auto leaving = members_beyond(cluster, group, group.count());
    for (const state::Node& node : cluster.nodes()) {
      const bool is_former = node.group() == group.name() && state::is_former_proxy(cluster, node);
      if (!is_former && (!counts(cluster, group, node) || std::ranges::count(leaving, &node) > 0)) continue;
      state::Node& kept = *staying.Add() = node;
      *kept.mutable_resources() = group.resources();
      kept.clear_readdressed_seq();
      kept.clear_restart_seq();
      kept.mutable_task()->clear_inputs();
      if (!state::needs_replacement(cluster, group, kept)) continue;
      kept.clear_place();
      kept.clear_place_status();
    }
  }
  *cluster.mutable_nodes() = std::move(staying);
  cluster.clear_full_restart();
  std::ranges::fill(*cluster.mutable_restart_seqs(), 0);
  return with_all_nodes(std::move(cluster));
}

Result<void> imagine_request(state::Cluster& cluster, model::Request request) {
  if (request.has_create()) {
    state::FleetState imagined;
    event::Event created = command::begin_create("", request.create()).front();
    created.set_seq(1);
    created.set_cluster(request.create().name());
    state::evolve(imagined, created);
    cluster = std::move(imagined.clusters.begin()->second);
    return {};
  }
  command::confirm(request, cluster.name());
  // The imagined events count from 1, and so would seem older than a node's own last restart.
  for (state::Node& node : *cluster.mutable_nodes()) {
    const bool was_as_wanted = state::runs_as_wanted(cluster, node);
    node.clear_restart_seq();
    if (!was_as_wanted) continue;
    // A proxy is started with all that its version can do, whether that is wanted yet or not.
    const model::LaunchInputs had = node.task().inputs();
    const bool is_new = node.task().task_id().empty();
    model::LaunchInputs& inputs = *node.mutable_task()->mutable_inputs() = state::wanted_inputs(cluster, node);
    if (is_new || had.can_limit()) inputs.set_can_limit(true);
    if (is_new || had.serves_gateways()) inputs.set_serves_gateways(true);
  }
  ESAAS_CHECK(definition::imagine_success(cluster, request));
  if (!request.has_release() || request.release().detach()) return {};
  // A release leaves the proxies and the companions of the catalogue.
  for (model::NodeGroup& group : *cluster.mutable_spec()->mutable_node_groups()) {
    if (!state::is_proxy(group) && !group.has_companion()) group.set_count(0);
  }
  return {};
}

std::uint64_t Course::engine_restarts() const {
  return static_cast<std::uint64_t>(
      std::ranges::count_if(restarted, [](const Member& one) { return !state::is_companion(*one.group); }));
}

std::set<std::string> nodes_with_single_copies(const state::Cluster& cluster, const Observation* seen) {
  std::set<std::string> names;
  if (seen == nullptr) return names;
  std::uint32_t data_nodes = 0;
  for (const model::NodeGroup& group : cluster.spec().node_groups())
    data_nodes += state::holds_data(group) ? group.count() : 0;
  std::set<std::string_view> single;
  for (const IndexInfo& index : seen->indices) {
    if (index.open && (index.replicas == 0 || data_nodes == 1)) single.insert(index.name);
  }
  if (single.empty()) return names;
  for (const ShardCopy& copy : seen->shards) {
    if (single.contains(copy.index)) names.insert(copy.node);
  }
  // A node that has yet to join may get any shard.
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && state::holds_data(*group) && !std::ranges::contains(seen->nodes, node.name()))
      names.insert(node.name());
  }
  return names;
}

Course course_of(const state::Cluster& before, const state::Cluster& after, const model::Request& request,
                 const std::set<std::string>& cannot_grow) {
  Course course;
  course.all_at_once = after.has_full_restart();
  const bool runs = before.phase() == state::CLUSTER_PHASE_RUNNING && after.phase() == state::CLUSTER_PHASE_RUNNING;
  for (const model::NodeGroup& group : after.spec().node_groups()) {
    if (state::is_watched(after) && !state::is_companion(group)) continue;
    const std::uint32_t count = request.has_delete_() ? 0 : group.count();
    const auto leaving = members_beyond(after, group, count);
    std::uint32_t kept = 0;
    for (const state::Node& node : after.nodes()) {
      if (!counts(after, group, node) || state::find_node(before, node.name()) == nullptr) continue;
      if (std::ranges::count(leaving, &node) > 0) {
        course.removed.push_back({&node, &group});
        continue;
      }
      ++kept;
      if (!runs) continue;
      if (state::needs_replacement(after, group, node)) {
        const bool grows = is_resized_in_place(after, group, node) && !cannot_grow.contains(node.name());
        (grows ? course.restarted : course.replaced).push_back({&node, &group});
        course.grows |= grows;
      } else if (!state::runs_as_wanted(after, node) || is_named_for_restart(after, node, request)) {
        course.restarted.push_back({&node, &group});
        course.all_at_once |= !state::is_companion(group) && state::needs_full_restart(after, node);
      }
    }
    course.added += count - kept;
  }
  add_nodes_that_lose_their_master(after, course);
  return course;
}

}  // namespace esaas::reconcile
