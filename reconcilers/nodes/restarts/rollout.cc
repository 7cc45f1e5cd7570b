#include "reconcilers/nodes/restarts/rollout.h"

#include <algorithm>
#include <tuple>

#include "core/model/capabilities.h"
#include "core/state/companions.h"
#include "core/state/evolve_elasticsearch.h"
#include "core/state/fleet_state.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_files.h"
#include "core/state/security.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "reconcilers/nodes/proxies/upstream.h"
#include "reconcilers/nodes/restarts/allocation.h"
#include "reconcilers/nodes/restarts/rehearsal.h"
#include "reconcilers/nodes/rules/calendar_rules.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/only_proxy.h"
#include "reconcilers/nodes/rules/operation_rules.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/nodes/stopping/stop.h"
#include "reconcilers/plan/facts/allocation_setting.h"
#include "reconcilers/plan/facts/certificates.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/facts/growing.h"
#include "reconcilers/plan/requests/requests.h"

namespace esaas::reconcile {
namespace {

using state::Node;

bool is_up_to_date(const View& view, const Node& node) {
  return state::runs_as_wanted(view.cluster(), node) && why_upstream_is_stale(view, node).empty();
}

bool is_outdated(const View& view, const Node& node) {
  if (!may_run(node) || node.removing()) return false;
  if (stops_for_reboot(view, node) || restarts_elsewhere(view, node) || stops_to_grow(view.cluster(), node))
    return true;
  if (has_foreign_key(view, node)) return true;
  if (is_up_to_date(view, node)) return false;
  // node_set.h starts another one beside it.
  return !view.has_kind(node) ||
         !state::needs_replacement(view.cluster(), *state::find_group(view.cluster().spec(), node.group()), node);
}

/// It runs, and the cluster answers without it.
bool is_stranger(const View& view, const Node& node) {
  if (is_joined(node) || node.task().state() != model::TASK_STATE_RUNNING) return false;
  return !view.has_formed() || view.answers_without(node);
}

// ---- Why, and by which figures ----

std::string why_outdated(const View& view, const Node& node) {
  if (stops_for_reboot(view, node)) return "Its agent reboots.";
  if (restarts_elsewhere(view, node)) return "Its agent is being evacuated, and its volume can follow it.";
  if (has_foreign_key(view, node)) return "It has the key of another installation.";
  if (node.readdressed_seq() > node.task().launch_seq()) return "Its address has changed.";
  const model::LaunchInputs wanted = state::wanted_inputs(view.cluster(), node);
  const model::LaunchInputs& runs = node.task().inputs();
  if (runs.version() != wanted.version()) {
    return "It runs version " + runs.version() + " and should run " + wanted.version() + ".";
  }
  if (runs.secure() != wanted.secure()) return wanted.secure() ? "Security is turned on." : "Security is turned off.";
  if (runs.restart_seq() != wanted.restart_seq()) return "Its restart was requested.";
  if (!state::is_same_definition(runs.definition(), wanted.definition())) return "Its definition has changed.";
  if (wanted.can_limit() && !runs.can_limit())
    return "It was started before proxies could limit users or reach a secured Kibana.";
  if (wanted.serves_gateways() && !runs.serves_gateways()) {
    return view.cluster().defers_bulks() ? "It was started before proxies could defer bulk requests during a switch."
                                         : "It was started before addresses had options.";
  }
  if (!state::has_same_keys(runs.keystore(), wanted.keystore())) return "The keys of its keystore have changed.";
  if (wanted.has_keystore() && runs.has_files_seq() && !state::can_fetch_files(view.cluster().spec(), runs))
    return "It cannot reload the new values of its keystore.";
  if (wanted.has_files_seq() && !runs.has_files_seq()) return "It was started before the cluster had files.";
  if (runs.has_upstream()) return why_upstream_is_stale(view, node);
  model::LaunchInputs settings = runs;
  *settings.mutable_settings() = wanted.settings();
  const bool by_settings = settings.SerializeAsString() != runs.SerializeAsString();
  return by_settings ? "Its settings have changed." : "Its plugins have changed.";
}

std::vector<model::Figure> basis_of(const View& view, const Node& node, std::span<const NodeRule> rules) {
  std::vector<model::Figure> basis = view.is_companion(node) ? std::vector<model::Figure>{} : health_basis(view);
  if (view.holds_data(node)) basis.push_back(figure("copies_on_the_node", view.copies_on(node)));
  std::string names;
  for (const NodeRule& rule : rules) names += (names.empty() ? "" : ",") + std::string(rule.name);
  basis.push_back(figure("rules", std::move(names)));
  for (model::Figure& one : overridden_refusals(rules, view, node)) basis.push_back(std::move(one));
  return basis;
}

Before step_to_restart(const View& view, const Node& node) {
  if (view.is_companion(node)) return Before::kCompanionStop;
  if (restarts_in_silence(view, node)) return Before::kRescue;
  if (is_stranger(view, node)) return Before::kOutsiderRestart;
  if (stops_to_grow(view.cluster(), node)) return Before::kGrowth;
  return node.has_restart() ? Before::kRestart : Before::kPreparing;
}

// ---- What was begun ----

void end(Draft& draft, const Node& node, std::string why) {
  std::vector<event::Event> events(1);
  events.front().mutable_node_restart_ended()->set_node(node.name());
  events.front().mutable_node_restart_ended()->set_why(std::move(why));
  if (node.shielded_at_us() != 0) events.emplace_back().mutable_node_unshielded()->set_node(node.name());
  draft.act(action::kEndRestart, std::move(events));
}

/// Held, unless it has been refused for so long that the cluster is better off without the preparations.
void wait_or_end(const View& view, Draft& draft, const Node& node, NamedRefusal refused) {
  const bool awaits_answer =
      view.fresh() != nullptr && view.fresh()->has_open_questions && is_recent(view, node.restart().since_at_us());
  if (draft.wait(Timer::STOP, node.name()) >= view.with_slowness(kPreparationPatience) && !awaits_answer) {
    return end(draft, node,
               "Stopping it was blocked for too long (" + std::string(refused.rule) + "): " + refused.refusal.why);
  }
  draft.hold(refused.rule, node.name(), std::move(refused.refusal));
}

/// True when nothing of it is left to be done.
bool prepare(const View& view, Draft& draft, const Node& node) {
  if (!wait_for_allocation_hold(view, draft, node)) return false;
  if (node.restart().prepared()) return true;
  if (is_behind_proxies(view) && node.shielded_at_us() == 0) {
    event::Event event;
    event.mutable_node_shielded()->set_node(node.name());
    draft.act(action::kShieldNode, std::move(event));
    return false;
  }
  if (view.holds_data(node) && !is_flushed(view, draft, node.name(), node.restart().seq())) return false;
  event::Event event;
  event.mutable_node_restart_prepared()->set_node(node.name());
  draft.act(action::kPrepareRestart, std::move(event));
  return false;
}

void stop(const View& view, Draft& draft, const Node& node) {
  const Before step = step_to_restart(view, node);
  if (auto refusal = first_refusal(step, view, node)) return wait_or_end(view, draft, node, std::move(*refusal));
  stop_nodes(view, draft, {&node}, {step, "It is restarted: " + node.restart().why()});
}

bool is_back(const View& view, const Node& node) {
  return is_joined(node) && (view.is_companion(node) || view.is_listed(node));
}

void wait_for_return(const View& view, Draft& draft, const Node& node) {
  if (is_back(view, node)) return end(draft, node, "It has joined again.");
  if (!may_run(node) || is_out_of_sight(node)) return draft.check_soon();  // launching.h and recovery.h hold it
  // What it was started with may be what keeps it from joining.
  if (!state::runs_as_wanted(view.cluster(), node))
    return end(draft, node, "Its requested configuration has changed again.");
  draft.hold(rule::kWaitsForRestartedNode, node.name(), {"The node was restarted and has not joined again yet.", {}});
}

void go_on(const View& view, Draft& draft, const Node& node) {
  if (node.removing()) return end(draft, node, "It leaves the cluster.");
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return end(draft, node, "The cluster is suspended.");
  if (view.cluster().has_full_restart() && !view.is_companion(node))
    return end(draft, node, "All nodes are restarted.");
  if (downtime_of(view, node).stage() == model::AGENT_STAGE_OVERDUE)
    return end(draft, node, "Its agent is not back in time.");
  // What keeps nothing loses its place with its task, and waits for another for as long as nobody offers one.
  if (is_stopped(node) && !has_place(node)) return end(draft, node, "It is being placed again.");
  if (node.task().launch_seq() > node.restart().seq()) return wait_for_return(view, draft, node);
  if (phase_of(node) != NodePhase::kPreparing) return draft.check_soon();
  if (!is_outdated(view, node)) return end(draft, node, "It is no longer wanted.");
  const bool is_member = !view.is_companion(node) && is_joined(node);
  if (is_member && !restarts_in_silence(view, node) && !prepare(view, draft, node)) return;
  if (is_member && !shield(view, draft, node)) return;
  stop(view, draft, node);
}

// ---- The next one ----

/// Smaller goes first.
auto rank(const View& view, const Node& node) {
  const bool is_master = view.is_master_eligible(node);
  const bool holds_data = view.holds_data(node);
  const bool is_elected = view.fresh() != nullptr && view.fresh()->master == node.name();
  const int kind = is_master ? (holds_data ? 2 : 3) : (holds_data ? 0 : 1);
  return std::tuple(!restarts_in_silence(view, node), !stops_for_reboot(view, node), is_joined(node), is_elected, kind);
}

/// Nothing else of this plan takes a node away, or gives one a reason to go.
bool is_quiet(const Draft& draft) {
  constexpr std::string_view kOthers[] = {action::kGrowPlace,   action::kAddReplacement, action::kAddNodes,
                                          action::kRemoveNodes, action::kEndRestart,     action::kBeginFullRestart,
                                          action::kTakeBack};
  return !draft.stops() && std::ranges::none_of(kOthers, [&](std::string_view name) { return draft.has_action(name); });
}

/// A person's change waits for no calendar. A campaign's does even for a node that is no member, which may only have
/// lost touch for a moment; its undo mends such a node at once.
bool restart_waits_for_calendar(const View& view, Draft& draft, const Node& node) {
  if (stops_for_reboot(view, node)) {
    const std::string& campaign = downtime_of(view, node).campaign();
    return !campaign.empty() && waits_for_calendar(view, draft, campaign);
  }
  if (state::runs_as_wanted(view.cluster(), node)) return false;
  if (const state::Operation* operation = view.input().operation)
    return (is_joined(node) || operation->request().undoes().empty()) && step_waits_for_calendar(view, draft);
  if (!is_joined(node)) return false;
  const bool is_renewal =
      view.cluster().spec().security() && !view.is_companion(node) &&
      node.task().inputs().restart_seq() != state::wanted_inputs(view.cluster(), node).restart_seq();
  return is_renewal && !has_expiring_certificate(view) && waits_for_calendar(view, draft, "");
}

void begin_node_restart(const View& view, Draft& draft, const Node& node) {
  if (view.is_paused()) return hold_paused(view, draft);
  if (restart_waits_for_calendar(view, draft, node)) return;
  if (!is_rehearsed(view, node.group())) return draft.check_soon();  // rehearsal.h holds it
  // Nodes change their security all at once, and proxies follow when that has begun.
  const auto is_unchanged = [&](const Node& other) {
    return !view.is_companion(other) && may_run(other) &&
           state::runs_secured(view.cluster(), other) != view.cluster().spec().security();
  };
  if (std::ranges::any_of(view.cluster().nodes(), is_unchanged)) return draft.check_soon();
  begin_restart(view, draft, node, why_outdated(view, node));
}

/// Of Elasticsearch, or of what stands beside it: they do not wait for each other.
template <typename IsMeant>
void begin_next(const View& view, Draft& draft, IsMeant is_meant) {
  const Node* next = nullptr;
  for (const Node& node : view.cluster().nodes()) {
    if (!is_meant(node) || !is_outdated(view, node)) continue;
    if (node.has_restart() || node.task().kill_intended() || is_out_of_sight(node) || keeps_from_launch(node)) continue;
    if (next == nullptr || rank(view, node) < rank(view, *next)) next = &node;
  }
  if (next != nullptr) begin_node_restart(view, draft, *next);
}

}  // namespace

void begin_restart(const View& view, Draft& draft, const Node& node, std::string why) {
  const Before step = step_to_restart(view, node);
  if (!is_allowed(step, view, draft, node)) return;
  if (!is_quiet(draft)) return draft.check_soon();
  event::Event event;
  event::NodeRestartBegan& payload = *event.mutable_node_restart_began();
  payload.set_node(node.name());
  payload.set_why(std::move(why));
  if (stops_for_reboot(view, node)) payload.set_away_s(downtime_of(view, node).reboot_s());
  for (model::Figure& one : basis_of(view, node, rules_for(step))) *payload.add_basis() = std::move(one);
  draft.act(action::kBeginRestart, std::move(event));
}

void adopt_evictions(const View& view, Draft& draft) {
  const state::FleetState* fleet = view.input().fleet;
  if (fleet == nullptr || fleet->head.evacuations().empty() || view.cluster().has_full_restart()) return;
  if (draft.has_action(action::kGiveUpLostPlace) || draft.has_action(action::kRemoveNodes)) return;
  for (const Node& node : view.cluster().nodes()) {
    if (phase_of(node) != NodePhase::kStopped || node.has_restart() || !was_evicted(view, node)) continue;
    const model::AgentDowntime& downtime = downtime_of(view, node);
    const auto is_its_cordon = [&](const state::Evacuation& one) {
      return one.agent_id() == node.place().agent_id() && one.cause() == model::EVACUATION_CAUSE_CORDONED;
    };
    if (!downtime.follows_cordon() &&
        !(node.place().roams() && std::ranges::any_of(fleet->head.evacuations(), is_its_cordon)))
      continue;
    event::Event event;
    event::NodeRestartBegan& payload = *event.mutable_node_restart_began();
    payload.set_node(node.name());
    payload.set_why("A drain has evicted it.");
    if (downtime.follows_cordon()) payload.set_away_s(downtime.reboot_s());
    draft.act(action::kBeginRestart, std::move(event));
  }
}

void reconcile_rollout(const View& view, Draft& draft) {
  for (const Node& node : view.cluster().nodes()) {
    if (node.has_restart()) go_on(view, draft, node);
  }
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return;
  if (!view.cluster().has_full_restart()) {
    begin_next(view, draft, [&](const Node& node) { return !view.is_companion(node); });
  }
  begin_next(view, draft, [&](const Node& node) { return view.is_companion(node) && !view.has_kind(node); });
  for (const model::NodeGroup& group : view.cluster().spec().node_groups()) {
    if (group.has_companion()) begin_next(view, draft, [&](const Node& node) { return node.group() == group.name(); });
  }
}

}  // namespace esaas::reconcile
