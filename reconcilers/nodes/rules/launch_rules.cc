#include "reconcilers/nodes/rules/launch_rules.h"

#include <algorithm>
#include <array>

#include "core/events/event.pb.h"
#include "core/model/engine.h"
#include "core/model/task_state.h"
#include "core/state/launch_inputs.h"
#include "reconcilers/before7/launch/added_node.h"
#include "reconcilers/before7/launch/drained_return.h"
#include "reconcilers/before7/launch/quorum_check.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/master_count.h"
#include "reconcilers/plan/facts/votes.h"

namespace esaas::reconcile {
namespace {

using state::Node;

std::optional<Refusal> backoff_is_over(const View& view, const LaunchSubject& subject) {
  const Node& node = subject.node;
  if (to_us(view.now()) >= node.not_before_at_us()) return std::nullopt;
  const bool was_refused = node.task().state() == model::TASK_STATE_ERROR;
  return Refusal{
      was_refused ? "The platform refused its last task, so the next launch waits a while: " + node.task().message()
                  : "Its last tasks failed one after another, so the next launch waits a while.",
      {figure("failures", node.failures()), figure("last_state", std::string(model::name_of(node.task().state()))),
       figure("not_before_at_us", static_cast<std::uint64_t>(node.not_before_at_us()))}};
}

std::optional<Refusal> version_is_known(const View& view, const LaunchSubject& subject) {
  if (view.is_companion(subject.node)) return std::nullopt;  // it has a version of its own, or none (companions.h)
  const std::string& version = view.cluster().spec().version();
  if (view.settings().catalogue.find(version) != nullptr) return std::nullopt;
  return Refusal{"The artifact catalogue has no " + model::engine_title(version) + ".", {}};
}

/// A node finds only the masters whose addresses it was started with, and those that it lacks could form the cluster
/// without it. Half of them have one in common with every majority.
std::optional<Refusal> half_of_masters_are_back(const View& view, const LaunchSubject& subject) {
  const state::Operation* operation = view.input().operation;
  if (operation == nullptr || !operation->request().has_undelete()) return std::nullopt;
  std::uint32_t placed = 0;
  std::uint32_t masters = 0;
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || !node.ever_joined() || !view.is_master_eligible(node)) continue;
    ++masters;
    if (has_place(node) || place_of(node, subject.planned) != nullptr) ++placed;
  }
  if (2 * placed >= masters) return std::nullopt;
  return Refusal{"Half of the master-eligible nodes must have their volumes back, because it needs their addresses.",
                 {figure("masters", masters), figure("masters_with_a_place", placed)}};
}

std::optional<Refusal> all_masters_have_places(const View& view, const LaunchSubject& subject) {
  if (view.is_companion(subject.node)) return std::nullopt;
  if (view.has_formed()) {
    // After an undelete the masters may still wait for their volumes.
    if (auto refusal = half_of_masters_are_back(view, subject)) return refusal;
    bool one_waits = false;
    for (const Node& node : view.cluster().nodes()) {
      if (!view.is_master_eligible(node)) continue;
      if (place_of(node, subject.planned) != nullptr) return std::nullopt;
      one_waits = true;
    }
    if (!one_waits || view.is_master_eligible(subject.node)) return std::nullopt;
    return Refusal{"No master-eligible node is placed, and the node needs the address of one.", {}};
  }
  std::uint32_t placed = 0;
  std::uint32_t masters = 0;
  for (const Node& node : view.cluster().nodes()) {
    if (node.removing() || !view.is_master_eligible(node)) continue;
    ++masters;
    if (place_of(node, subject.planned) != nullptr) ++placed;
  }
  if (masters > 0 && placed == masters) return std::nullopt;
  return Refusal{
      "The first start waits until every master-eligible node is placed, because each needs the addresses of all.",
      {figure("masters", masters), figure("masters_with_a_place", placed)}};
}

std::optional<Refusal> stateful_nodes_have_places(const View& view, const LaunchSubject& subject) {
  if (view.cluster().bootstrapped() || !view.keeps_nothing(subject.node)) return std::nullopt;
  const auto waits = std::ranges::count_if(view.cluster().nodes(), [&](const Node& node) {
    return !node.removing() && !view.keeps_nothing(node) && place_of(node, subject.planned) == nullptr;
  });
  if (waits == 0) return std::nullopt;
  return Refusal{"Until the cluster is complete, nodes that store data are placed first.",
                 {figure("nodes_without_a_place", static_cast<std::uint64_t>(waits))}};
}

/// The new version is in the log, and the full restart that it needs perhaps not yet.
bool runs_what_does_not_work_together(const View& view) {
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& node) {
    if (!may_run(node) || view.is_companion(node)) return false;
    return state::needs_full_restart(view.cluster(), node);
  });
}

std::optional<Refusal> all_have_stopped(const View& view, const LaunchSubject& subject) {
  if (view.is_companion(subject.node) || subject.is_before_stop) return std::nullopt;
  const bool is_stopping = view.cluster().has_full_restart() && !view.cluster().full_restart().stopped();
  if (!is_stopping && !runs_what_does_not_work_together(view)) return std::nullopt;
  const auto running = std::ranges::count_if(
      view.cluster().nodes(), [&](const Node& node) { return may_run(node) && !view.is_companion(node); });
  return Refusal{"All nodes are restarted at once: none starts before every one has stopped.",
                 {figure("nodes_that_run", static_cast<std::uint64_t>(running))}};
}

std::optional<Refusal> one_new_master(const View& view, const LaunchSubject& subject) {
  if (!is_new_master(view, subject.node)) return std::nullopt;
  // Until the cluster is complete its quorum is that of all planned masters, which leaves out those that leave.
  const auto leaves = [&](const Node& node) { return node.removing() && view.is_master_eligible(node); };
  if (count_masters(view).start_together && std::ranges::none_of(view.cluster().nodes(), leaves)) return std::nullopt;
  const auto is_coming = [&](const Node& node) {
    return &node != &subject.node && node.attempt() > 0 && !node.ever_joined() && may_run(node) &&
           view.is_master_eligible(node);
  };
  const bool other = std::ranges::any_of(view.cluster().nodes(), is_coming);
  if (!other && count_masters(view).next == &subject.node) return std::nullopt;
  return Refusal{"New master-eligible nodes join one after another.", {}};
}

std::optional<Refusal> quorum_is_raised(const View& view, const LaunchSubject& subject) {
  if (!keeps_voting_configuration(view)) return refuse_launch_under_quorum(view, subject.node);
  if (!is_new_master(view, subject.node)) return std::nullopt;
  const MasterCount masters = count_masters(view);
  // The new node may have taken the last machine, so it does not wait for a node that has none.
  return lacks_only_machines(masters) ? std::nullopt : refuse_unjoined_masters(masters);
}

/// A cluster that was never seen may have formed between two looks, of the nodes that it had before this master.
const Node* find_first_node_away(const View& view, const Node& master) {
  if (view.has_formed() || !view.is_master_eligible(master)) return nullptr;
  const auto found = std::ranges::find_if(view.cluster().nodes(), [&](const Node& other) {
    const std::uint64_t launch_seq = other.task().launch_seq();
    if (!is_reserved(other) || lost_its_agent(other) || other.place_seq() >= std::min(launch_seq, master.added_seq()))
      return false;
    if (view.holds_data(other) && launch_seq < master.added_seq() &&
        (was_ended_by_drain(other) || is_out_of_sight(other)))
      return true;
    // It may fail at any moment, so the new masters stay too few for an election of their own.
    const auto newer = std::ranges::count_if(view.cluster().nodes(), [&](const Node& node) {
      return view.is_master_eligible(node) && !node.removing() && node.added_seq() > other.place_seq() &&
             node.added_seq() <= master.added_seq();
    });
    return view.is_master_eligible(other) && !other.removing() &&
           std::cmp_greater_equal(newer, quorum(count_masters(view).planned));
  });
  return found == view.cluster().nodes().end() ? nullptr : &*found;
}

std::optional<Refusal> newer_copies_are_back(const View& view, const LaunchSubject& subject) {
  const Node& node = subject.node;
  if (const Node* first = find_first_node_away(view, node)) {
    return Refusal{"Node " + first->name() + " on " + first->place().hostname() +
                       " has run and may have documents, and new masters would form an empty cluster without it." +
                       how_to_give_up(view, first->name()),
                   {}};
  }
  if (const Node* awaited = find_awaited_node(view, node)) {
    return Refusal{"Node " + awaited->name() + " may have the newest writes, so it joins before a new node starts." +
                       how_to_give_up(view, awaited->name()),
                   {}};
  }
  const Node* newer = gate::find_newer_node(view.cluster(), view.evidence(), node, view.now());
  if (newer == nullptr) return refuse_return_in_silence(view, node);
  return Refusal{"Node " + newer->name() + " on " + newer->place().hostname() +
                     " stopped later and may have newer writes, so it starts first." +
                     how_to_give_up(view, newer->name()),
                 {}};
}

std::optional<Refusal> keys_are_there(const View& view, const LaunchSubject& subject) {
  if (view.is_companion(subject.node) || may_replace_keys(view)) return std::nullopt;
  return refuse_lost_keys(view);
}

/// Nobody has judged the stop of an evicted node, so it starts again in place if the cluster turns out to need it.
bool may_stay_evicted(const View& view, const Node& node, const model::AgentDowntime& downtime) {
  if (view.now() >= from_us(node.task().state_since_at_us()) + std::chrono::seconds{downtime.reboot_s()}) return false;
  if (view.fresh() != nullptr) return view.is_known_and_not_red();
  const std::int64_t since_us = std::max(view.cluster().health_since_at_us(), node.task().state_since_at_us());
  return view.now() < from_us(since_us) + view.with_slowness(view.settings().unanswered_max);
}

std::optional<Refusal> agent_stays_up(const View& view, const LaunchSubject& subject) {
  // A node that is resumed gets its place in the same plan as its launch.
  const model::Place* place = place_of(subject.node, subject.planned);
  const state::FleetState* fleet = view.input().fleet;
  if (place == nullptr || place->roams() || fleet == nullptr) return std::nullopt;
  const state::Evacuation* agent = state::find_downtime(fleet->head, *place);
  if (agent == nullptr) return std::nullopt;
  const bool stays_down = agent->downtime().follows_cordon() && was_evicted(view, subject.node)
                              ? may_stay_evicted(view, subject.node, agent->downtime())
                              : agent->downtime().stage() >= model::AGENT_STAGE_STOPPING;
  if (!stays_down) return std::nullopt;
  if (agent->downtime().follows_cordon())
    return Refusal{"Machine " + place->hostname() + " is drained. The node starts again when it is uncordoned.", {}};
  return Refusal{
      "Agent " + place->hostname() + " is down for maintenance. If it is back: esaas agent return " + place->agent_id(),
      {}};
}

constexpr std::array kRules{
    LaunchRule{rule::kWaitsForDowntime, "A machine that was called safe to stop may stop at any moment.",
               agent_stays_up},
    LaunchRule{rule::kVersionInTheCatalogue, "Only versions in the catalogue can be fetched.", version_is_known},
    LaunchRule{rule::kKeysAreMissing, "A node with a certificate of a new authority could not join the others.",
               keys_are_there},
    LaunchRule{rule::kWaitsAfterFailure, "Relaunching a failing node without delay would overload the agent.",
               backoff_is_over},
    LaunchRule{rule::kAllNodesStopFirst, "Nodes of the old version and of the new one do not work together.",
               all_have_stopped},
    LaunchRule{rule::kAllMastersPlacedFirst, "Unicast discovery needs the addresses of all masters.",
               all_masters_have_places},
    LaunchRule{rule::kNodesThatKeepDataFirst,
               "An agent runs one node per cluster, so a stateless node must not take the last free agent.",
               stateful_nodes_have_places},
    LaunchRule{rule::kOneNewMasterAtATime, "The quorum can be adjusted for only one new master at a time.",
               one_new_master},
    LaunchRule{rule::kMinimumMasterNodesFirst, "Otherwise two halves could each elect a master.", quorum_is_raised},
    LaunchRule{rule::kWaitsForNewestCopy,
               "Elasticsearch 2 would make a stale shard copy the primary, and lose later writes.",
               newer_copies_are_back},
};

}  // namespace

const std::span<const LaunchRule> kLaunchRules = kRules;

std::string how_to_give_up(const View& view, const std::string& node) {
  return " If it never comes back: esaas cluster node-lost " + view.cluster().name() + " " + node + " --confirm";
}

bool may_launch(const View& view, Draft& draft, const LaunchSubject& subject) {
  // Its first quorum must count the nodes that this plan adds.
  if (!view.has_formed() && (draft.has_action(action::kAddNodes) || draft.has_action(action::kAddReplacement)))
    return false;
  auto refusal = first_refusal(kLaunchRules, view, subject);
  if (!refusal) return true;
  const Node& node = subject.node;
  if (refusal->rule == rule::kWaitsAfterFailure) {
    draft.hold(refusal->rule, node.name(), std::move(refusal->refusal), from_us(node.not_before_at_us()));
  } else {
    draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  }
  return false;
}

const model::Place* place_of(const state::Node& node, std::span<const PlannedPlace> planned) {
  if (has_place(node)) return is_unscheduled(node) ? nullptr : &node.place();
  const auto found = std::ranges::find(planned, &node, &PlannedPlace::node);
  return found == planned.end() || !model::platform_kind(found->place).makes_offers ? nullptr : &found->place;
}

}  // namespace esaas::reconcile
