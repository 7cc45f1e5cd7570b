#include "reconcilers/nodes/recovery.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/task_state.h"
#include "core/state/following.h"
#include "core/state/kept.h"
#include "core/state/outside.h"
#include "reconcilers/before7/cold_start.h"
#include "reconcilers/nodes/leaving.h"
#include "reconcilers/nodes/outsiders.h"
#include "reconcilers/nodes/restoring.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/returning.h"
#include "reconcilers/plan/facts/warrants.h"

namespace esaas::reconcile {
namespace {

using state::Node;

void hold_out_of_sight(const View& view, Draft& draft, const Node& node) {
  const std::string meanwhile = !view.is_proxy(node) || !state::shall_run(view.cluster(), node)
                                    ? "Its task may still be running, so the node is not started elsewhere."
                                : node.removing()
                                    ? "The proxy may still be running, and is stopped when the agent is back."
                                    : "Another proxy serves in its place if an agent has room.";
  const auto ledger = view.input().ledger;
  const auto line = std::ranges::find(ledger, node.place().volume_id(), &LedgerLine::place);
  std::string remedy = line == ledger.end() || line->remedy.empty() ? "" : " " + line->remedy;
  if (remedy.empty() && !state::keeps_volume_without_agent(view.cluster(), node))
    remedy = " If the machine never comes back, give it up: esaas agent lost " + node.place().agent_id();
  draft.hold(rule::kWaitsForUnreachableTask, node.name(),
             {"Agent " + node.place().hostname() + " is unreachable. " + meanwhile + remedy,
              {figure("state", std::string(model::name_of(node.task().state()))),
               figure("since_at_us", static_cast<std::uint64_t>(node.task().state_since_at_us()))}},
             view.now() + std::chrono::minutes{1});
}

/// Nothing that only this node had can be needed any more.
bool holds_nothing(const View& view, const Node& node) {
  if (view.cluster().phase() == state::CLUSTER_PHASE_DELETING || view.is_companion(node)) return true;
  // It may have been a member between two looks. Even a cluster that was never seen may have taken documents, so a
  // volume that is only out of reach is waited for.
  return !node.ever_joined() &&
         !(state::may_hold_data(view.cluster(), node) && (view.has_formed() || is_stopped_by_drain(view, node)));
}

bool loses_metadata(const View& view, const Node& node) {
  return !view.answers_without(node) && gate::loses_metadata(view.cluster(), node);
}

/// Why the cluster cannot afford to lose what the node keeps; nothing: it can, or a person answers for it.
std::optional<NamedRefusal> refuse_loss(const View& view, const Node& node) {
  if (node.declared_lost() || holds_nothing(view, node)) return std::nullopt;
  auto refusal = first_refusal(Before::kGivingUp, view, node);
  const bool is_only_red = refusal && refusal->rule != rule::kHealthUnknown && !view.holds_data(node);
  if (!refusal || is_only_red) return std::nullopt;
  if (is_stopped_by_drain(view, node)) {
    const bool is_overdue = downtime_of(view, node).stage() == model::AGENT_STAGE_OVERDUE;
    refusal->refusal.why += " Node " + node.name() + " keeps its volume on " + node.place().hostname() +
                            (is_overdue ? ", and starts again when that agent is back."
                                        : ", and starts again when that agent is reactivated in Mesos.");
    return refusal;
  }
  if (loses_metadata(view, node))
    refusal->refusal.why += " Without this master, the cluster forgets its indices and which shard copies are current.";
  refusal->refusal.why +=
      " The data of node " + node.name() + " on " + node.place().hostname() +
      " may be lost. If you are sure, recreate the node on another agent: esaas cluster node-lost " +
      view.cluster().name() + " " + node.name() + " --confirm";
  return refusal;
}

/// Of a loss that `refuse_loss` allows.
model::Warrant warrant_for_loss(const View& view, const Node& node) {
  if (node.declared_lost()) return gate::by_request(0, "A person declared it lost.");
  if (view.cluster().phase() == state::CLUSTER_PHASE_DELETING) return gate::by_request(0, "The cluster is deleted.");
  if (!state::may_hold_data(view.cluster(), node)) return gate::without_data("The node never stored anything.");
  if (!view.has_formed()) return gate::without_data("The cluster has never formed.");
  if (const auto overridden = overridden_refusals(rules_for(Before::kGivingUp), view, node); !overridden.empty())
    return gate::by_request(view.input().operation->overrides().rbegin()->seq(),
                            "A person overrode the rule " + overridden.front().value() + ".");
  return seen_since(view, node.task().state_since_at_us(), "The cluster answers without the node.");
}

constexpr char kAgentWasRemoved[] = "REASON_AGENT_REMOVED";

event::Event task_ended(const Node& node, model::TaskState state, std::string why) {
  event::Event event;
  event::TaskStatusChanged& payload = *event.mutable_task_status_changed();
  payload.set_node(node.name());
  payload.set_task_id(node.task().task_id());
  payload.set_state(state);
  if (state == model::TASK_STATE_GONE_BY_OPERATOR) payload.set_reason(kAgentWasRemoved);
  payload.set_message(std::move(why));
  payload.set_agent_id(node.task().agent_id());
  return event;
}

constexpr std::string_view kRemovedAgent = "Its agent was removed from Mesos, and the cluster does not list it.";

std::string why_agent_is_lost(const Node& node) {
  return node.task().reason() == kAgentWasRemoved ? std::string(kRemovedAgent)
                                                  : "Its agent was marked as permanently gone.";
}

/// True when it is dealt with. What Elasticsearch lists still runs, whatever the master has forgotten.
bool end_on_removed_agent(const View& view, Draft& draft, const Node& node) {
  if (!is_on_a_removed_agent(node)) return false;
  const Time due = from_us(node.task().state_since_at_us()) + view.settings().removed_agent_patience;
  if (view.now() < due) {
    draft.check_at(due);
    return false;
  }
  if (view.cluster().phase() == state::CLUSTER_PHASE_SUSPENDED) {
    draft.act(action::kNoteLostTask, task_ended(node, model::TASK_STATE_GONE, "Its agent was removed from Mesos."));
    return true;
  }
  // A cluster that has not answered once may have formed, and the node have its only copy of something: then a person
  // decides.
  if (view.holds_data(node) && !view.has_formed() && view.fresh() == nullptr) return false;
  if (!holds_nothing(view, node) && !view.answers_without(node)) {
    draft.check_soon();
    return false;
  }
  if (keeps_its_place(view, draft, node)) return true;
  // With it goes the place: reconcile_recovery gives it up in the next pass.
  draft.act(action::kNoteLostTask, task_ended(node, model::TASK_STATE_GONE_BY_OPERATOR, std::string(kRemovedAgent)));
  return true;
}

/// What the master's books lack of a node's place, whether or not a task was ever there.
void reconcile_reservation(const View& view, Draft& draft, const Node& node) {
  const auto ledger = view.input().ledger;
  const auto line = std::ranges::find(ledger, node.place().volume_id(), &LedgerLine::place);
  if (!is_reserved(node) || line == ledger.end() || !is_imbalance(line->status)) return;
  // The books were compared before the place was adopted.
  if (line->status == LedgerStatus::kWithoutOwner) return;
  const bool is_lost = line->status == LedgerStatus::kMissing || line->status == LedgerStatus::kVolumeMissing;
  if (is_lost && is_stopped(node)) return give_up_lost_place(view, draft, node, line->why);
  // An agent that lost its identity lost its processes.
  if (is_lost && line->is_renewed && is_out_of_sight(node)) {
    return draft.act(action::kNoteLostTask, task_ended(node, model::TASK_STATE_GONE, line->why));
  }
  draft.hold(rule::kLedgerDiffers, node.name(), {line->why, {figure("ledger", std::string(name_of(line->status)))}},
             view.now() + std::chrono::minutes{10});
}

/// It makes offers, or the master's books listed it when they were last compared. Both may be silent of one that is
/// there.
bool may_be_registered(const View& view, const std::string& agent_id) {
  const OfferSet& offers = view.input().offers;
  if (std::ranges::any_of(offers.of_agent(agent_id), [&](std::uint32_t i) { return !offers.is_taken(i); })) return true;
  return std::ranges::any_of(view.input().ledger, [&](const LedgerLine& line) {
    return line.agent_id == agent_id && (line.status == LedgerStatus::kBalanced || is_imbalance(line.status));
  });
}

/// An offer of another agent on the machine of the node's place; null when there is none. Mesos ties agents to machines
/// by nothing but the hostname, which two agents may share: while the old one is known to be there, nothing is
/// concluded. Of two on one host, one of them out of sight, nothing here can tell; agents that share a host need names
/// of their own (--hostname).
const Offer* find_renewed_machine(const View& view, const Node& node) {
  if (may_be_registered(view, node.place().agent_id())) return nullptr;
  const OfferSet& offers = view.input().offers;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    if (offers.is_taken(i) || offers[i].hostname != node.place().hostname()) continue;
    if (offers[i].agent_id != node.place().agent_id()) return &offers[i];
  }
  return nullptr;
}

/// No status will ever tell of it, because the master goes on calling the old agent unreachable. A place that was still
/// being reserved ends with it: should it have come to be, an offer shows it, and it is adopted or given back.
bool note_renewed_machine(const View& view, Draft& draft, const Node& node) {
  const bool is_unanswered = node.place_status() == state::PLACE_STATUS_INTENDED;
  const Offer* renewed = is_transient(node) || is_unanswered ? find_renewed_machine(view, node) : nullptr;
  if (renewed == nullptr) return false;
  std::vector<event::Event> events;
  events.push_back(task_ended(node, model::TASK_STATE_GONE, "The machine is agent " + renewed->agent_id + " now."));
  if (is_unanswered) {
    event::PlaceFailed& failed = *events.emplace_back().mutable_place_failed();
    failed.set_node(node.name());
    failed.set_volume_id(node.place().volume_id());
    failed.set_why("The machine has registered as a new agent, and the state of the reservation is unknown.");
  }
  draft.act(action::kNoteLostTask, std::move(events));
  return true;
}

/// A kill that was lost is judged again: the node with the other copy may have died since.
Before step_to_repeat(const View& view, const Node& node) {
  const state::Cluster& cluster = view.cluster();
  if (view.is_companion(node) || cluster.phase() == state::CLUSTER_PHASE_DELETING || state::is_released(cluster))
    return Before::kHarmlessStop;
  if (cluster.phase() != state::CLUSTER_PHASE_RUNNING || cluster.has_full_restart()) return Before::kStopOfAll;
  if (swaps_its_volume(node) || awaits_lost_data_nodes(view, node) || seeks_lost_masters(view, node))
    return Before::kRejoin;
  if (restarts_in_silence(view, node)) return Before::kRescue;
  if (node.removing()) return step_to_leave(view, node);
  return is_joined(node) ? Before::kRestart : Before::kOutsiderRestart;
}

void repeat_kill(const View& view, Draft& draft, const Node& node) {
  const Time due = from_us(node.task().kill_intended_at_us()) + view.settings().kill_repeat;
  if (view.now() < due) return draft.check_at(due);
  stop_nodes(view, draft, {&node}, {step_to_repeat(view, node), {}});
  draft.check_at(view.now() + view.settings().kill_repeat);
}

}  // namespace

bool keeps_its_place(const View& view, Draft& draft, const Node& node) {
  auto refusal = refuse_loss(view, node);
  if (refusal) draft.hold(refusal->rule, node.name(), std::move(refusal->refusal));
  return refusal.has_value();
}

void give_up_lost_place(const View& view, Draft& draft, const Node& node, std::string why) {
  if (keeps_its_place(view, draft, node)) return;
  event::Event event;
  event::PlaceFailed& payload = *event.mutable_place_failed();
  payload.set_node(node.name());
  payload.set_volume_id(node.place().volume_id());
  payload.set_why(std::move(why));
  payload.set_data_lost(true);
  *event.mutable_warrant() = warrant_for_loss(view, node);
  if (event.warrant().ground() == model::GROUND_REQUEST && loses_metadata(view, node)) payload.set_loses_metadata(true);
  std::vector<event::Event> events{std::move(event)};
  // If it adopted its empty volume later, the cluster would count as formed, and its first masters could not start.
  if (!view.has_formed() && node.attempt() == 0 && !node.removing() && !node.declared_lost() &&
      !view.is_companion(node)) {
    event::NodeRemovalBegan& removal = *events.emplace_back().mutable_node_removal_began();
    removal.set_node(node.name());
    removal.set_why("The node was never started.");
  }
  draft.act(action::kGiveUpLostPlace, std::move(events));
}

void reconcile_recovery(const View& view, Draft& draft) {
  for (const Node& node : view.cluster().nodes()) {
    if (state::is_outside(node)) continue;
    if (node.declared_lost()) {
      give_up_lost_place(view, draft, node, "A person declared it lost.");
      continue;
    }
    if (!node.has_task()) {
      reconcile_reservation(view, draft, node);
      continue;
    }
    if (is_out_of_sight(node)) {
      if (note_renewed_machine(view, draft, node) || end_on_removed_agent(view, draft, node)) continue;
      hold_out_of_sight(view, draft, node);
    }
    if (lost_its_agent(node)) give_up_lost_place(view, draft, node, why_agent_is_lost(node));
    // Until its place is given back it would count as a master that may come back.
    if (node.removing() && is_stopped_by_drain(view, node)) {
      give_up_lost_place(view, draft, node, why_it_stays_stopped(view, node));
    }
    reconcile_reservation(view, draft, node);
    reconcile_outsider(view, draft, node);
    // Not while it is unreachable: the master would keep the kill until the agent is back.
    if (phase_of(node) == NodePhase::kStopping) repeat_kill(view, draft, node);
  }
  if (!view.cluster().spec().outside()) hold_silent_cluster(view, draft);
}

}  // namespace esaas::reconcile
