#include "core/commands/agents.h"

#include <algorithm>
#include <set>

#include "core/commands/attribution.h"
#include "core/commands/begin.h"
#include "core/commands/calendars.h"
#include "core/commands/checks.h"
#include "core/commands/outside.h"
#include "core/commands/validate.h"
#include "core/events/event.pb.h"
#include "core/state/kept.h"
#include "core/state/outside.h"
#include "core/state/timetable.h"

namespace esaas::command {
namespace {

using state::Node;

struct Agent {
  std::string id;
  std::string hostname;
};

Result<void> check_administrator(const Context& context) {
  if (context.caller.tenant.empty()) return {};
  return fail(ErrorCode::kPermissionDenied, "agents are shared: only an administrator of all tenants can manage them");
}

bool has_place(const Node& node) { return node.place_status() != state::PLACE_STATUS_NONE; }

/// By its id; or by its host name, when one agent alone has it.
Result<Agent> find_agent(const state::FleetState& state, const std::string& name) {
  std::set<std::string> ids;
  std::string hostname;
  const auto look_at = [&](const std::string& id, const std::string& host) {
    if (id != name && host != name) return;
    ids.insert(id);
    hostname = host;
  };
  for (const auto& [cluster_name, cluster] : state.clusters) {
    for (const Node& node : cluster.nodes()) {
      if (has_place(node) && model::has_machine(node.place()) && !state::is_outside(node))
        look_at(node.place().agent_id(), node.place().hostname());
    }
  }
  for (const state::Evacuation& one : state.head.evacuations()) look_at(one.agent_id(), one.hostname());
  if (ids.size() == 1) return Agent{*ids.begin(), hostname};
  if (ids.empty()) return fail(ErrorCode::kNotFound, "no node is placed on agent " + name, "agent");
  return refuse("agent", "matches the host name of several agents; use one of these ids: " + joined(ids), "one_agent");
}

const state::Evacuation* find_evacuation(const state::FleetState& state, const std::string& agent_id,
                                         model::EvacuationCause cause) {
  const auto& all = state.head.evacuations();
  const auto found = std::ranges::find_if(
      all, [&](const state::Evacuation& one) { return one.agent_id() == agent_id && one.cause() == cause; });
  return found == all.end() ? nullptr : &*found;
}

/// Mesos sees its process, or is about to start it.
bool is_seen(const Node& node) {
  switch (node.task().state()) {
    case model::TASK_STATE_INTENDED:
    case model::TASK_STATE_STAGING:
    case model::TASK_STATE_STARTING:
    case model::TASK_STATE_RUNNING:
    case model::TASK_STATE_KILLING: return true;
    default: return false;
  }
}

event::Event declared_lost(const state::Cluster& cluster, const Node& node, const DeclareLost& command,
                           const Context& context) {
  event::Event event;
  event::NodeDeclaredLost& payload = *event.mutable_node_declared_lost();
  payload.set_node(node.name());
  payload.set_agent_id(node.place().agent_id());
  payload.set_reason(command.reason);
  event.set_cluster(cluster.name());
  event.set_tenant(cluster.tenant());
  attribute_with_request(event, context);
  return event;
}

std::unexpected<Error> refuse_seen(const state::Cluster& cluster, const Node& node) {
  if (node.failures() > 0 && !node.task().joined()) {
    return fail(ErrorCode::kConflict,
                "node " + node.name() + " of cluster " + cluster.name() +
                    " is starting again after a failure: repeat this if that start fails too",
                "agent", "task_is_seen");
  }
  return fail(ErrorCode::kConflict,
              std::string(model::platform_kind(node.place()).title) + " reports node " + node.name() + " of cluster " +
                  cluster.name() + " running on " + node.place().hostname() +
                  ": it is not lost. To move it, evacuate its agent",
              "agent", "task_is_seen");
}

Result<Events> declare_node_lost(const state::FleetState& state, const DeclareLost& command, const Context& context) {
  const state::Cluster* cluster = state.find_cluster(command.cluster);
  if (cluster == nullptr || (!context.caller.tenant.empty() && context.caller.tenant != cluster->tenant())) {
    return fail(ErrorCode::kNotFound, "there is no cluster " + command.cluster);
  }
  const Node* node = state::find_node(*cluster, command.node);
  if (command.is_only_of_old_node && (node == nullptr || !state::is_outside(*node)))
    return fail(ErrorCode::kNotFound, "cluster " + command.cluster + " does not count on an old node " + command.node,
                "node");
  if (node == nullptr) {
    return fail(ErrorCode::kNotFound, "cluster " + command.cluster + " has no node " + command.node, "node");
  }
  if (!has_place(*node)) {
    return fail(ErrorCode::kConflict, "node " + command.node + " has no reservation, so it cannot be declared lost",
                "node", "has_place");
  }
  if (state::is_outside(*node)) {
    ESAAS_TRY(event::Event event, declare_disabled(*cluster, *node, command.reason));
    event.set_cluster(cluster->name());
    event.set_tenant(cluster->tenant());
    attribute_with_request(event, context);
    return Events{std::move(event)};
  }
  if (is_seen(*node)) return refuse_seen(*cluster, *node);
  return Events{declared_lost(*cluster, *node, command, context)};
}

}  // namespace

Result<Events> decide(const state::FleetState& state, const EvacuateAgent& command, const Context& context) {
  ESAAS_CHECK(check_administrator(context));
  ESAAS_CHECK(check_reason(command.reason));
  ESAAS_TRY(const Agent agent, find_agent(state, command.agent));
  if (find_evacuation(state, agent.id, model::EVACUATION_CAUSE_REQUESTED) != nullptr) {
    return fail(ErrorCode::kConflict, "agent " + agent.id + " is already being evacuated", "agent", "asked_once");
  }
  event::Event event;
  event::EvacuationBegan& payload = *event.mutable_evacuation_began();
  payload.set_agent_id(agent.id);
  payload.set_hostname(agent.hostname);
  payload.set_cause(model::EVACUATION_CAUSE_REQUESTED);
  payload.set_reason(command.reason);
  attribute_with_request(event, context);
  return Events{std::move(event)};
}

Result<Events> decide(const state::FleetState& state, const RebootAgent& command, const Context& context) {
  ESAAS_CHECK(check_administrator(context));
  ESAAS_CHECK(check_reason(command.reason));
  ESAAS_CHECK(in_range(command.deadline_s, kRebootSMin, kRebootSMax, "deadline_s"));
  ESAAS_TRY(const Agent agent, find_agent(state, command.agent));
  if (state::find_downtime(state.head, agent.id) != nullptr) {
    return fail(ErrorCode::kConflict, "agent " + agent.id + " is already being made safe to stop", "agent",
                "asked_once");
  }
  Events events(1);
  event::EvacuationBegan& payload = *events.front().mutable_evacuation_began();
  payload.set_agent_id(agent.id);
  payload.set_hostname(agent.hostname);
  payload.set_cause(model::EVACUATION_CAUSE_DOWNTIME);
  payload.set_reason(command.reason);
  payload.mutable_downtime()->set_stage(model::AGENT_STAGE_PREPARING);
  payload.mutable_downtime()->set_reboot_s(static_cast<std::uint32_t>(command.deadline_s));
  payload.mutable_downtime()->set_manual_return(command.manual_return);
  const auto is_there = [&](const Node& node) { return has_place(node) && node.place().agent_id() == agent.id; };
  for (const auto& [name, cluster] : state.clusters) {
    if (std::ranges::none_of(cluster.nodes(), is_there)) continue;
    ESAAS_TRY(const bool is_overridden, pass_freeze(state, cluster, context));
    if (!is_overridden) continue;
    event::Event& event = events.emplace_back();
    event.mutable_rule_overridden()->set_rule(std::string(state::kFrozen));
    event.mutable_rule_overridden()->set_why(context.caller.emergency);
    event.set_cluster(name);
    event.set_tenant(cluster.tenant());
    event.set_cause_seq(context.next_seq);
  }
  for (event::Event& event : events) attribute_with_request(event, context);
  return events;
}

Result<Events> decide(const state::FleetState& state, const ReturnAgent& command, const Context& context) {
  ESAAS_CHECK(check_administrator(context));
  ESAAS_CHECK(check_reason(command.reason));
  ESAAS_TRY(const Agent agent, find_agent(state, command.agent));
  Events events;
  for (const auto cause : {model::EVACUATION_CAUSE_REQUESTED, model::EVACUATION_CAUSE_DOWNTIME}) {
    const state::Evacuation* evacuation = find_evacuation(state, agent.id, cause);
    if (evacuation == nullptr) continue;
    event::Event& event = events.emplace_back();
    event::EvacuationEnded& payload = *event.mutable_evacuation_ended();
    payload.set_agent_id(agent.id);
    payload.set_cause(cause);
    payload.set_why(command.reason);
    attribute_with_request(event, context);
    if (!evacuation->has_downtime()) continue;
    event.set_operation_id(evacuation->downtime().campaign());
    event.set_cause_seq(evacuation->seq());
    // The campaign would take the agent for maintained.
    if (evacuation->downtime().stage() < model::AGENT_STAGE_READY && !event.operation_id().empty()) {
      return fail(ErrorCode::kConflict,
                  "agent " + agent.id + " is not safe to stop yet; to leave it out: esaas campaign skip " +
                      event.operation_id() + " " + agent.id,
                  "agent", "is_ready");
    }
  }
  if (!events.empty()) return events;
  return fail(
      ErrorCode::kConflict,
      "no evacuation of agent " + agent.id + " was requested; end a maintenance, drain or cordon on its platform",
      "agent", "is_left");
}

Result<Events> decide(const state::FleetState& state, const DeclareLost& command, const Context& context) {
  ESAAS_CHECK(check_reason(command.reason));
  if (!command.node.empty()) return declare_node_lost(state, command, context);
  ESAAS_CHECK(check_administrator(context));
  ESAAS_TRY(const Agent agent, find_agent(state, command.agent));
  Events events;
  bool has_intact_volumes = false;
  for (const auto& [name, cluster] : state.clusters) {
    for (const Node& node : cluster.nodes()) {
      if (!has_place(node) || node.place().agent_id() != agent.id || node.declared_lost()) continue;
      const bool is_intact = state::keeps_volume_without_agent(cluster, node);
      has_intact_volumes |= is_intact;
      if (is_intact) continue;
      if (is_seen(node)) return refuse_seen(cluster, node);
      events.push_back(declared_lost(cluster, node, command, context));
    }
  }
  if (events.empty() && has_intact_volumes) {
    return fail(ErrorCode::kConflict,
                "the volumes of the nodes on agent " + agent.id +
                    " can follow them, so nothing is lost; esaas why says how to fence the machine",
                "agent", "volume_follows");
  }
  if (events.empty()) return fail(ErrorCode::kConflict, "no node is placed on agent " + agent.id, "agent", "has_nodes");
  return events;
}

}  // namespace esaas::command
