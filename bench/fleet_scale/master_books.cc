#include "bench/fleet_scale/master_books.h"

#include <fmt/format.h>

#include <map>

#include "bench/fleet_scale/slots.h"
#include "reconcilers/mesos/protocol/resources.h"

namespace esaas::bench {
namespace {

namespace wire = mesos::wire;
using Event = MasterBooks::Event;

constexpr const char* kFramework = "stand-in-0000";
constexpr std::string_view kAgentPrefix = "stand-in-S";

std::string host_of(std::size_t agent) {
  const std::size_t address = kFirstAgentAddress + agent;
  return fmt::format("127.{}.{}.{}", address >> 16U & 255U, address >> 8U & 255U, address & 255U);
}

wire::TaskStatus& add_running(const wire::TaskID& task, const wire::AgentID& agent, std::vector<Event>& events) {
  events.emplace_back().set_type(Event::UPDATE);
  wire::TaskStatus& status = *events.back().mutable_update()->mutable_status();
  *status.mutable_task_id() = task;
  *status.mutable_agent_id() = agent;
  status.set_state(wire::TASK_RUNNING);
  return status;
}

void add_reconciled(const wire::TaskID& task, const wire::AgentID& agent, std::vector<Event>& events) {
  wire::TaskStatus& status = add_running(task, agent, events);
  status.set_source(wire::TaskStatus::SOURCE_MASTER);
  status.set_reason(wire::TaskStatus::REASON_RECONCILIATION);
  status.set_message("Reconciliation: Latest task state");
}

}  // namespace

Event MasterBooks::subscribed() {
  Event event;
  event.set_type(Event::SUBSCRIBED);
  event.mutable_subscribed()->mutable_framework_id()->set_value(kFramework);
  event.mutable_subscribed()->set_heartbeat_interval_seconds(3600);  // none is sent
  return event;
}

Event MasterBooks::offers_for(std::size_t cluster, const std::string& role) {
  Event event;
  event.set_type(Event::OFFERS);
  for (std::size_t slot = cluster * kClusterNodes; slot < (cluster + 1) * kClusterNodes; ++slot) {
    wire::Offer& offer = *event.mutable_offers()->add_offers();
    offer.mutable_id()->set_value(fmt::format("stand-in-O{}", slot));
    offer.mutable_framework_id()->set_value(kFramework);
    offer.mutable_agent_id()->set_value(fmt::format("{}{}", kAgentPrefix, agent_of(slot)));
    offer.set_hostname(host_of(agent_of(slot)));
    offer.mutable_allocation_info()->set_role(role);
    *offer.add_resources() = mesos::scalar_resource("cpus", 1, role);
    *offer.add_resources() = mesos::scalar_resource("mem", 1024, role);
    *offer.add_resources() = mesos::scalar_resource("disk", 1024, role);
    *offer.add_resources() = mesos::port_resource(first_port_of(slot), first_port_of(slot) + 1, role);
  }
  return event;
}

std::vector<Event> MasterBooks::take(const Call& call) {
  std::vector<Event> events;
  if (call.type() == Call::SUBSCRIBE) {
    const auto& roles = call.subscribe().framework_info().roles();
    roles_.assign(roles.begin(), roles.end());
    events.push_back(subscribed());
  }
  for (const auto& operation : call.accept().operations()) accept(operation, events);
  for (const auto& task : call.reconcile().tasks()) add_reconciled(task.task_id(), task.agent_id(), events);
  if (call.type() == Call::RECONCILE && call.reconcile().tasks().empty()) {
    for (const auto& task : launched_.task_infos()) add_reconciled(task.task_id(), task.agent_id(), events);
  }
  return events;
}

void MasterBooks::accept(const wire::Offer::Operation& operation, std::vector<Event>& events) {
  if (operation.has_id()) {
    events.emplace_back().set_type(Event::UPDATE_OPERATION_STATUS);
    wire::OperationStatus& status = *events.back().mutable_update_operation_status()->mutable_status();
    *status.mutable_operation_id() = operation.id();
    status.set_state(wire::OPERATION_FINISHED);
  }
  for (const wire::TaskInfo& task : operation.launch().task_infos()) {
    wire::TaskInfo& kept = *launched_.add_task_infos();
    kept.set_name(task.name());
    *kept.mutable_task_id() = task.task_id();
    *kept.mutable_agent_id() = task.agent_id();
    *kept.mutable_resources() = task.resources();
    wire::TaskStatus& status = add_running(task.task_id(), task.agent_id(), events);
    status.set_source(wire::TaskStatus::SOURCE_EXECUTOR);
    status.set_uuid(fmt::format("{:016}", launched_.task_infos_size()));
  }
}

void MasterBooks::list_agents(wire::master::Response::GetAgents& agents) const {
  std::map<std::string, wire::master::Response::GetAgents::Agent*> by_id;
  for (const wire::TaskInfo& task : launched_.task_infos()) {
    auto*& agent = by_id[task.agent_id().value()];
    if (agent == nullptr) {
      agent = agents.add_agents();
      *agent->mutable_agent_info()->mutable_id() = task.agent_id();
      agent->mutable_agent_info()->set_hostname(
          host_of(std::stoul(task.agent_id().value().substr(kAgentPrefix.size()))));
      agent->set_active(true);
      agent->set_version("1.11.0");
    }
    agent->mutable_total_resources()->MergeFrom(task.resources());
  }
}

wire::master::Response MasterBooks::answer(const wire::master::Call& call) const {
  wire::master::Response response;
  if (call.type() == wire::master::Call::GET_AGENTS) list_agents(*response.mutable_get_agents());
  if (call.type() != wire::master::Call::GET_ROLES) return response;
  for (const std::string& name : roles_) {
    wire::Role& role = *response.mutable_get_roles()->add_roles();
    role.set_name(name);
    role.set_weight(1);
  }
  return response;
}

}  // namespace esaas::bench
