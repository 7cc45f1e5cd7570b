#include "reconcilers/mesos/scheduler/agent_books.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/model/ids.h"
#include "reconcilers/mesos/scheduler/disk_source.h"
#include "reconcilers/mesos/scheduler/offer_pool.h"
#include "reconcilers/mesos/scheduler/static_reservations.h"

namespace esaas::mesos {
namespace {

/// "slave(1)@10.0.0.7:5051"
void listen_at(std::string_view pid, wire::Address& address) {
  const std::string_view place = pid.substr(pid.find('@') + 1);
  const std::size_t colon = place.rfind(':');
  if (colon == std::string_view::npos) return;
  std::int32_t port = 0;
  std::from_chars(place.data() + colon + 1, place.data() + place.size(), port);
  address.set_ip(std::string(place.substr(0, colon)));
  address.set_port(port);
}

/// So that what is reserved for us is read in one way only.
wire::Offer as_offer(const wire::master::Response::GetAgents::Agent& agent) {
  wire::Offer whole;
  *whole.mutable_agent_id() = agent.agent_info().id();
  whole.set_hostname(agent.agent_info().hostname());
  listen_at(agent.pid(), *whole.mutable_url()->mutable_address());
  *whole.mutable_attributes() = agent.agent_info().attributes();
  if (agent.agent_info().has_domain()) *whole.mutable_domain() = agent.agent_info().domain();
  *whole.mutable_resources() = agent.total_resources();
  return whole;
}

void add_as_free(const wire::Resource& resource, wire::Offer& offer) {
  wire::Resource& added = *offer.add_resources() = resource;
  added.clear_reservations();
}

/// `view` is of the whole agent. What our tasks use of unreserved resources is in the state.
reconcile::AgentStock stock_of(const wire::master::Response::GetAgents::Agent& agent, const reconcile::Offer& view) {
  wire::Offer total;
  wire::Offer used_by_others;
  std::map<std::string, wire::Offer> by_tenant;
  for (const wire::Resource& resource : agent.total_resources()) {
    add_as_free(resource, total);
    const std::string tenant =
        is_static_and_free(resource) ? model::tenant_of_role(resource.reservations(0).role()) : "";
    if (!tenant.empty()) add_as_free(resource, by_tenant[tenant]);
  }
  for (const wire::Resource& resource : agent.allocated_resources()) {
    const bool is_ours = !model::tenant_of_role(tenant_role(resource.allocation_info().role())).empty();
    if (resource.reservations().empty() && !is_ours) add_as_free(resource, used_by_others);
  }
  reconcile::AgentStock stock{.room = view, .total = reconcile::free_of(to_view(total, {}, {}))};
  stock.room.reserved.clear();
  stock.room.is_evacuated = agent.deactivated();
  if (agent.active())
    stock.registered_at =
        from_us(std::max(agent.registered_time().nanoseconds(), agent.reregistered_time().nanoseconds()) / 1'000);
  reconcile::add_free(stock.room, to_view(used_by_others, {}, {}), -1);
  for (const auto& [tenant, fixed] : by_tenant) stock.by_tenant.emplace(tenant, to_view(fixed, {}, {}));
  return stock;
}

}  // namespace

void take_address(reconcile::Offer& agent, const std::string& attribute) {
  const auto named = agent.attributes.find(attribute);
  if (!attribute.empty() && named != agent.attributes.end()) agent.address = named->second;
}

AgentBooks AgentReader::operator()(const wire::master::Response::GetAgents& listed) const {
  AgentBooks books;
  for (const auto& agent : listed.agents()) {
    if (!agent.active() && !agent.deactivated()) continue;
    reconcile::Offer& view = books.agents.emplace_back(to_view(as_offer(agent), principal, master_domain));
    take_address(view, address_attribute);
    books.stock.push_back(stock_of(agent, view));
    books.is_drained.emplace(view.agent_id, agent.deactivated());
    for (const wire::Resource& resource : agent.total_resources()) {
      if (is_static(resource)) books.static_roles.insert(resource.reservations(0).role());
      if (!resource.disk().has_persistence()) continue;
      if (auto source = to_disk_source(resource.disk().source()))
        books.sources.emplace(resource.disk().persistence().id(), std::move(*source));
    }
  }
  return books;
}

}  // namespace esaas::mesos
