#include "reconcilers/fleet/preview/fit_trial.h"

#include <algorithm>

#include "core/state/fleet_state.h"
#include "core/state/kept.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "reconcilers/fleet/preview/room.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/offers/disks.h"
#include "reconcilers/plan/offers/revocable.h"

namespace esaas::reconcile {
namespace {

Demand demand_of(const state::Cluster& cluster, const model::NodeGroup& group, const GroupConstraints& constraints,
                 Time now) {
  const auto has_region = [&](const state::Node& node) {
    return !node.place().region().empty() && !state::is_elsewhere(cluster, node);
  };
  const auto first = std::ranges::find_if(cluster.nodes(), has_region);
  return {.resources = group.resources(),
          .disk_type = model::platform_kind(cluster.spec()).tells_free_disk ? group.disk_type() : "",
          .region = first == cluster.nodes().end() ? "" : first->place().region(),
          .any_region = constraints.asks_about(kRegion),
          .preemptible = group.preemptible(),
          .now = now,
          .platform = std::string(model::platform_of(cluster.spec()))};
}

bool suits(const Offer& agent, const Demand& demand) {
  return refusals_of({demand.resources, demand.disk_type, demand.region, demand.any_region, demand.preemptible,
                      demand.now, false, agent, demand.platform})
      .none();
}

void note_most_free(const Offer& agent, const Demand& demand, GroupFit& fit) {
  const Quantities free = usable(agent, demand.preemptible);
  const Quantities most = fit.most_free.value_or(Quantities{});
  fit.most_free = {std::max(most.cpus_milli, free.cpus_milli), std::max(most.mem_mib, free.mem_mib),
                   std::max(most.disk_mib, largest_disk_mib(agent, demand.disk_type).value_or(0))};
}

}  // namespace

bool quorum_needs_each_node(const state::Cluster& cluster, const model::NodeGroup& group) {
  std::uint32_t masters = 0;
  for (const model::NodeGroup& one : cluster.spec().node_groups())
    masters += state::is_master_eligible(one) ? one.count() : 0;
  return state::is_master_eligible(group) && masters <= 2;
}

const Offer& FitTrial::agent(std::size_t index) const {
  const auto found = changed_.find(index);
  return found == changed_.end() ? room_[index] : found->second;
}

Offer* FitTrial::change(std::string_view agent_id) {
  const auto offers = room_.of_agent(agent_id);
  return offers.empty() ? nullptr : &changed_.try_emplace(offers.front(), room_[offers.front()]).first->second;
}

/// Nodes of Elasticsearch keep apart from each other, and so do proxies and Kibana. Other companions may share.
std::set<std::size_t> FitTrial::agents_in_use(const state::Cluster& cluster, const model::NodeGroup& group) const {
  std::set<std::size_t> used;
  if (group.has_companion()) return used;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* other = state::find_group(cluster.spec(), node.group());
    if (other == nullptr || other->has_companion() || state::is_companion(*other) != state::is_companion(group))
      continue;
    for (const std::uint32_t index : room_.of_agent(node.place().agent_id())) used.insert(index);
  }
  return used;
}

bool FitTrial::place(const state::Cluster& cluster, const model::NodeGroup& group, state::Node& node,
                     GroupConstraints& constraints, GroupFit& fit) {
  const Demand demand = demand_of(cluster, group, constraints, now_);
  const std::set<std::size_t> used = agents_in_use(cluster, group);
  constraints.look_for(node.name());
  const auto is_allowed = [&](std::size_t index) { return !used.contains(index) && constraints.allows(index); };
  const auto take = [&](std::size_t index) {
    if (!is_allowed(index) || !suits(agent(index), demand)) return false;
    Offer& chosen = *change(room_[index].agent_id);
    model::Place taken = place_on(cluster, chosen, group.resources(),
                                  *choose_disk(chosen, demand.disk_type, group.resources().disk_mib()));
    if (group.preemptible())
      *taken.mutable_revocable() = revocable_of(group.resources(), revocable_parts(chosen, group.resources()));
    occupy(chosen, taken);
    release(node);
    *node.mutable_place() = std::move(taken);
    node.set_place_status(state::PLACE_STATUS_RESERVED);
    *node.mutable_resources() = group.resources();
    constraints.add(node, index);
    return true;
  };
  // A node that has moved may have left room on an agent that had none.
  if (std::ranges::any_of(room_.judged_by(demand).suitable(), take) ||
      std::ranges::any_of(changed_, [&](const auto& entry) { return take(entry.first); }))
    return true;
  for (std::size_t index = 0; index < room_.size() && fit.waiting == 0; ++index) {
    const bool is_there = model::platform_of_agent(agent(index).agent_id) == demand.platform;
    if (is_there && is_allowed(index) && !agent(index).is_evacuated) note_most_free(agent(index), demand, fit);
  }
  return false;
}

bool FitTrial::take_where_it_is(const model::Place& held, const model::Resources& wanted) {
  Offer* own = change(held.agent_id());
  if (own == nullptr) return false;
  model::Place grown = held;
  *grown.mutable_resources() = wanted;
  grown.mutable_resources()->set_disk_mib(std::max(wanted.disk_mib(), held.resources().disk_mib()));
  Offer after = *own;
  occupy(after, held, -1);
  occupy(after, grown);
  const Quantities& left = after.unreserved;
  if (std::min({left.cpus_milli, left.mem_mib, left.disk_mib}) < 0 ||
      std::ranges::any_of(after.disks, [](const OfferedDisk& disk) { return disk.mib < 0; }))
    return false;
  *own = std::move(after);
  return true;
}

void FitTrial::release(const state::Node& node) {
  Offer* own = state::has_place(node) ? change(node.place().agent_id()) : nullptr;
  if (own != nullptr) occupy(*own, node.place(), -1);
}

bool FitTrial::move(state::Cluster& cluster, state::Node& node, GroupFit& fit) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  if (group == nullptr) return true;
  ValuesByAttribute values(room_, cluster);
  GroupConstraints constraints(group, cluster, values);
  return place(cluster, *group, node, constraints, fit);
}

GroupFit FitTrial::fill(state::Cluster& cluster, const model::NodeGroup& group, bool has_single_copies) {
  std::vector<state::Node*> members;
  for (state::Node& node : *cluster.mutable_nodes()) {
    if (counts(cluster, group, node)) members.push_back(&node);
  }
  const auto present = static_cast<std::uint32_t>(members.size());
  for (const state::Node* surplus : first_to_leave(cluster, group, present - std::min(present, group.count()))) {
    const auto found = std::ranges::find(members, surplus);
    release(**found);
    (*found)->Clear();
    members.erase(found);
  }
  while (members.size() < group.count()) {
    state::Node& added = *members.emplace_back(cluster.add_nodes());
    added.set_group(group.name());
    added.set_name(group.name() + "+" + std::to_string(members.size()));
  }
  GroupFit fit;
  const auto note = [&fit](bool has_room) {
    ++fit.needing;
    fit.waiting += has_room ? 0U : 1U;
  };
  ValuesByAttribute values(room_, cluster);
  GroupConstraints constraints(&group, cluster, values);
  bool is_full = false;
  for (state::Node* node : members) {
    if (state::has_place(*node) && !state::is_unscheduled(*node)) continue;
    if (const model::Kept* kept = node->has_kept_volume() ? state::find_kept(cluster, node->kept_volume()) : nullptr) {
      note(take_where_it_is(only_its_disk(kept->volume()), group.resources()));
    } else {
      is_full = is_full || !place(cluster, group, *node, constraints, fit);
      note(!is_full);
    }
  }
  // As nodes/growth.h has it: a node whose restart would stop the quorum or the last copy of a shard is replaced.
  const bool restarts = !quorum_needs_each_node(cluster, group) && !(state::holds_data(group) && has_single_copies);
  is_full = false;
  for (state::Node* node : members) {
    const bool is_elsewhere = state::is_elsewhere(cluster, *node) || node->place().has_outdated();
    if (!state::has_place(*node) || (equal(node->resources(), group.resources()) && !is_elsewhere)) continue;
    // One after the other: those behind a node that waits do not begin.
    const bool may = !is_full && restarts && !is_elsewhere && may_grow(*node, group.resources());
    if (!may || !take_where_it_is(node->place(), group.resources())) {
      fit.replaced.push_back(node->name());
      is_full = is_full || !move(cluster, *node, fit);
    }
    note(!is_full);
  }
  return fit;
}

}  // namespace esaas::reconcile
