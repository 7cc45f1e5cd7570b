#include "reconcilers/runtime/gateway/routes.h"

#include <algorithm>
#include <tuple>

#include "core/model/address.h"
#include "core/state/addresses.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "reconcilers/companions/haproxy/launch.h"
#include "reconcilers/runtime/gateway/secret.h"

namespace esaas::gateway {
namespace {

namespace json = boost::json;

json::object endpoint_of(const model::Place& place, std::uint32_t port) {
  return {{"host", model::address_of(place)}, {"port", port}};
}

void add_proxies(const state::Cluster& cluster, bool are_spare, const AuthoritiesOf& authorities_of, json::array& all) {
  const std::string authorities = cluster.spec().security() ? authorities_of(cluster) : "";
  if (cluster.spec().security() && authorities.empty()) return;
  for (const state::Node* proxy : state::current_proxies(cluster)) {
    // An older proxy would take the gateway for the client, and admit every network.
    if (!proxy->task().inputs().serves_gateways()) continue;
    json::object one = endpoint_of(proxy->place(), proxy->place().http_port());
    if (!authorities.empty()) one["authorities"] = authorities;
    if (are_spare) one["is_spare"] = true;
    all.push_back(std::move(one));
  }
}

json::array transport_nodes(const state::Cluster& cluster) {
  json::array nodes;
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group != nullptr && state::holds_data(*group) && state::is_reserved(node) && node.ever_joined())
      nodes.push_back(endpoint_of(node.place(), node.place().transport_port()));
  }
  return nodes;
}

/// `source` is the cluster that it follows, or null.
json::object route_of(const state::Cluster& cluster, const state::Cluster* source, const model::Address& address,
                      const AuthoritiesOf& authorities_of) {
  const model::ProxyAccess& access = cluster.spec().access();
  const std::uint32_t timeout_s = access.address().request_timeout_s();
  json::array proxies;
  add_proxies(cluster, false, authorities_of, proxies);
  // Already before a delete, so that no gateway depends on hearing of that in time.
  if (source != nullptr && state::wants_proxies(cluster) && state::can_inherit(*source, cluster))
    add_proxies(*source, true, authorities_of, proxies);
  json::object route{{"port", address.port()},
                     {"cluster", cluster.name()},
                     {"tls", state::serves_tls(cluster)},
                     {"timeout_s", timeout_s == 0 ? haproxy::kRequestTimeoutS : timeout_s},
                     {"proxies", std::move(proxies)}};
  const state::Cluster& serving = source == nullptr ? cluster : *source;
  if (address.transport_port() != 0 && access.address().transport() && state::wants_proxies(cluster) &&
      !serving.spec().security()) {
    route["transport"] = {{"port", address.transport_port()},
                          {"allowed", json::array(access.allowed().begin(), access.allowed().end())},
                          {"nodes", transport_nodes(serving)}};
  }
  return route;
}

}  // namespace

Routes routes_of(std::span<const std::shared_ptr<const state::Cluster>> clusters, const model::Gateways& gateways,
                 const std::string& key, const AuthoritiesOf& authorities_of) {
  std::map<std::string_view, const state::Cluster*> by_name;
  // A port leads to the cluster that has had it longest, among those that are not deleted: an undelete takes it back.
  std::map<std::uint32_t, std::tuple<bool, std::uint64_t, const state::Cluster*, const model::Address*>> holders;
  for (const auto& cluster : clusters) {
    by_name.emplace(cluster->name(), cluster.get());
    const bool is_deleted = cluster->has_deleted() || cluster->phase() == state::CLUSTER_PHASE_DELETING;
    for (const model::Address& address : cluster->addresses().items()) {
      if (address.port() == 0) continue;
      const std::tuple claim(is_deleted, address.since_seq(), cluster.get(), &address);
      auto& holder = holders.try_emplace(address.port(), claim).first->second;
      holder = std::min(holder, claim);
    }
  }
  Routes routes;
  for (const auto& [port, holder] : holders) {
    const auto& [is_deleted, since, cluster, address] = holder;
    const model::Following& last = cluster->has_deleted() ? cluster->deleted().followed() : cluster->following();
    const auto source = by_name.find(last.source());
    const bool follows = source != by_name.end() && source->second->created_seq() < last.seq();
    json::object route = route_of(*cluster, follows ? source->second : nullptr, *address, authorities_of);
    const auto& added = cluster->spec().access().address().names();
    std::vector<std::string> names{gateways.host_of(address->name())};
    names.insert(names.end(), added.begin(), added.end());
    if (state::serves_tls(*cluster)) routes.tls_names.insert(names.begin(), names.end());
    route["names"] = json::array(names.begin(), names.end());
    route["token"] = token_of(key, port);
    routes.by_port.emplace(port, std::move(route));
  }
  return routes;
}

bool is_served(const state::Cluster& cluster) {
  return std::ranges::any_of(state::current_proxies(cluster), [](const state::Node* proxy) {
    return proxy->task().inputs().serves_gateways() && state::is_joined(*proxy);
  });
}

}  // namespace esaas::gateway
