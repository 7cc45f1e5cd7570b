#include "reconcilers/loop/agent_books.h"

#include <charconv>
#include <utility>

#include "reconcilers/loop/disk_source.h"
#include "reconcilers/loop/offer_pool.h"
#include "reconcilers/loop/static_reservations.h"

namespace esaas::loop {
namespace {

/// "slave(1)@10.0.0.7:5051"
void listen_at(std::string_view pid, mesos::wire::Address& address) {
  const std::string_view place = pid.substr(pid.find('@') + 1);
  const std::size_t colon = place.rfind(':');
  if (colon == std::string_view::npos) return;
  std::int32_t port = 0;
  std::from_chars(place.data() + colon + 1, place.data() + place.size(), port);
  address.set_ip(std::string(place.substr(0, colon)));
  address.set_port(port);
}

/// So that what is reserved for us is read in one way only.
mesos::wire::Offer as_offer(const mesos::wire::master::Response::GetAgents::Agent& agent) {
  mesos::wire::Offer whole;
  *whole.mutable_agent_id() = agent.agent_info().id();
  whole.set_hostname(agent.agent_info().hostname());
  listen_at(agent.pid(), *whole.mutable_url()->mutable_address());
  *whole.mutable_attributes() = agent.agent_info().attributes();
  if (agent.agent_info().has_domain()) *whole.mutable_domain() = agent.agent_info().domain();
  *whole.mutable_resources() = agent.total_resources();
  return whole;
}

}  // namespace

void take_address(reconcile::Offer& agent, const std::string& attribute) {
  const auto named = agent.attributes.find(attribute);
  if (!attribute.empty() && named != agent.attributes.end()) agent.address = named->second;
}

AgentBooks AgentReader::operator()(const mesos::wire::master::Response::GetAgents& listed) const {
  AgentBooks books;
  for (const auto& agent : listed.agents()) {
    if (!agent.active() && !agent.deactivated()) continue;
    reconcile::Offer& view = books.agents.emplace_back(to_view(as_offer(agent), principal, master_domain));
    take_address(view, address_attribute);
    books.is_drained.emplace(view.agent_id, agent.deactivated());
    for (const mesos::wire::Resource& resource : agent.total_resources()) {
      if (is_static(resource)) books.static_roles.insert(resource.reservations(0).role());
      if (!resource.disk().has_persistence()) continue;
      if (auto source = to_disk_source(resource.disk().source()))
        books.sources.emplace(resource.disk().persistence().id(), std::move(*source));
    }
  }
  return books;
}

}  // namespace esaas::loop
