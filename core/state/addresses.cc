#include "core/state/addresses.h"

#include <algorithm>
#include <set>

#include "core/events/event.pb.h"
#include "core/state/node_facts.h"

namespace esaas::state {
namespace {

std::set<std::string> user_names(const model::ProxyAccess& access) {
  std::set<std::string> names;
  for (const model::ProxyUser& user : access.users()) names.insert(user.name());
  return names;
}

const model::Following& last_following(const Cluster& cluster) {
  return cluster.has_deleted() ? cluster.deleted().followed() : cluster.following();
}

}  // namespace

const model::Address* own_address(const Cluster& cluster) {
  const auto& all = cluster.addresses().items();
  const auto found = std::ranges::find(all, false, &model::Address::inherited);
  return found == all.end() ? nullptr : &*found;
}

bool wants_proxies(const Cluster& cluster) {
  return std::ranges::any_of(cluster.spec().node_groups(),
                             [](const model::NodeGroup& group) { return is_proxy(group) && group.count() > 0; });
}

bool serves_tls(const Cluster& cluster) { return cluster.spec().security() || cluster.spec().access().address().tls(); }

std::vector<const Node*> current_proxies(const Cluster& cluster) {
  std::vector<const Node*> proxies;
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = find_group(cluster.spec(), node.group());
    if (group != nullptr && is_proxy(*group) && is_reserved(node) && node.ever_joined()) proxies.push_back(&node);
  }
  if (!std::ranges::all_of(proxies, &Node::removing)) std::erase_if(proxies, std::mem_fn(&Node::removing));
  return proxies;
}

std::string_view heir_name(const Cluster& cluster) {
  const model::Following& last = last_following(cluster);
  const bool is_former = last.has_lost_writes() || last.stage() == model::COPY_STAGE_RESCUING ||
                         last.stage() == model::COPY_STAGE_RELEASED;
  return is_former && wants_proxies(cluster) ? last.source() : std::string_view();
}

const Cluster* heir_of(const FleetState& state, const Cluster& cluster) {
  const Cluster* source = state.find_cluster(std::string(heir_name(cluster)));
  // A name can be used again, also by another tenant.
  return source != nullptr && source->created_seq() < last_following(cluster).seq() ? source : nullptr;
}

std::vector<std::string> lacks_to_inherit(const Cluster& heir, const Cluster& cluster) {
  const model::ProxyAccess& has = heir.spec().access();
  const model::ProxyAccess& needs = cluster.spec().access();
  const auto same = [](const auto& a, const auto& b) { return a.SerializeAsString() == b.SerializeAsString(); };
  std::vector<std::string> lacks;
  for (const auto& [is_there, what] : std::initializer_list<std::pair<bool, const char*>>{
           {!current_proxies(heir).empty(), "proxies"},
           {heir.spec().security() == cluster.spec().security(), "security"},
           {user_names(has) == user_names(needs), "--user"},
           {std::ranges::is_permutation(has.allowed(), needs.allowed()), "--allow"},
           {same(has.limits(), needs.limits()), "rate-limit"},
           {std::ranges::equal(has.address().names(), needs.address().names()), "--name"},
           {has.address().tls() == needs.address().tls(), "--tls"},
           {has.address().transport() == needs.address().transport(), "--transport"},
           {has.address().request_timeout_s() == needs.address().request_timeout_s(), "--request-timeout"}}) {
    if (!is_there) lacks.emplace_back(what);
  }
  return lacks;
}

bool can_inherit(const Cluster& heir, const Cluster& cluster) { return lacks_to_inherit(heir, cluster).empty(); }

void apply(FleetState& state, const event::AddressAssigned& payload, const event::Event& event) {
  const auto cluster = state.clusters.find(event.cluster());
  if (cluster == state.clusters.end()) return;
  const model::Address& address = payload.address();
  auto& all = *cluster->second.mutable_addresses()->mutable_items();
  const auto known = std::ranges::find_if(
      all, [&](const model::Address& one) { return one.port() == address.port() && one.name() == address.name(); });
  if (known != all.end()) {
    known->set_transport_port(address.transport_port());
    state.head.set_last_gateway_port(address.transport_port());
    return;
  }
  model::Address& added = *all.Add() = address;
  added.set_since_seq(event.seq());
  if (!address.inherited()) state.head.set_last_gateway_port(address.port());
}

}  // namespace esaas::state
