#include "reconcilers/mesos/embedded/model/operator_lists.h"

#include <map>
#include <set>

#include "reconcilers/mesos/embedded/model/access.h"
#include "reconcilers/mesos/embedded/model/agents.h"
#include "reconcilers/mesos/embedded/model/quota.h"

namespace esaas::embedded {
namespace {

using wire::master::Response;

/// It uses something where the master can see it.
bool is_seen(const World& world, const Task& task) {
  const auto agent = world.agents.find(task.agent_id());
  return agent != world.agents.end() && agent->second.condition != AgentCondition::kUnreachable &&
         agent->second.condition != AgentCondition::kUnknown && !is_terminal(task.record.latest().state());
}

/// What tasks use, or offers hold, on one agent, by the role that it is allocated to.
using ByRole = std::map<std::string, Resources>;

ByRole used_on(const World& world, const std::string& agent_id) {
  ByRole used;
  for (const auto& [key, task] : world.tasks) {
    if (task.agent_id() == agent_id && is_seen(world, task)) used[task.record.role()].add(task.resources);
  }
  return used;
}

ByRole offered_on(const World& world, const std::string& agent_id) {
  ByRole offered;
  for (const auto& [id, offer] : world.offers) {
    if (offer.agent_id == agent_id) offered[offer.role].add(offer.resources);
  }
  return offered;
}

WireResources to_wire(const ByRole& by_role) {
  WireResources list;
  for (const auto& [role, resources] : by_role) {
    for (const wire::Resource& each : resources.to_wire(role)) *list.Add() = each;
  }
  return list;
}

wire::AgentInfo describe(const World& world, const Agent& agent) {
  wire::AgentInfo info;
  info.set_hostname(agent.record.hostname());
  info.set_port(static_cast<std::int32_t>(world.options.port));
  *info.mutable_attributes() = agent.record.attributes();
  if (agent.record.has_domain()) *info.mutable_domain() = agent.record.domain();
  // As it was set up: what was reserved since is told of in the totals only.
  *info.mutable_resources() = without_reservations(agent.total).to_wire();
  info.mutable_id()->set_value(agent.id());
  return info;
}

/// What tasks of the role, and of those below it, use, and offers to it hold.
Quantities held_by(const World& world, const std::string& role) {
  Quantities held;
  const auto add = [&](const std::string& whose, const Resources& resources) {
    if (!covers_role(role, whose)) return;
    for (const auto& [name, milli] : resources.scalars()) held[name] += milli;
  };
  for (const auto& [key, task] : world.tasks) {
    if (is_seen(world, task)) add(task.record.role(), task.resources);
  }
  for (const auto& [id, offer] : world.offers) add(offer.role, offer.resources);
  return held;
}

std::set<std::string> known_roles(const World& world) {
  std::set<std::string> known;
  const auto add = [&](std::string role) {
    known.insert(role);
    for (auto slash = role.rfind('/'); slash != std::string::npos; slash = role.rfind('/')) {
      role.resize(slash);
      known.insert(role);
    }
  };
  if (const auto& listed = world.options.access.roles) {
    for (const std::string& role : *listed) add(role);
    add("*");
    return known;
  }
  for (const auto& [id, framework] : world.frameworks) {
    for (const std::string& role : framework.roles()) add(role);
  }
  for (const auto& [id, agent] : world.agents) {
    if (!agent.registered()) continue;
    for (const auto& [key, item] : agent.total.items()) {
      if (item.is_reserved()) add(std::string(item.role()));
    }
  }
  for (const auto& [role, quota] : world.quotas) add(role);
  return known;
}

}  // namespace

Response get_agents(const World& world, const std::optional<std::string>& principal) {
  Response response;
  response.set_type(Response::GET_AGENTS);
  auto* answer = response.mutable_get_agents();
  const auto seen = [&](WireResources resources) {
    leave_out_hidden(world.options.access, principal, resources);
    return resources;
  };
  for (const auto& [id, agent] : world.agents) {
    if (agent.condition == AgentCondition::kUnreachable || agent.condition == AgentCondition::kUnknown) continue;
    if (agent.condition == AgentCondition::kRecovering) {
      *answer->add_recovered_agents() = describe(world, agent);
      continue;
    }
    auto* entry = answer->add_agents();
    *entry->mutable_agent_info() = describe(world, agent);
    entry->set_active(agent.registered());
    entry->set_deactivated(false);
    if (agent.reregistered_at)
      entry->mutable_reregistered_time()->set_nanoseconds(to_us(*agent.reregistered_at) * 1'000);
    entry->set_version("1.11.0");
    // As in Offer.url. The front answers there too.
    entry->set_pid(agent.record.name() + "@" + agent.address() + ":" + std::to_string(world.options.port));
    *entry->mutable_total_resources() = seen(agent.total.to_wire());
    *entry->mutable_allocated_resources() = seen(to_wire(used_on(world, id)));
    *entry->mutable_offered_resources() = seen(to_wire(offered_on(world, id)));
    using Capability = wire::AgentInfo::Capability;
    for (const auto type : {Capability::MULTI_ROLE, Capability::HIERARCHICAL_ROLE, Capability::RESERVATION_REFINEMENT,
                            Capability::AGENT_OPERATION_FEEDBACK}) {
      entry->add_capabilities()->set_type(type);
    }
  }
  return response;
}

Response get_frameworks(const World& world) {
  std::map<std::string, Resources> used;
  for (const auto& [key, task] : world.tasks) {
    if (is_seen(world, task)) used[key.framework_id].add(task.resources);
  }
  Response response;
  response.set_type(Response::GET_FRAMEWORKS);
  auto* answer = response.mutable_get_frameworks();
  for (const auto& [id, framework] : world.frameworks) {
    auto* entry = answer->add_frameworks();
    *entry->mutable_framework_info() = framework.record.info();
    entry->set_active(framework.stream.has_value());
    entry->set_connected(framework.stream.has_value());
    entry->set_recovered(false);
    *entry->mutable_allocated_resources() = used[id].to_wire();
  }
  return response;
}

Response get_roles(const World& world, const std::optional<std::string>& principal) {
  std::map<std::string, std::set<std::string>> frameworks;
  for (const auto& [id, framework] : world.frameworks) {
    for (const std::string& role : framework.roles()) frameworks[role].insert(id);
  }
  Response response;
  response.set_type(Response::GET_ROLES);
  response.mutable_get_roles();
  for (const std::string& name : known_roles(world)) {
    if (!may_view(world.options.access, principal, name)) continue;
    auto* role = response.mutable_get_roles()->add_roles();
    role->set_name(name);
    role->set_weight(1.0);
    for (const std::string& id : frameworks[name]) role->add_frameworks()->set_value(id);
    for (const auto& [resource, milli] : held_by(world, name)) {
      ResourceItem item;
      item.kind.edit().set_name(resource);
      item.kind.edit().set_type(wire::Value::SCALAR);
      item.milli = milli;
      *role->add_resources() = embedded::to_wire(item, {});
    }
  }
  return response;
}

}  // namespace esaas::embedded
