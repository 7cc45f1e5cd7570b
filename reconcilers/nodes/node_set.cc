#include "reconcilers/nodes/node_set.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/gate/warrants.h"
#include "core/model/ids.h"
#include "core/state/companions.h"
#include "core/state/fleet_state.h"
#include "core/state/outside.h"
#include "core/state/proxies.h"
#include "core/state/removals.h"
#include "reconcilers/nodes/growth.h"
#include "reconcilers/nodes/placement/placement.h"
#include "reconcilers/nodes/proxies/old_address.h"
#include "reconcilers/nodes/recovery.h"
#include "reconcilers/nodes/rules/calendar_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/nodes/stand_ins.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/nodes/volumes/release.h"
#include "reconcilers/plan/facts/group_members.h"
#include "reconcilers/plan/facts/last_copies.h"
#include "reconcilers/plan/facts/master_count.h"

namespace esaas::reconcile {
namespace {

using state::Node;

event::Event node_added(std::string name, const model::NodeGroup& group, const std::string& replaces) {
  event::Event event;
  event::NodeAdded& payload = *event.mutable_node_added();
  payload.set_node(std::move(name));
  payload.set_group(group.name());
  *payload.mutable_resources() = group.resources();
  payload.set_replaces(replaces);
  return event;
}

event::Event removal_cancelled(const Node& node) {
  event::Event event;
  event.mutable_node_removal_cancelled()->set_node(node.name());
  return event;
}

/// Nodes that are being drained come first: they need no spare machine, and have their data already.
void add_missing(const state::Cluster& cluster, int index, std::uint32_t missing, Draft& draft) {
  const model::NodeGroup& group = cluster.spec().node_groups(index);
  const std::uint32_t first = index < cluster.next_ordinals_size() ? cluster.next_ordinals(index) : 0;
  std::vector<event::Event> events;
  for (const Node* node : state::reusable_nodes(cluster, group)) {
    if (events.size() < missing) events.push_back(removal_cancelled(*node));
  }
  if (!events.empty()) return draft.act(action::kKeepNodes, std::move(events));
  for (std::uint32_t i = 0; i < missing; ++i) {
    events.push_back(node_added(model::node_name(group.name(), first + i), group, ""));
  }
  draft.act(action::kAddNodes, std::move(events));
}

/// Whether a group that shares a role with this one lacks a node that has joined.
bool awaits_successors(const state::Cluster& cluster, const model::NodeGroup& removed) {
  const auto roles = [](const model::NodeGroup& group) {
    return std::pair(state::is_master_eligible(group), state::holds_data(group));
  };
  const auto [votes, has_data] = roles(removed);
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    const bool takes_over = roles(group) == roles(removed) || (votes && state::is_master_eligible(group)) ||
                            (has_data && state::holds_data(group));
    if (state::is_companion(group) || !takes_over) continue;
    const auto joined = std::ranges::count_if(
        cluster.nodes(), [&](const Node& node) { return counts(cluster, group, node) && node.ever_joined(); });
    if (std::cmp_less(joined, group.count())) return true;
  }
  return false;
}

/// False: all have to stay for now. A removal also begins when the addition before it is stuck, and must not shrink the
/// cluster to its last master then. The hold of the missing node says what to do.
bool let_surplus_go(const View& view, const model::NodeGroup& group, std::uint32_t surplus, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const bool members_stay = group.removed() && awaits_successors(cluster, group);
  std::vector<event::Event> events;
  for (const Node* node : first_to_leave(cluster, group, surplus)) {
    if (members_stay && node->ever_joined()) continue;
    const bool is_released = state::is_proxy(group) && state::is_elsewhere(cluster, *node);
    events.push_back(removal_of(view, *node,
                                is_released ? "The proxies on other platforms are released."
                                            : "Group " + group.name() + " is being scaled down."));
  }
  if (events.empty()) return false;
  draft.act(action::kRemoveNodes, std::move(events));
  return true;
}

/// The quorum may have been raised for it just before the old one stopped. Then the others need its vote.
bool may_be_needed_as_voter(const View& view, const Node& replacement, const Node& old) {
  if (!view.is_master_eligible(replacement) || view.answers_without(old)) return false;
  return view.cluster().minimum_master_nodes_intended() > quorum(count_masters(view).possible);
}

void hold_stranger_on_platform(const View& view, Draft& draft, const Node& node, const Node& old) {
  const bool runs_for_long = node.task().state() == model::TASK_STATE_RUNNING &&
                             view.now() >= from_us(node.task().state_since_at_us()) + view.settings().join_patience;
  if (!runs_for_long || node.ever_joined() || !state::is_elsewhere(view.cluster(), old)) return;
  draft.hold(rule::kWaitsForOtherNetwork, node.name(),
             {"The node runs on the new platform and has not joined: the two networks may not reach each other. If "
              "they cannot, cancel the move and use esaas cluster follower create.",
              {}});
}

/// A drain of its machine waits for its replacement, and the scheduler's words do not say why one is needed.
void hold_needed_node(const View& view, Draft& draft, const Node& node, const Node& old) {
  if (!is_unscheduled(node) || !is_left(view, old.place().agent_id()) || !cannot_be_missed(view, old)) return;
  if (const auto shard = last_copies_on(view, old).any) {
    return draft.hold(rule::kKeepsLastStartedCopy, old.name(),
                      {"The node has the only copy of shard " + name_of(*shard) +
                           ", so it runs until it has moved. Give that index a replica, or add a machine.",
                       {shard_figure(*shard)}});
  }
  draft.hold(rule::kKeepsQuorumOfMasters, old.name(),
             {"The cluster has no master without the node, so it runs until it has moved. Add a machine.", {}});
}

/// After a cancelled resize or move, the node that is being drained is the one that fits. Its replacement leaves next.
bool keep_replaced_node(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  for (const Node& node : cluster.nodes()) {
    const Node* old = node.removing() ? nullptr : state::find_node(cluster, node.replaces());
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (old == nullptr || group == nullptr || !state::can_stay(cluster, *group, *old)) continue;
    if (state::needs_replacement(cluster, *group, *old) || is_left(view, old->place().agent_id())) continue;
    if (!state::needs_replacement(cluster, *group, node)) continue;
    draft.act(action::kKeepNodes, removal_cancelled(*old));
    return true;
  }
  return false;
}

/// Ends replacements that are done or no longer wanted. True while one is under way.
bool finish_replacements(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  for (const Node& node : cluster.nodes()) {
    if (node.removing() || node.replaces().empty()) continue;
    const Node* old = replaced_by(cluster, node);
    if (old == nullptr || keeps_its_stand_in(view, draft, *old)) continue;
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (node.attempt() == 0 && is_stopped_by_drain(view, *old) && !may_be_needed_as_voter(view, node, *old)) {
      draft.act(action::kRemoveNodes,
                removal_of(view, node, old->name() + " has stopped and is itself being recreated on another agent."));
      return true;
    }
    const bool may_stay = reason_to_move(view, draft, *old) == nullptr;
    if (may_stay && group != nullptr && !state::needs_replacement(cluster, *group, *old)) {
      draft.act(action::kRemoveNodes,
                removal_of(view, node, old->name() + " may stay as it is: no replacement is needed."));
    } else if (view.has_kind(node) && !equal(node.resources(), group->resources())) {
      draft.act(action::kRemoveNodes, removal_of(view, node, "Another size is wanted now."));
    } else if (!is_joined(node)) {
      draft.check_soon();
      hold_stranger_on_platform(view, draft, node, *old);
      hold_needed_node(view, draft, node, *old);
      if (view.has_kind(node)) continue;  // a broken companion delays no other group
    } else if (view.is_companion(*old) || is_allowed(Before::kReplacement, view, draft, *old)) {
      draft.act(action::kRemoveNodes, removal_of(view, *old, node.name() + " replaces it."));
    }
    return true;
  }
  return false;
}

void add_replacement(const state::Cluster& cluster, int index, const Node& node, Draft& draft) {
  const model::NodeGroup& group = cluster.spec().node_groups(index);
  const std::uint32_t ordinal = index < cluster.next_ordinals_size() ? cluster.next_ordinals(index) : 0;
  draft.act(action::kAddReplacement, node_added(model::node_name(group.name(), ordinal), group, node.name()));
}

void wait_for_another_agent(const View& view, Draft& draft, const Node& node, const state::Evacuation& evacuation,
                            const RefusalTally& tally) {
  if (draft.has_hold(rule::kWaitsForAnotherAgent, node.name())) return;
  draft.wait(Timer::OTHER_AGENT, node.name());
  std::vector<model::Figure> basis{figure("agent_id", node.place().agent_id())};
  tally.add_to(basis);
  draft.hold(rule::kWaitsForAnotherAgent, node.name(),
             {"Its agent, " + node.place().hostname() + ", is being evacuated because " + why_it_is_left(evacuation) +
                  ", and no other agent offers what the node needs.",
              std::move(basis)},
             view.now() + std::chrono::seconds{30});
}

/// True when it has begun. A replacement that finds no place would stand in the way of all else. Beside one that has
/// stopped for long none could start: as long as it may come back it counts as a master.
bool begin_move(const View& view, Draft& draft, const Node& node, int index, const state::Evacuation& evacuation) {
  // It is about to stop, and nothing could move away from it any more.
  if (evacuation.cause() == model::EVACUATION_CAUSE_DRAINED && node.task().state() == model::TASK_STATE_KILLING) {
    draft.check_soon();
    return true;
  }
  // First, or the reason would alternate with the lack of room as offers come and go.
  if (is_stopped_by_drain(view, node) && keeps_its_place(view, draft, node)) return true;
  RefusalTally tally;
  if (has_room_for_replacement(view, draft, node, tally)) {
    if (is_stopped_by_drain(view, node)) {
      give_up_lost_place(view, draft, node, why_it_stays_stopped(view, node));
    } else {
      add_replacement(view.cluster(), index, node, draft);
    }
    return true;
  }
  wait_for_another_agent(view, draft, node, evacuation, tally);
  return false;
}

/// One that has stopped on a drained agent gives its place back when the agent is used again: nobody waits for that.
bool is_busy(const View& view, const Node& node) {
  // The restart of a companion with a broken definition never ends, and only its own operations wait for it.
  if (node.has_growth() || (node.has_restart() && !view.has_kind(node))) return true;
  // A proxy may stay for its clients, or be out of sight, for long.
  if (view.is_proxy(node) && may_run(node)) return false;
  return node.removing() && !(is_stopped(node) && is_left(view, node.place().agent_id()));
}

bool awaits_replacement(const state::Cluster& cluster, const model::NodeGroup& group) {
  return group.has_companion() && std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
           return node.group() == group.name() && replaced_by(cluster, node) != nullptr;
         });
}

/// One that has a stand-in, or is one.
bool is_paired_proxy(const View& view, const Node& node) {
  return view.is_proxy(node) &&
         (replaced_by(view.cluster(), node) != nullptr || state::successor_of(view.cluster(), node) != nullptr);
}

/// It keeps an agent, which may be the only spare one. A replacement without a place would hold up all other nodes.
bool has_leaving_proxy(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    return view.is_proxy(node) && node.removing() && !is_out_of_sight(node) && may_run(node);
  });
}

/// True when a proxy was added or removed.
bool reconcile_stand_ins(const View& view, Draft& draft) {
  const Node* lacking = tend_stand_ins(view, draft);
  if (draft.has_action(action::kRemoveNodes)) return true;
  if (lacking == nullptr) return false;
  const auto& groups = view.cluster().spec().node_groups();
  const auto index = std::ranges::find(groups, lacking->group(), &model::NodeGroup::name) - groups.begin();
  add_replacement(view.cluster(), static_cast<int>(index), *lacking, draft);
  return true;
}

/// A companion keeps no data, so one that a drain has stopped does not wait for its turn behind nodes that do.
bool move_stopped_companion(const View& view, Draft& draft) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (!view.is_companion(node) || node.removing() || !is_stopped_by_drain(view, node)) return false;
    RefusalTally tally;
    if (!has_room_for_replacement(view, draft, node, tally)) {
      wait_for_another_agent(view, draft, node, *reason_to_move(view, draft, node), tally);
      return false;
    }
    give_up_lost_place(view, draft, node, why_it_stays_stopped(view, node));
    return true;
  });
}

/// Its address would end with its agent anyway, and the new proxies are there already.
bool release_former_proxy(const View& view, Draft& draft) {
  for (const Node& node : view.cluster().nodes()) {
    if (!state::is_former_proxy(view.cluster(), node) || reason_to_move(view, draft, node) == nullptr) continue;
    draft.act(action::kRemoveNodes, removal_of(view, node, "It is a former proxy, and its agent is being evacuated."));
    return true;
  }
  return false;
}

/// In a take-over the votes move last, so that the way back is short for as long as shards move.
bool keeps_its_vote_for_now(const View& view, const Node& node) {
  return state::is_outside(node) && view.is_master_eligible(node) &&
         std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
           return state::is_outside(other) && !view.is_master_eligible(other);
         });
}

/// At the most one node of the cluster grows or is being replaced: until the last one has, no further one begins.
void begin_resize(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (std::ranges::any_of(cluster.nodes(), [&](const Node& node) { return is_busy(view, node); })) return;
  if (!view.has_formed() && std::ranges::any_of(cluster.nodes(), may_run)) {
    // One more master beside those that have not met yet could make two clusters.
    return draft.hold(rule::kHealthUnknown, "", {"The cluster has not formed yet.", {}});
  }
  for (const Node& node : cluster.nodes()) {
    for (int index = 0; index < cluster.spec().node_groups_size(); ++index) {
      const model::NodeGroup& group = cluster.spec().node_groups(index);
      if (group.name() != node.group() || node.removing() || awaits_replacement(cluster, group)) continue;
      if (is_paired_proxy(view, node) || keeps_its_vote_for_now(view, node)) continue;
      const state::Evacuation* evacuation = reason_to_move(view, draft, node);
      if (evacuation != nullptr && begin_move(view, draft, node, index, *evacuation)) return;
      if (evacuation != nullptr || !state::needs_replacement(cluster, group, node)) continue;
      if ((view.is_proxy(node) && has_leaving_proxy(view)) || step_waits_for_calendar(view, draft)) continue;
      const bool could_stay = !state::is_elsewhere(cluster, node) && !equal(node.resources(), group.resources());
      if (!could_stay || !begin_growth(view, draft, node, group)) add_replacement(cluster, index, node, draft);
      return;
    }
  }
}

/// A node that has nothing yet takes the size that is wanted now. A replacement would wait for it, and it may fit
/// nowhere. True while that goes on.
bool resize_empty_nodes(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  bool is_busy = false;
  for (const Node& node : cluster.nodes()) {
    if (node.removing() || node.has_kept_volume() || !is_stopped(node)) continue;
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr) continue;
    const bool must_move = is_given_up(node) || node.place().has_outdated();
    if (equal(node.resources(), group->resources()) && !must_move) continue;
    if (!has_place(node)) {
      event::Event event;
      event.mutable_node_resized()->set_node(node.name());
      *event.mutable_node_resized()->mutable_resources() = group->resources();
      draft.act(action::kResizeNode, std::move(event));
      is_busy = true;
    } else if (node.attempt() == 0 && !node.ever_joined() && (must_move || !view.has_formed())) {
      release_place(view, draft, node, gate::without_data("The node was never started."));
      is_busy = true;
    }
  }
  return is_busy;
}

}  // namespace

void reconcile_node_set(const View& view, Draft& draft) {
  if (draft.has_action(action::kWithdrawPlace) || release_former_proxy(view, draft)) return;
  if (reconcile_stand_ins(view, draft)) return;
  if (!view.is_paused() && move_stopped_companion(view, draft)) return;
  const state::Cluster& cluster = view.cluster();
  const model::NodeGroup* lender = group_that_lends_a_vote(view);
  bool settled = true;
  for (int index = 0; index < cluster.spec().node_groups_size(); ++index) {
    const model::NodeGroup& group = cluster.spec().node_groups(index);
    const auto present = static_cast<std::uint32_t>(
        std::ranges::count_if(cluster.nodes(), [&](const Node& node) { return counts(cluster, group, node); }));
    const std::uint32_t wanted = group.count() + (&group == lender ? 1 : 0);
    if (present == wanted || (cluster.spec().outside() && !state::is_companion(group))) continue;
    if (view.is_paused()) {
      hold_paused(view, draft);
    } else if (present < wanted) {
      add_missing(cluster, index, wanted - present, draft);
    } else if (!let_surplus_go(view, group, present - wanted, draft)) {
      continue;
    }
    settled = false;
  }
  if (!settled || (!view.is_paused() && resize_empty_nodes(view, draft))) return;
  // Until a node has joined with its kept volume, nothing replaces it.
  if (cluster.has_kept() && std::ranges::any_of(cluster.nodes(), &Node::has_kept_volume)) return;
  const bool outdated = std::ranges::any_of(cluster.nodes(), [&](const Node& node) {
    if (!node.replaces().empty() && replaced_by(cluster, node) != nullptr) return true;
    if (reason_to_move(view, draft, node) != nullptr) return true;
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return !node.removing() && group != nullptr && state::needs_replacement(cluster, *group, node);
  });
  if (!outdated) return;
  if (view.is_paused()) return hold_paused(view, draft);
  if (!keep_replaced_node(view, draft) && !finish_replacements(view, draft)) begin_resize(view, draft);
}

}  // namespace esaas::reconcile
