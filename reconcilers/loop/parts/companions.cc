#include "reconcilers/loop/parts/companions.h"

#include <algorithm>
#include <utility>

#include "core/base/network.h"
#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/addresses.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"
#include "core/state/platforms.h"
#include "core/state/security.h"
#include "core/state/service_names.h"
#include "reconcilers/nodes/proxies/companions.h"

namespace esaas::loop {
namespace {

/// A companion that does not answer so often in a row has left.
constexpr std::uint32_t kSilencesMax = 3;

std::string key_of(const std::string& cluster, const std::string& node) { return cluster + "/" + node; }

CompanionAddress companion_at(const state::Cluster& cluster, const state::Node& node, std::uint32_t port) {
  return {.cluster = cluster.name(),
          .node = node.name(),
          .task_id = node.task().task_id(),
          .host = model::address_of(node.place()),
          .port = port};
}

/// What a proxy has to know of the ways by which clients come to it.
void add_ways_in(const state::FleetState& fleet, const state::Cluster& cluster, const model::Platforms& platforms,
                 CompanionAddress& proxy) {
  proxy.names = state::service_names(cluster, platforms);
  for (const std::string& name : cluster.spec().access().address().names()) proxy.names.push_back(name);
  for (const state::Node* peer : state::current_proxies(cluster)) {
    if (!state::is_former_proxy(cluster, *peer))
      proxy.peers.push_back(host_and_port(model::address_of(peer->place()), peer->place().http_port()));
  }
  // The gateways fall back on the heir before it has inherited.
  std::vector<const state::Cluster*> holders = state::followers_of(fleet, cluster);
  std::ranges::copy(state::deleted_followers_of(fleet, cluster), std::back_inserter(holders));
  std::erase_if(holders, [&](const state::Cluster* one) { return !state::can_inherit(cluster, *one); });
  holders.push_back(&cluster);
  for (const state::Cluster* holder : holders) {
    for (const model::Address& address : holder->addresses().items()) proxy.gateway_ports.push_back(address.port());
  }
}

}  // namespace

CompanionAddress control_address(const state::FleetState& fleet, const state::Cluster& cluster,
                                 const state::Node& proxy) {
  // A proxy's second port is its control port: Elasticsearch's is the transport's.
  CompanionAddress address = companion_at(cluster, proxy, proxy.place().transport_port());
  if (!state::runs_secured(cluster, proxy)) return address;
  const state::Cluster* source = state::source_of(fleet, cluster);
  address.hostname = proxy.place().hostname();
  address.keys = state::keys_of(cluster);
  address.may_make_keys = !state::has_used_keys(cluster);
  address.servers_keys = state::keys_of(source == nullptr ? cluster : *source);
  return address;
}

std::vector<CompanionAddress> proxies_before(const state::FleetState& fleet, const state::Cluster& source) {
  std::vector<CompanionAddress> proxies;
  auto fronts = state::followers_of(fleet, source);
  fronts.push_back(&source);
  for (const state::Cluster* front : fronts) {
    for (const state::Node& node : front->nodes()) {
      const model::NodeGroup* group = state::find_group(front->spec(), node.group());
      if (group != nullptr && state::is_proxy(*group) && state::is_joined(node))
        proxies.push_back(control_address(fleet, *front, node));
    }
  }
  return proxies;
}

void Companions::tell(const state::Cluster& cluster, const event::Event& intent) {
  const bool only_asks = intent.servers_intended().servers().empty();
  // Names of nodes are never used twice, and autoscaling makes new ones for ever.
  if (const auto seen = proxies_.find(cluster.name()); seen != proxies_.end()) {
    std::erase_if(seen->second, [&](const auto& item) {
      if (state::find_node(cluster, item.first) != nullptr) return false;
      companions_.erase(key_of(cluster.name(), item.first));
      return true;
    });
  }
  event::Event question;
  *question.mutable_servers_intended()->mutable_servers() = cluster.servers();
  for (const state::Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || node.task().state() != model::TASK_STATE_RUNNING) continue;
    if (state::is_companion(*group) && !state::is_proxy(*group) && only_asks) {
      companions_[key_of(cluster.name(), node.name())].asked_task = node.task().task_id();
      ports_.companion_probe(companion_at(cluster, node, node.place().http_port()),
                             reconcile::health_check_of(settings_, node, *group));
    }
    if (!state::is_proxy(*group)) continue;
    // One that was started anew has forgotten what it followed.
    const bool follows = node.task().joined() && node.servers_applied_seq() >= intent.seq();
    if (!only_asks && follows) continue;
    companions_[key_of(cluster.name(), node.name())].asked_task = node.task().task_id();
    CompanionAddress proxy = control_address(journal_.state(), cluster, node);
    add_ways_in(journal_.state(), cluster, settings_.platforms, proxy);
    ports_.proxy_follow(proxy, cluster.spec().access(), only_asks ? question : intent);
  }
}

void Companions::proxy_answered(const std::string& cluster_name, const std::string& node_name,
                                std::uint64_t servers_seq, const Result<ProxyAnswer>& answer, Time now) {
  const state::Node* node = answering(cluster_name, node_name, answer ? nullptr : &answer.error(), now);
  if (node == nullptr) return;
  proxies_[cluster_name].insert_or_assign(
      node_name, reconcile::ProxyObservation{now, answer->sessions, answer->up, "", answer->callers});
  std::vector<event::Event> events;
  if (servers_seq > node->servers_applied_seq()) {
    event::ServersApplied& payload = *events.emplace_back().mutable_servers_applied();
    payload.set_node(node_name);
    payload.set_servers_seq(servers_seq);
  }
  // One that only answers may be told nothing yet, and serve nobody.
  if (servers_seq != 0 && !node->task().joined()) {
    event::NodeJoined& payload = *events.emplace_back().mutable_node_joined();
    payload.set_node(node_name);
    payload.set_task_id(node->task().task_id());
  }
  journal_.append(cluster_name, std::move(events), event::ACTOR_KIND_CONTROLLER, servers_seq, now);
}

void Companions::probed(const std::string& cluster_name, const std::string& node_name, const Result<void>& answer,
                        Time now) {
  const state::Node* node = answering(cluster_name, node_name, answer ? nullptr : &answer.error(), now);
  if (!companions_.contains(key_of(cluster_name, node_name))) return;  // of a task that is gone
  proxies_[cluster_name][node_name] = {.observed_at = now, .failure = answer ? "" : answer.error().detail};
  if (node == nullptr || node->task().joined()) return;
  const auto& group = *state::find_group(journal_.state().find_cluster(cluster_name)->spec(), node->group());
  const Duration ready_after = reconcile::health_check_of(settings_, *node, group).ready_after;
  if (now < from_us(node->task().state_since_at_us()) + ready_after) return;
  event::Event event;
  event.mutable_node_joined()->set_node(node_name);
  event.mutable_node_joined()->set_task_id(node->task().task_id());
  journal_.append(cluster_name, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(cluster_name), now);
}

const state::Node* Companions::answering(const std::string& cluster_name, const std::string& node_name,
                                         const Error* silence, Time now) {
  const state::Cluster* cluster = journal_.state().find_cluster(cluster_name);
  const state::Node* node = cluster == nullptr ? nullptr : state::find_node(*cluster, node_name);
  Companion& companion = companions_[key_of(cluster_name, node_name)];
  const bool is_current = node != nullptr && node->task().state() == model::TASK_STATE_RUNNING &&
                          node->task().task_id() == companion.asked_task;
  if (!is_current) {
    companions_.erase(key_of(cluster_name, node_name));
    return nullptr;
  }
  schedule_.mark_dirty(cluster_name);
  if (silence == nullptr) {
    companion.silences = 0;
    return node;
  }
  ++companion.silences;
  if (!node->task().joined() || companion.silences < kSilencesMax) return nullptr;
  ports_.note("companion_silent", {{"cluster", cluster_name}, {"node", node_name}, {"why", silence->detail}});
  event::Event event;
  event.mutable_node_left()->set_node(node_name);
  journal_.append(cluster_name, {std::move(event)}, event::ACTOR_KIND_CONTROLLER, journal_.cause_of(cluster_name), now);
  return nullptr;
}

const reconcile::ProxyObservations* Companions::of(const std::string& cluster) const {
  const auto found = proxies_.find(cluster);
  return found == proxies_.end() ? nullptr : &found->second;
}

void Companions::forget(const std::string& cluster) {
  proxies_.erase(cluster);
  std::erase_if(companions_, [&](const auto& item) { return item.first.starts_with(cluster + "/"); });
}

}  // namespace esaas::loop
