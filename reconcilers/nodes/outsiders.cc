#include "reconcilers/nodes/outsiders.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"
#include "core/state/following.h"
#include "core/state/policies.h"
#include "reconcilers/before7/cold_start.h"
#include "reconcilers/nodes/leaving.h"
#include "reconcilers/nodes/rules/launch_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/stopping/stop.h"

namespace esaas::reconcile {
namespace {

using state::Node;

Duration joins_within(const View& view) { return state::node_start_time(view.cluster(), view.input().tenant); }

/// The unicast hosts that the task was launched with are not the masters' addresses any more: a place that was intended
/// beside its launch came to nothing, say. Elasticsearch would ask those addresses for ever.
bool knows_old_masters(const View& view, const Node& node) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
    return &other != &node && !other.removing() && view.is_master_eligible(other) && is_reserved(other) &&
           other.place_seq() > node.task().launch_seq();
  });
}

/// Other machines have an address like this one too, or cannot reach it: of each node that is alone on its loopback
/// address, and of nodes that bind the same one on different agents.
bool is_unreachable(const View& view, const Node& node) {
  const std::string& address = node.place().address();
  if (!address.starts_with("127.") && address != "::1") return false;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& other) {
    if (&other == &node || !has_place(other) || other.place().agent_id() == node.place().agent_id()) return false;
    const std::string& others = other.place().address();
    return others == address || (!others.empty() && !others.starts_with("127.") && others != "::1");
  });
}

/// A node that finds nobody, because nobody can find it.
void hold_unreachable(const View& view, Draft& draft, const Node& node) {
  const state::Task& task = node.task();
  if (task.state() != model::TASK_STATE_RUNNING || task.joined() || view.is_companion(node)) return;
  if (!is_unreachable(view, node)) return;
  draft.hold(rule::kAddressIsReachable, node.name(),
             {"It binds " + node.place().address() + ", the address of agent " + node.place().agent_id() + " (" +
                  node.place().hostname() +
                  "), which other machines cannot reach: start that agent with --ip, or set mesos.address_attribute to "
                  "an agent attribute with the right address.",
              {}},
             view.now() + std::chrono::minutes{1});
}

/// Nothing that is done here would help it.
void hold_without_master(const View& view, Draft& draft, const Node& node) {
  const Time due = from_us(node.task().state_since_at_us()) + joins_within(view);
  if (view.now() < due) return draft.check_at(due);
  if (view.has_formed() && !view.answers_without(node)) return;
  std::string why = "The node has been running for a long time without joining the cluster: check its log.";
  if (!view.has_formed()) {
    why +=
        " The cluster has never answered. If a node that was to elect its first master was given up, the others may "
        "wait "
        "for its vote for ever: delete the cluster and create it again.";
  } else if (!node.removing()) {
    why += " " + how_to_restart(view, node.name());
  }
  draft.hold(rule::kWaitsForMaster, node.name(), {std::move(why), {}}, view.now() + joins_within(view));
}

void restart_for_new_masters(const View& view, Draft& draft, const Node& node) {
  stop_nodes(
      view, draft, {&node},
      {Before::kRejoin, "It found no master: the masters have moved since it started.", action::kRestartStranger});
}

void restart_stranger(const View& view, Draft& draft, const Node& node) {
  const state::Task& task = node.task();
  const Duration patience = view.settings().join_patience;
  const std::chrono::seconds start_time{state::policies_in_force(view.cluster(), view.input().tenant).node_start_s()};
  const Time due = from_us(task.state_since_at_us()) + std::max<Duration>(patience, start_time);
  if (view.now() < due) return draft.check_at(due);
  if (view.has_formed() && !view.answers_without(node)) return draft.check_soon();
  // It may have formed and serve clients while only the controller cannot reach it.
  if (!view.has_formed() && !view.has_no_master()) {
    draft.check_soon();
    return hold_without_master(view, draft, node);
  }
  const Duration waited = draft.wait(Timer::JOIN, node.name());
  if (waited >= patience) return restart_for_new_masters(view, draft, node);
  draft.hold(rule::kWaitsForJoin, node.name(),
             {"The node is running but has not joined: the masters have moved since it started. It is "
              "restarted if it does not find them.",
              {}},
             view.now() + patience - waited);
}

void restart_hung(const View& view, Draft& draft, const Node& node) {
  // The rollout restarts a named node only if it stays.
  const bool is_named = node.removing() && node.restart_seq() > node.task().inputs().restart_seq();
  const Time due = from_us(node.task().left_at_us()) + (is_named ? Duration{} : joins_within(view));
  if (view.now() < due) return draft.check_at(due);
  if (!view.answers_without(node)) return;
  const auto hold = [&](const std::string& why) {
    draft.hold(rule::kWaitsForMaster, node.name(),
               {"The node left the cluster, but its process still runs. " + why, {}});
  };
  if (view.holds_data(node) && !view.is_known_and_not_red() && !is_named) {
    return hold("It is not restarted automatically, because it may have the only copy of a shard. " +
                how_to_restart(view, node.name()));
  }
  if (view.cluster().has_full_restart() || (!is_named && first_refusal(Before::kOutsiderRestart, view, node))) {
    return hold("It is restarted when no other node is being changed.");
  }
  if (view.fresh()->observed_at < due) return draft.check_soon();
  stop_nodes(view, draft, {&node},
             {.step = Before::kOutsiderRestart,
              .why = "It left the cluster and has not come back, although its process runs.",
              .action = action::kRestartStranger,
              .hangs = true});
}

std::string advice_on_silence(const View& view) {
  const auto& nodes = view.cluster().nodes();
  std::string advice =
      "The master-eligible nodes run, but the cluster has not answered for a long time: check their logs. ";
  if (std::ranges::any_of(nodes, [&](const Node& node) { return is_in_cold_start(view, node); }))
    advice += "After a cold start, Elasticsearch 2 answers only when every data node has joined. ";
  const auto is_engine = [&](const Node& node) { return !view.is_companion(node); };
  const bool is_alone = std::ranges::count_if(nodes, is_engine) == 1;
  if (!is_alone) advice += "Look for a node that does not answer. ";
  advice += how_to_restart(view, is_alone ? std::ranges::find_if(nodes, is_engine)->name() : "NODE");
  // Not by the last answer: a slow cluster's comes and goes, and the hold would be logged again each time.
  const auto replaces_lost_master = [&](const Node& node) {
    return view.is_master_eligible(node) && !node.ever_joined();
  };
  if (view.cluster().kept().items().empty() && std::ranges::none_of(nodes, replaces_lost_master)) return advice;
  return advice + " If a master was given up, the others may lack its vote: restore its volume if `esaas kept list " +
         view.cluster().name() + "` has it, or restore a snapshot into a new cluster.";
}

}  // namespace

std::string how_to_restart(const View& view, const std::string& node) {
  return "If it hangs, restart it with `esaas cluster restart " + view.cluster().name() + " --node " + node + "`.";
}

void reconcile_outsider(const View& view, Draft& draft, const Node& node) {
  hold_unreachable(view, draft, node);
  const state::Task& task = node.task();
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING || task.state() != model::TASK_STATE_RUNNING) return;
  if (task.kill_intended() || view.is_companion(node)) return;
  if (seeks_lost_masters(view, node)) return restart_for_new_masters(view, draft, node);
  if (task.joined()) return;
  if (awaits_lost_data_nodes(view, node)) {
    return stop_nodes(view, draft, {&node},
                      {Before::kRejoin, "It waits for a data node that was given up.", action::kRestartStranger});
  }
  if (knows_old_masters(view, node)) return restart_stranger(view, draft, node);
  if (task.has_left_at_us() && (!node.removing() || must_rejoin_to_leave(view, node)) && !node.has_restart())
    return restart_hung(view, draft, node);
  hold_without_master(view, draft, node);
}

void hold_silent_cluster(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || !view.has_formed() || view.fresh() != nullptr) return;
  if (cluster.health().status() != model::HEALTH_STATUS_UNKNOWN || state::is_released(cluster)) return;
  if (hold_cold_start(view, draft)) return;
  std::int64_t since_us = cluster.health_since_at_us();
  for (const Node& node : cluster.nodes()) {
    if (!view.is_master_eligible(node) || node.removing()) continue;
    if (node.task().state() != model::TASK_STATE_RUNNING) return;  // its own hold tells why
    since_us = std::max(since_us, node.task().state_since_at_us());
  }
  const Time due = from_us(since_us) + joins_within(view);
  if (view.now() < due) return draft.check_at(due);
  draft.hold(rule::kWaitsForMaster, "", {advice_on_silence(view), {}}, view.now() + joins_within(view));
}

}  // namespace esaas::reconcile
