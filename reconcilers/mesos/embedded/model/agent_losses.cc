// How agents get lost, come back, are removed, forgotten, replaced or gone, and what frameworks are told of it.
#include <algorithm>
#include <utility>

#include "reconcilers/mesos/embedded/model/agents.h"
#include "reconcilers/mesos/embedded/model/frameworks.h"
#include "reconcilers/mesos/embedded/model/statuses.h"
#include "reconcilers/mesos/embedded/model/tasks.h"

namespace esaas::embedded {
namespace {

using wire::scheduler::Event;

void send_failure(World& world, const std::string& agent_id) {
  for (const auto& [id, framework] : world.frameworks) {
    Event event;
    event.set_type(Event::FAILURE);
    event.mutable_failure()->mutable_agent_id()->set_value(agent_id);
    world.send(framework, std::move(event));
  }
}

/// What is said about every live task of an agent that the master lets go of.
struct Verdict {
  wire::TaskState state;
  wire::TaskStatus::Reason reason;
  std::string text;
  std::int64_t unreachable_at_us = 0;
};

void tell_tasks(World& world, const std::string& agent_id, const Verdict& verdict, Time now) {
  for (auto& [key, task] : world.tasks) {
    const auto framework = world.frameworks.find(key.framework_id);
    const bool concerns =
        task.agent_id() == agent_id && framework != world.frameworks.end() && !is_terminal(task.master_view.state());
    if (!concerns) continue;
    const wire::TaskState state = state_for(framework->second, verdict.state);
    // Who is told that a task is lost is not told who said so.
    const auto reason = state == wire::TASK_LOST ? wire::TaskStatus::REASON_AGENT_REMOVED : verdict.reason;
    wire::TaskStatus status = master_status(key.task_id, agent_id, state, reason, verdict.text, now);
    if (verdict.unreachable_at_us != 0) {
      status.mutable_unreachable_time()->set_nanoseconds(verdict.unreachable_at_us * 1000);
    }
    send_task_status(world, framework->second, std::move(status));
  }
}

void tell_operations(World& world, const std::string& agent_id, wire::OperationState state, const char* text) {
  for (const auto& [key, operation] : world.operations) {
    const auto framework = world.frameworks.find(key.first);
    if (operation.record.status().agent_id().value() != agent_id || framework == world.frameworks.end()) continue;
    send_operation_status(world, framework->second, operation_status(key.second, agent_id, state, text));
  }
}

void give_up(World& world, Agent& agent, Time now) {
  agent.condition = AgentCondition::kUnreachable;
  agent.record.set_unreachable_at_us(to_us(now));
  world.changed();
  tell_tasks(world, agent.id(),
             {wire::TASK_UNREACHABLE, wire::TaskStatus::REASON_AGENT_REMOVED, "health check timed out", to_us(now)},
             now);
  tell_operations(world, agent.id(), wire::OPERATION_UNREACHABLE, "Agent was marked unreachable");
  send_failure(world, agent.id());
}

/// The master takes it off its list: not gone, not unreachable, just not known any more. That the tasks are lost is
/// told to every framework, partition-aware or not; of operations nothing is told.
void tell_removed(World& world, const Agent& agent, const std::string& cause, Time now) {
  tell_tasks(world, agent.id(),
             {wire::TASK_LOST, wire::TaskStatus::REASON_AGENT_REMOVED,
              "Agent " + agent.record.hostname() + " removed: " + cause},
             now);
  send_failure(world, agent.id());
}

void tell_returned(World& world, const std::string& agent_id, const char* text, Time now) {
  for (auto& [key, task] : world.tasks) {
    const auto framework = world.frameworks.find(key.framework_id);
    if (task.agent_id() != agent_id || task.record.orphaned() || framework == world.frameworks.end()) continue;
    send_task_status(world, framework->second,
                     master_status(key.task_id, agent_id, task.master_view.state(),
                                   wire::TaskStatus::REASON_AGENT_REREGISTERED, text, now));
  }
}

/// Its tasks are forgotten; what may still run is ended.
void forget_tasks(World& world, const std::string& agent_id) {
  for (auto place = world.tasks.begin(); place != world.tasks.end();) {
    if (place->second.agent_id() != agent_id) {
      ++place;
      continue;
    }
    if (!is_terminal(place->second.record.latest().state())) command_kill(world, place->second);
    place = world.tasks.erase(place);
  }
  for (auto& [id, framework] : world.frameworks) {
    std::erase_if(framework.filters, [&](const auto& each) { return each.first.second == agent_id; });
  }
}

void forget_operations(World& world, const std::string& agent_id) {
  std::erase_if(world.operations,
                [&](const auto& each) { return each.second.record.status().agent_id().value() == agent_id; });
}

}  // namespace

void rescind_offers(World& world, const std::string& agent_id) {
  std::vector<std::string> ids;
  for (const auto& [id, offer] : world.offers) {
    if (offer.agent_id == agent_id) ids.push_back(id);
  }
  for (const std::string& id : ids) world.end_offer(id, true);
}

void lose_agent(World& world, const std::string& agent_id, Time now) {
  const auto place = world.agents.find(agent_id);
  if (place == world.agents.end() || !place->second.registered()) return;
  place->second.condition = AgentCondition::kDisconnected;
  place->second.unreachable_due = now + world.options.agent_timeout;
  rescind_offers(world, agent_id);
}

void return_agent(World& world, const std::string& agent_id, Time now) {
  const auto place = world.agents.find(agent_id);
  if (place == world.agents.end() || place->second.registered()) return;
  Agent& agent = place->second;
  const AgentCondition before = std::exchange(agent.condition, AgentCondition::kRegistered);
  agent.reregistered_at = now;
  agent.record.set_unreachable_at_us(0);
  agent.record.set_unknown_to_master(false);
  world.changed();
  for (auto& [key, task] : world.tasks) {
    if (task.agent_id() != agent_id) continue;
    refresh_master_view(world, task);
    if (task.record.kill_requested() && !is_terminal(task.record.latest().state())) command_kill(world, task);
  }
  if (before == AgentCondition::kUnreachable) {
    tell_returned(world, agent_id, "Unreachable agent re-reregistered", now);
  } else if (before == AgentCondition::kUnknown) {
    tell_returned(world, agent_id, "Unknown agent reregistered", now);
  }
  resend_from_agent(world, agent_id, now);
  world.allocate_by(now);
}

bool mark_agent_gone(World& world, const std::string& agent_id, Time now) {
  const auto place = world.agents.find(agent_id);
  if (place == world.agents.end() || place->second.condition == AgentCondition::kUnknown) return false;
  rescind_offers(world, agent_id);
  constexpr const char* kText = "Agent has been marked gone";
  tell_tasks(world, agent_id, {wire::TASK_GONE_BY_OPERATOR, wire::TaskStatus::REASON_AGENT_REMOVED_BY_OPERATOR, kText},
             now);
  tell_operations(world, agent_id, wire::OPERATION_GONE_BY_OPERATOR, kText);
  send_failure(world, agent_id);
  forget_tasks(world, agent_id);
  forget_operations(world, agent_id);
  world.agents.erase(place);
  world.gone_agents.insert(agent_id);
  world.changed();
  return true;
}

bool remove_agent(World& world, const std::string& agent_id, Time now) {
  const auto place = world.agents.find(agent_id);
  const bool is_removable = place != world.agents.end() &&
                            (place->second.registered() || place->second.condition == AgentCondition::kDisconnected);
  if (!is_removable) return false;
  Agent& agent = place->second;
  rescind_offers(world, agent_id);
  tell_removed(world, agent, "Operator initiated 'Machine DOWN'", now);
  // The agent ends what it runs and then itself; what it knows of operations is on its disk.
  forget_tasks(world, agent_id);
  agent.used = {};
  agent.condition = AgentCondition::kUnknown;
  agent.record.set_unknown_to_master(true);
  world.changed();
  return true;
}

bool forget_agent(World& world, const std::string& agent_id) {
  if (world.replaced_agents.erase(agent_id) > 0) {
    world.changed();
    return true;
  }
  const auto place = world.agents.find(agent_id);
  if (place == world.agents.end() || place->second.condition != AgentCondition::kUnreachable) return false;
  place->second.condition = AgentCondition::kUnknown;
  place->second.record.set_unknown_to_master(true);
  world.changed();
  return true;
}

/// A real master learns of it when the new agent registers from the old one's address: it removes the old one, unless
/// it had given up on it before; then it goes on calling its tasks unreachable.
std::optional<std::string> renew_agent(World& world, const std::string& agent_id, bool is_wiped, Time now) {
  const auto place = world.agents.find(agent_id);
  if (place == world.agents.end()) return std::nullopt;
  rescind_offers(world, agent_id);
  if (place->second.condition == AgentCondition::kUnreachable) {
    world.replaced_agents[agent_id] = place->second.record.unreachable_at_us();
  } else if (place->second.condition != AgentCondition::kUnknown) {
    tell_removed(world, place->second, "a new agent registered at the same address", now);
  }
  forget_tasks(world, agent_id);
  forget_operations(world, agent_id);
  std::string id = world.options.master_id + "-S" + std::to_string(world.agents_made++);
  Agent agent;
  agent.record = place->second.record;
  agent.record.set_id(id);
  agent.record.set_unreachable_at_us(0);
  agent.record.set_unknown_to_master(false);
  agent.total = place->second.total;
  if (is_wiped) {
    for (const auto& [key, item] : agent.total.items()) {
      if (!item.is_volume()) continue;
      world.outputs.destroyed_volumes.push_back(
          {agent.record.name(), std::string(item.role()), item.kind->disk().persistence().id()});
    }
    agent.total = without_reservations(agent.total);
  }
  world.agents.erase(place);
  world.agents.emplace(id, std::move(agent));
  world.changed();
  world.allocate_by(now);
  return id;
}

void fail_over(World& world, Time now) {
  for (auto& [id, framework] : world.frameworks) {
    if (!framework.stream) continue;
    world.outputs.closed.push_back(*framework.stream);
    disconnect_framework(world, framework, now);
  }
  for (auto& [id, agent] : world.agents) {
    if (agent.condition == AgentCondition::kUnreachable || agent.condition == AgentCondition::kUnknown) continue;
    agent.condition = AgentCondition::kRecovering;
    agent.unreachable_due = now + world.options.recovery_timeout;
  }
  ++world.incarnation;
  world.ids_made = 0;
  world.changed();
}

std::optional<Time> tick_agents(World& world, Time now) {
  std::optional<Time> next;
  for (auto& [id, agent] : world.agents) {
    const bool waits =
        agent.condition == AgentCondition::kDisconnected || agent.condition == AgentCondition::kRecovering;
    if (!waits) continue;
    if (agent.unreachable_due <= now) {
      give_up(world, agent, now);
    } else {
      next = std::min(next.value_or(agent.unreachable_due), agent.unreachable_due);
    }
  }
  return next;
}

}  // namespace esaas::embedded
