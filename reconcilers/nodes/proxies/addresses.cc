#include "reconcilers/nodes/proxies/addresses.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/events/event.pb.h"
#include "core/state/addresses.h"
#include "core/state/service_names.h"

namespace esaas::reconcile {
namespace {

/// Ports are given in turn, so that of a deleted cluster stays closed for as long as possible.
std::optional<std::uint32_t> free_port(const state::FleetState& fleet, const model::Gateways& gateways) {
  const std::uint32_t count = gateways.last_port - gateways.first_port + 1;
  std::vector<bool> is_taken(count);
  for (const auto& [name, cluster] : fleet.clusters) {
    for (const model::Address& address : cluster.addresses().items()) {
      for (const std::uint32_t port : {address.port(), address.transport_port()}) {
        if (port >= gateways.first_port && port <= gateways.last_port) is_taken[port - gateways.first_port] = true;
      }
    }
  }
  const std::uint32_t next = std::max(fleet.head.last_gateway_port() + 1, gateways.first_port) - gateways.first_port;
  for (std::uint32_t step = 0; step < count; ++step) {
    if (const std::uint32_t at = (next + step) % count; !is_taken[at]) return gateways.first_port + at;
  }
  return std::nullopt;
}

event::Event assigned(const state::Cluster& cluster, const model::Address& address) {
  event::Event event;
  event.set_cluster(cluster.name());
  *event.mutable_address_assigned()->mutable_address() = address;
  event.mutable_address_assigned()->mutable_address()->clear_since_seq();
  return event;
}

bool is_used_by_gateways(const View& view, const state::Node& proxy) {
  if (proxy.task().state() != model::TASK_STATE_RUNNING || proxy.task().kill_intended() || !is_joined(proxy))
    return false;
  const ProxyObservations* seen = view.input().proxies;
  if (seen == nullptr || !seen->contains(proxy.name())) return true;
  const auto& callers = seen->at(proxy.name()).callers;
  const auto gateways = callers.find(kThroughGateways);
  return gateways != callers.end() && gateways->second < kGatewaysMoveOn;
}

/// The heir's proxies may be so new that some gateway does not know them yet.
bool waits_for_gateways(const View& view, Draft& draft) {
  if (!view.settings().gateways.exist()) return false;
  bool waits = false;
  for (const state::Node* proxy : state::current_proxies(view.cluster())) {
    if (!is_used_by_gateways(view, *proxy) || is_overridden(view, rule::kClientsUseItsAddress, proxy->name())) continue;
    if (draft.wait(Timer::DRAIN, proxy->name()) >= view.settings().proxy_move_max) continue;
    draft.hold(rule::kClientsUseItsAddress, proxy->name(), {"Gateways still use the proxy.", {}});
    waits = true;
  }
  if (!waits) return false;
  event::Event question;
  question.mutable_servers_intended();
  draft.repeat(std::move(question));
  draft.check_soon();
  return true;
}

}  // namespace

void reconcile_addresses(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const model::Gateways& gateways = view.settings().gateways;
  if (!gateways.exist() || view.input().fleet == nullptr || !state::wants_proxies(cluster)) return;
  const model::Address* own = state::own_address(cluster);
  if (own != nullptr && (own->transport_port() != 0 || !cluster.spec().access().address().transport())) return;
  const auto port = free_port(*view.input().fleet, gateways);
  if (!port) return;  // the cluster's conditions say so
  model::Address address = own == nullptr ? model::Address() : *own;
  address.set_name(cluster.name());
  own == nullptr ? address.set_port(*port) : address.set_transport_port(*port);
  draft.act(action::kAssignAddress, assigned(cluster, address));
}

bool pass_addresses_on(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  const state::Cluster* heir = view.input().fleet == nullptr ? nullptr : state::heir_of(*view.input().fleet, cluster);
  if (heir == nullptr || !state::can_inherit(*heir, cluster)) return false;
  std::vector<model::Address> addresses(cluster.addresses().items().begin(), cluster.addresses().items().end());
  // Without gateways it may still have a Service of its name.
  if (state::own_address(cluster) == nullptr && !state::service_names(cluster, view.settings().platforms).empty())
    addresses.emplace_back().set_name(cluster.name());
  std::vector<event::Event> events;
  for (model::Address& address : addresses) {
    const auto is_same = [&](const model::Address& one) {
      return one.port() == address.port() && one.name() == address.name();
    };
    address.set_inherited(true);
    if (std::ranges::none_of(heir->addresses().items(), is_same)) events.push_back(assigned(*heir, address));
  }
  if (events.empty()) return waits_for_gateways(view, draft);
  draft.act(action::kAssignAddress, std::move(events));
  return true;
}

}  // namespace esaas::reconcile
