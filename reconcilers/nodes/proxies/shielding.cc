#include "reconcilers/nodes/proxies/shielding.h"

#include <algorithm>
#include <chrono>

#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "reconcilers/nodes/proxies/servers.h"

namespace esaas::reconcile {
namespace {

using state::Node;

constexpr Duration kPatience = std::chrono::seconds{30};

bool is_proxy(const state::Cluster& cluster, const Node& node) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && state::is_proxy(*group);
}

Time patience_ends(const Node& node) { return from_us(node.shielded_at_us()) + kPatience; }

/// The clusters whose proxies send requests to this one's nodes.
std::vector<const state::Cluster*> fronts_of(const View& view) {
  std::vector<const state::Cluster*> fronts = view.followers();
  if (!state::leads_to_source(view.cluster())) fronts.push_back(&view.cluster());
  std::erase_if(fronts, [](const state::Cluster* front) { return !has_proxies(*front); });
  return fronts;
}

const ProxyObservations* observations_of(const View& view, const state::Cluster& front) {
  if (&front == &view.cluster()) return view.input().proxies;
  const FleetProxies* all = view.input().fleet_proxies;
  return all == nullptr || !all->contains(front.name()) ? nullptr : &all->at(front.name());
}

/// The list that the proxies follow lets nothing new to the node.
bool is_drained_in_list(const state::Cluster& cluster, const Node& node) {
  return std::ranges::none_of(cluster.servers(), [&](const event::ProxyServer& server) {
    return server.node() == server_name(cluster, node.name()) && !server.drained();
  });
}

/// Requests to the node that the proxy has under way; nothing while that is not known.
std::optional<std::uint32_t> requests_through(const View& view, const state::Cluster& front, const Node& proxy,
                                              const Node& node) {
  if (proxy.servers_applied_seq() < front.servers_seq()) return std::nullopt;
  const ProxyObservations* proxies = observations_of(view, front);
  if (proxies == nullptr) return std::nullopt;
  const auto seen = proxies->find(proxy.name());
  if (seen == proxies->end() || to_us(seen->second.observed_at) <= node.shielded_at_us()) return std::nullopt;
  const auto sessions = seen->second.sessions.find(server_name(front, node.name()));
  return sessions == seen->second.sessions.end() ? 0 : sessions->second;
}

std::vector<std::string> other_servers(const state::Cluster& cluster, const Node& node) {
  std::vector<std::string> others;
  for (const event::ProxyServer& server : cluster.servers()) {
    if (server.kind() != "kibana" && !server.drained() && server.node() != node.name()) others.push_back(server.node());
  }
  return others;
}

}  // namespace

bool has_proxies(const state::Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes(),
                             [&](const Node& node) { return may_run(node) && is_proxy(cluster, node); });
}

bool is_behind_proxies(const View& view) { return !fronts_of(view).empty(); }

std::string server_name(const state::Cluster& front, const std::string& node) {
  return state::leads_to_source(front) ? front.following().source() + "/" + node : node;
}

bool is_drained_by_proxies(const View& view, const Node& node) {
  // Just after a switch, or when a copy has begun, proxies that have not moved yet still lead here.
  if (view.source() != nullptr) {
    const bool is_former = view.cluster().following().stage() == model::COPY_STAGE_RESCUING;
    const bool have_moved = is_former ? has_left_this_cluster(view) : has_moved_its_address(view.cluster());
    if (!have_moved) return node.shielded_at_us() != 0 && view.now() >= patience_ends(node);
  }
  return std::ranges::all_of(fronts_of(view), [&](const state::Cluster* front) {
    if (node.shielded_at_us() == 0) return false;
    if (view.now() >= patience_ends(node)) return true;
    return is_drained_in_list(*front, node) && std::ranges::all_of(front->nodes(), [&](const Node& proxy) {
             // One that is not joined was told of no node, or answers nobody.
             return !is_proxy(*front, proxy) || !is_joined(proxy) || requests_through(view, *front, proxy, node) == 0U;
           });
  });
}

bool is_last_checked_server(const View& view, const std::string& node, const std::vector<std::string>& others) {
  if (others.empty() || view.input().proxies == nullptr) return false;
  return std::ranges::any_of(view.cluster().nodes(), [&](const Node& proxy) {
    const auto seen = view.input().proxies->find(proxy.name());
    if (!is_joined(proxy) || seen == view.input().proxies->end()) return false;
    const auto is_up = [&](const std::string& name) { return seen->second.up.contains(name); };
    return is_up(node) && std::ranges::none_of(others, is_up);
  });
}

bool shield(const View& view, Draft& draft, const Node& node) {
  if (is_drained_by_proxies(view, node)) return true;
  if (node.shielded_at_us() == 0 && is_last_checked_server(view, node.name(), other_servers(view.cluster(), node)) &&
      draft.wait(Timer::OTHER_SERVER, node.name()) < kPatience) {
    draft.hold(rule::kRequestsEndFirst, node.name(),
               {"No other node has passed the health check of every proxy yet.", {}},
               view.now() + view.settings().poll_interval);
    return false;
  }
  if (node.shielded_at_us() == 0) {
    event::Event event;
    event.mutable_node_shielded()->set_node(node.name());
    draft.act(action::kShieldNode, std::move(event));
    return false;
  }
  draft.hold(rule::kRequestsEndFirst, node.name(),
             {"The proxies send it no new requests, but earlier requests are still in progress.",
              {figure("until_us", static_cast<std::uint64_t>(to_us(patience_ends(node))))}},
             std::min(view.now() + view.settings().poll_interval, patience_ends(node)));
  return false;
}

}  // namespace esaas::reconcile
