#include "reconcilers/nodes/proxies/servers.h"

#include <algorithm>

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/outside.h"
#include "reconcilers/nodes/proxies/bulks.h"
#include "reconcilers/nodes/proxies/shielding.h"
#include "reconcilers/nodes/stopping/stop.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// What a proxy has room for (companions/haproxy/launch.h).
constexpr std::size_t kServersMax = 100;
constexpr std::size_t kKibanasMax = 4;
constexpr Duration kMovesWithin = std::chrono::minutes{1};

bool serves(const Node& node) {
  return is_joined(node) && has_place(node) && node.task().state() == model::TASK_STATE_RUNNING &&
         !node.task().kill_intended();
}

bool is_coordinating(const model::NodeGroup& group) {
  return !state::is_companion(group) && !state::is_master_eligible(group) && !state::holds_data(group);
}

event::ProxyServer server_of(const Node& node, std::string kind) {
  event::ProxyServer server;
  server.set_node(node.name());
  server.set_host(model::address_of(node.place()));
  server.set_port(node.place().http_port());
  server.set_drained(node.shielded_at_us() != 0);
  server.set_kind(std::move(kind));
  return server;
}

bool is_same(const event::ProxyServer& a, const event::ProxyServer& b) {
  return a.node() == b.node() && a.host() == b.host() && a.port() == b.port() && a.drained() == b.drained() &&
         a.kind() == b.kind();
}

bool any_ready(const std::vector<event::ProxyServer>& servers) {
  return std::ranges::any_of(servers, [](const event::ProxyServer& server) { return !server.drained(); });
}

/// One that leaves may be drained for hours; until it stops it serves when nobody else can.
void drain_leaving(const View& view, const state::Cluster& cluster, std::vector<event::ProxyServer>& servers) {
  const auto leaves = [&](const event::ProxyServer& server) {
    return state::find_node(cluster, server.node())->removing();
  };
  std::vector<std::string> others;
  for (const event::ProxyServer& server : servers) {
    if (!server.drained() && !leaves(server)) others.push_back(server_name(view.cluster(), server.node()));
  }
  if (others.empty()) return;
  for (event::ProxyServer& server : servers) {
    if (leaves(server) && !is_last_checked_server(view, server_name(view.cluster(), server.node()), others))
      server.set_drained(true);
  }
}

event::Event intended(const state::Cluster& cluster) {
  event::Event event;
  event.set_seq(cluster.servers_seq());
  *event.mutable_servers_intended()->mutable_servers() = cluster.servers();
  if (cluster.defers_bulks()) event.mutable_servers_intended()->set_defers_bulks(true);
  return event;
}

/// Each that runs answered in its task's life, and follows the newest list.
bool all_follow(const state::Cluster& cluster) {
  return std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::is_proxy(*group) || node.task().state() != model::TASK_STATE_RUNNING) return true;
    return is_joined(node) && node.servers_applied_seq() >= cluster.servers_seq();
  });
}

/// Since the proxies were last told anything, the cluster got an address, or an operation started that changes them or
/// their certificates.
bool is_asked_for(const View& view) {
  const auto is_new = [&](const model::Address& one) { return one.since_seq() > view.cluster().servers_seq(); };
  if (std::ranges::any_of(view.cluster().addresses().items(), is_new)) return true;
  const state::Operation* operation = view.input().operation;
  return operation != nullptr &&
         (operation->request().has_proxies() || operation->request().restart().has_authority()) &&
         operation->started_seq() > view.cluster().servers_seq();
}

bool has_earlier_list(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && state::is_proxy(*group) && node.servers_applied_seq() < cluster.servers_seq();
}

/// Joined or not: a proxy that is silent to the controller, or is stopping, may still serve clients.
bool lags(const state::Cluster& cluster, const Node& node) {
  const model::TaskState state = node.task().state();
  return (state == model::TASK_STATE_RUNNING || state == model::TASK_STATE_KILLING) && has_earlier_list(cluster, node);
}

bool has_proxy_of_deleted_follower(const state::FleetState& fleet, const state::Cluster& source) {
  return std::ranges::any_of(state::deleted_followers_of(fleet, source),
                             [](const state::Cluster* follower) { return has_proxies(*follower); });
}

/// A switch waits until every proxy has moved, so one that stays silent is started anew.
void restart_silent_proxies(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  if (view.input().fleet == nullptr) return;
  for (const state::Cluster* former :
       state::followers_of(*view.input().fleet, view.source() == nullptr ? cluster : *view.source())) {
    if (former->following().stage() != model::COPY_STAGE_RESCUING) continue;
    for (const Node& node : cluster.nodes()) {
      if (!lags(cluster, node) || is_joined(node) || node.task().kill_intended()) continue;
      const std::int64_t since_us = std::max(former->following().since_at_us(), node.task().state_since_at_us());
      if (view.now() >= from_us(since_us) + kMovesWithin)
        stop_nodes(view, draft, {&node},
                   {Before::kHarmlessStop, "It does not answer, and may still lead to the former source.",
                    action::kRestartCompanion});
    }
  }
}

/// An empty list is not sent, so a proxy keeps its last one. After a copy has begun or ended, that may lead to the
/// wrong cluster. It is then given the right one's data nodes, although none of them serves.
std::vector<event::ProxyServer> servers_in_place_of_none(const View& view) {
  const auto may_lead_elsewhere = [&](const Node& node) {
    return node.task().state() == model::TASK_STATE_RUNNING && node.servers_applied_seq() != 0 &&
           node.servers_applied_seq() < view.cluster().revision();
  };
  std::vector<event::ProxyServer> servers;
  if (std::ranges::none_of(view.cluster().nodes(), may_lead_elsewhere)) return servers;
  const state::Cluster& cluster = view.source() == nullptr ? view.cluster() : *view.source();
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::holds_data(*group) || !is_reserved(node) || servers.size() == kServersMax) continue;
    servers.push_back(server_of(node, "elasticsearch"));
    servers.back().set_node(server_name(view.cluster(), node.name()));
    if (cluster.has_outside()) servers.back().set_cluster_name(state::engine_name(cluster));
    if (node.task().kill_intended() && may_run(node)) servers.back().set_drained(true);
  }
  return servers;
}

}  // namespace

std::vector<event::ProxyServer> wanted_servers(const View& view) {
  const state::Cluster& cluster = view.source() == nullptr ? view.cluster() : *view.source();
  std::vector<event::ProxyServer> coordinating, data, kibana;
  for (const Node& node : cluster.nodes()) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !serves(node)) continue;
    if (is_coordinating(*group)) coordinating.push_back(server_of(node, "elasticsearch"));
    if (state::holds_data(*group)) data.push_back(server_of(node, "elasticsearch"));
    if (state::is_kibana(*group)) kibana.push_back(server_of(node, "kibana"));
  }
  std::vector<event::ProxyServer> servers = std::move(coordinating);
  if (!any_ready(servers)) servers.insert(servers.end(), data.begin(), data.end());
  drain_leaving(view, cluster, servers);
  std::ranges::sort(servers, {}, &event::ProxyServer::node);
  if (servers.size() > kServersMax) servers.resize(kServersMax);
  if (kibana.size() > kKibanasMax) kibana.resize(kKibanasMax);
  servers.insert(servers.end(), kibana.begin(), kibana.end());
  std::ranges::sort(servers, {}, &event::ProxyServer::node);
  for (event::ProxyServer& server : servers) {
    server.set_node(server_name(view.cluster(), server.node()));
    if (cluster.has_outside()) server.set_cluster_name(state::engine_name(cluster));
  }
  return servers;
}

void reconcile_servers(const View& view, Draft& draft) {
  const state::Cluster& cluster = view.cluster();
  // A preview of one cluster does not know the nodes of its source.
  if (!has_proxies(cluster) || (state::leads_to_source(cluster) && view.source() == nullptr)) return;
  auto wanted = wanted_servers(view);
  if (wanted.empty()) wanted = servers_in_place_of_none(view);
  const bool defers_bulks = shall_defer_bulks(view);
  if (!std::ranges::equal(wanted, cluster.servers(), is_same) || defers_bulks != cluster.defers_bulks() ||
      cluster.servers_seq() == 0 || is_asked_for(view)) {
    event::Event event;
    event::ServersIntended& payload = *event.mutable_servers_intended();  // with none, too
    for (const event::ProxyServer& server : wanted) *payload.add_servers() = server;
    if (defers_bulks) payload.set_defers_bulks(true);
    draft.act(action::kSetServers, std::move(event));
  } else if (!wanted.empty() && !all_follow(cluster)) {
    restart_silent_proxies(view, draft);
    draft.repeat(intended(cluster));
    draft.check_soon();
  }
}

bool kibana_is_served(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (!has_proxies(cluster)) return true;
  const ProxyObservations* seen = view.input().proxies;
  if (seen == nullptr) return false;
  const auto finds_well = [&](const Node& proxy, const Node& kibana) {
    const auto said = seen->find(proxy.name());
    return said != seen->end() && to_us(said->second.observed_at) > proxy.task().launched_at_us() &&
           said->second.up.contains(kibana.name());
  };
  const auto is_of = [&](const Node& node, bool (*has_role)(const model::NodeGroup&)) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    return group != nullptr && has_role(*group) && is_joined(node);
  };
  bool is_served = false;
  for (const Node& proxy : cluster.nodes()) {
    if (!is_of(proxy, state::is_proxy)) continue;
    is_served = true;
    for (const Node& kibana : cluster.nodes()) {
      if (is_of(kibana, state::is_kibana) && !finds_well(proxy, kibana)) return false;
    }
  }
  return is_served;
}

bool has_moved_its_address(const state::Cluster& cluster) {
  if (!has_proxies(cluster)) return true;
  const std::string prefix = server_name(cluster, "");
  const auto is_new = [&](const event::ProxyServer& server) {
    return server.node().substr(0, server.node().find('/') + 1) == prefix;
  };
  return std::ranges::all_of(cluster.servers(), is_new) &&
         std::ranges::none_of(cluster.nodes(), [&](const Node& node) { return lags(cluster, node); });
}

bool has_left_this_cluster(const View& view) {
  const auto has_moved = [](const state::Cluster* one) {
    return has_moved_its_address(*one) && std::ranges::none_of(one->nodes(), [&](const Node& node) {
             return is_out_of_sight(node) && has_earlier_list(*one, node);
           });
  };
  const state::FleetState& fleet = *view.input().fleet;
  return has_moved(view.source()) && std::ranges::all_of(state::followers_of(fleet, *view.source()), has_moved) &&
         !has_proxy_of_deleted_follower(fleet, view.cluster()) && !has_proxy_of_deleted_follower(fleet, *view.source());
}

bool servers_are_followed(const View& view) {
  const state::Cluster& cluster = view.cluster();
  if (!has_proxies(cluster)) return true;
  if (is_asked_for(view)) return false;
  return std::ranges::all_of(cluster.nodes(), [&](const Node& node) {
    const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
    if (group == nullptr || !state::is_proxy(*group) || !is_joined(node)) return true;
    return node.servers_applied_seq() >= cluster.servers_seq();
  });
}

}  // namespace esaas::reconcile
