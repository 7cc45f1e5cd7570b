#include "reconcilers/fleet/campaigns/downtime.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/rule_ids.h"
#include "core/state/campaigns.h"
#include "core/state/timetable.h"
#include "reconcilers/nodes/rules/node_rules.h"
#include "reconcilers/nodes/rules/way_off_agent.h"
#include "reconcilers/nodes/volumes/evacuation.h"
#include "reconcilers/plan/facts/downtime.h"
#include "reconcilers/plan/view.h"

namespace esaas::campaigns {
namespace {

using reconcile::View;
using state::Node;

/// Nodes that have stopped do not wait longer for the others.
constexpr Duration kStopsWithin = std::chrono::minutes{5};
constexpr Duration kRestAfterFailedStop = std::chrono::minutes{10};
/// After a failover of the master, agents register anew within this.
constexpr Duration kAllRegisterWithin = std::chrono::minutes{2};

constexpr char kCordonedForLong[] = "The machine has been cordoned for longer than a reboot takes.";

event::Event about(const state::Evacuation& agent) {
  event::Event event;
  event.set_operation_id(agent.downtime().campaign());
  event.set_cause_seq(agent.seq());
  return event;
}

event::Event stage_changed(const state::Evacuation& agent, model::AgentStage stage, std::string why,
                           std::int64_t until_at_us) {
  event::Event event = about(agent);
  event::AgentStageChanged& payload = *event.mutable_agent_stage_changed();
  payload.set_agent_id(agent.agent_id());
  payload.set_hostname(agent.hostname());
  payload.set_stage(stage);
  payload.set_why(std::move(why));
  payload.set_until_at_us(until_at_us);
  return event;
}

event::Event ready(const state::Evacuation& agent, Time now) {
  event::Event event = about(agent);
  event::AgentReady& payload = *event.mutable_agent_ready();
  payload.set_agent_id(agent.agent_id());
  payload.set_hostname(agent.hostname());
  const std::chrono::seconds reboot{agent.downtime().reboot_s()};
  if (reboot.count() != 0) payload.set_deadline_at_us(to_us(now + reboot));
  return event;
}

event::Event ended(const state::Evacuation& agent, std::string why) {
  event::Event event = about(agent);
  event.mutable_evacuation_ended()->set_agent_id(agent.agent_id());
  event.mutable_evacuation_ended()->set_cause(agent.cause());
  event.mutable_evacuation_ended()->set_why(std::move(why));
  return event;
}

/// The first reason that a node on the agent gives; empty: none gives any.
std::string first_reason(const state::Evacuation& agent, std::span<const reconcile::Input> clusters,
                         const auto& reason_of) {
  for (const reconcile::Input& input : clusters) {
    const View view(input);
    for (const Node& node : input.cluster.nodes()) {
      if (!state::has_place(node) || node.place().agent_id() != agent.agent_id()) continue;
      if (const std::string why = reason_of(view, node); !why.empty())
        return "Cluster " + input.cluster.name() + ", node " + node.name() + ": " + why;
    }
  }
  return {};
}

bool is_meant(const View& view, const Node& node) {
  return reconcile::downtime_of(view, node).stage() != model::AGENT_STAGE_UNSPECIFIED;
}

std::string why_not_gone(const View& view, const Node& node) {
  // The volumes of a suspended cluster stay.
  const bool is_wanted = view.cluster().phase() == state::CLUSTER_PHASE_RUNNING && !node.removing();
  if (!state::may_run(node) && !is_wanted) return {};
  for (const state::Hold& hold : view.cluster().holds()) {
    if (hold.node() == node.name() && hold.rule() == rule::kClientsUseItsAddress) return hold.why();
  }
  if (reconcile::is_moving(view, node)) return "The node is moving to another agent.";
  for (const state::Hold& hold : view.cluster().holds()) {
    if (hold.node() == node.name() || hold.rule() == state::kFrozen || hold.rule() == state::kWaitsForWindow)
      return hold.why();
  }
  return "The node has to move to another agent first.";
}

std::string why_it_must_run(const View& view, const Node& node, const model::Campaign* campaign) {
  if (!state::may_run(node)) return {};
  if (view.cluster().phase() != state::CLUSTER_PHASE_RUNNING) return "The node is being stopped.";
  if (reconcile::is_moving(view, node) || reconcile::cannot_be_missed(view, node)) return why_not_gone(view, node);
  if (!view.cluster().active_operation().empty()) return "Another operation is in progress.";
  const state::Fleet& head = view.input().fleet->head;
  if (campaign != nullptr) {
    if (const auto closure = state::Timetable(head, *campaign).closure(view.cluster(), view.now(), kStopsWithin))
      return closure->why();
  }
  for (const Node& other : view.cluster().nodes()) {
    if (reconcile::downtime_of(view, other).stage() == model::AGENT_STAGE_STOPPING)
      return "Another agent of the cluster is being stopped.";
  }
  const auto rules = view.is_companion(node) ? reconcile::Before::kCompanionStop : reconcile::Before::kPreparing;
  if (const auto refusal = reconcile::first_refusal(rules, view, node)) return refusal->refusal.why;
  return reconcile::checks::not_the_last_copy(view, node).value_or(reconcile::Refusal{}).why;
}

/// It has registered since it was safe to stop, and not merely together with all others, as after a failover of the
/// master. A machine may come back as another agent.
bool is_back(const state::Evacuation& agent, const state::Fleet& head, const reconcile::Stock& stock) {
  const auto& all = stock.agents;
  const bool is_listed =
      std::ranges::any_of(all, [&](const auto& one) { return one.room.agent_id == agent.agent_id(); });
  Time own;
  std::vector<Time> others;
  for (const reconcile::AgentStock& one : all) {
    if (is_listed ? one.room.agent_id == agent.agent_id() : one.room.hostname == agent.hostname()) {
      own = std::max(own, one.registered_at);
    } else if (state::find_downtime(head, one.room.agent_id) == nullptr) {
      others.push_back(one.registered_at);
    }
  }
  const model::AgentDowntime& downtime = agent.downtime();
  const bool is_overdue = downtime.stage() == model::AGENT_STAGE_OVERDUE;
  const Time ready_at = is_overdue ? from_us(downtime.until_at_us()) - std::chrono::seconds{downtime.reboot_s()}
                                   : from_us(downtime.since_at_us());
  if (own <= ready_at) return false;
  // Those of a rack that come back one by one are no failover, so the earliest of the others counts.
  const Time master_since = others.empty() ? Time{} : std::ranges::min(others);
  return master_since < ready_at || own > master_since + kAllRegisterWithin;
}

std::optional<event::Event> prepare(const state::Evacuation& agent, const model::Campaign* campaign,
                                    std::span<const reconcile::Input> clusters, Time now) {
  const model::AgentDowntime& downtime = agent.downtime();
  if (now < from_us(downtime.until_at_us())) return std::nullopt;
  const auto reason_of = [&](const View& view, const Node& node) {
    if (!is_meant(view, node)) return std::string();
    return downtime.reboot_s() == 0 ? why_not_gone(view, node) : why_it_must_run(view, node, campaign);
  };
  std::string why = first_reason(agent, clusters, reason_of);
  if (why.empty() && campaign != nullptr && campaign->status() == model::CAMPAIGN_STATUS_PAUSED)
    why = "The campaign is paused.";
  if (!why.empty()) {
    if (why == downtime.why()) return std::nullopt;
    return stage_changed(agent, model::AGENT_STAGE_PREPARING, std::move(why), 0);
  }
  if (downtime.reboot_s() == 0) return ready(agent, now);
  return stage_changed(agent, model::AGENT_STAGE_STOPPING, "", to_us(now + kStopsWithin));
}

std::optional<event::Event> stop(const state::Evacuation& agent, std::span<const reconcile::Input> clusters, Time now) {
  const auto why_one_runs = [&](bool among_all) {
    return first_reason(agent, clusters, [&](const View& view, const Node& node) {
      const bool runs = state::may_run(node) && (among_all || is_meant(view, node));
      return std::string(runs ? "The node did not stop in time." : "");
    });
  };
  if (why_one_runs(true).empty()) return ready(agent, now);
  const std::string why = why_one_runs(false);
  if (why.empty()) {  // the others move
    const Time deadline = from_us(agent.downtime().since_at_us()) + std::chrono::seconds{agent.downtime().reboot_s()};
    return now < deadline ? std::nullopt : std::optional(ended(agent, kCordonedForLong));
  }
  if (now < from_us(agent.downtime().until_at_us())) return std::nullopt;
  return stage_changed(agent, model::AGENT_STAGE_PREPARING, why, to_us(now + kRestAfterFailedStop));
}

}  // namespace

std::optional<event::Event> next_stage(const state::Evacuation& agent, const state::Fleet& head,
                                       std::span<const reconcile::Input> clusters, const reconcile::Stock* stock,
                                       Time now) {
  const model::AgentDowntime& downtime = agent.downtime();
  const model::Campaign* campaign = state::find_campaign(head, downtime.campaign());
  if (downtime.stage() < model::AGENT_STAGE_READY) {
    // Once it was called safe to stop, it may stop whatever becomes of the campaign.
    if (!downtime.campaign().empty() &&
        (campaign == nullptr || state::find_step(*campaign, agent.agent_id()) == nullptr))
      return ended(agent, "The campaign has skipped the agent, or has ended.");
    return downtime.stage() == model::AGENT_STAGE_PREPARING ? prepare(agent, campaign, clusters, now)
                                                            : stop(agent, clusters, now);
  }
  if (!downtime.manual_return() && stock != nullptr && is_back(agent, head, *stock))
    return ended(agent, "The agent has registered again.");
  if (downtime.stage() == model::AGENT_STAGE_OVERDUE || downtime.reboot_s() == 0 ||
      now < from_us(downtime.until_at_us()))
    return std::nullopt;
  // Nobody has declared a reboot, and the machine may never have stopped.
  if (downtime.follows_cordon()) return ended(agent, kCordonedForLong);
  return stage_changed(agent, model::AGENT_STAGE_OVERDUE, "", downtime.until_at_us());
}

}  // namespace esaas::campaigns
