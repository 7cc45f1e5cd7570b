#include "reconcilers/nodes/proxies/old_address.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <vector>

#include "core/events/event.pb.h"
#include "core/model/address.h"
#include "core/state/platforms.h"
#include "core/state/proxies.h"
#include "core/state/security.h"
#include "reconcilers/nodes/proxies/addresses.h"
#include "reconcilers/plan/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using state::Node;

/// A client that was silent for so long has gone.
constexpr Duration kClientIsIdle = std::chrono::minutes{5};

/// Nobody could be served by it any more, or nobody shall be.
bool ends_at_once(const View& view, const Node& proxy) {
  const state::Cluster& cluster = view.cluster();
  return !state::is_relieved_proxy(cluster, proxy) || proxy.task().state() != model::TASK_STATE_RUNNING ||
         proxy.task().kill_intended() || state::runs_secured(cluster, proxy) != cluster.spec().security();
}

/// Null: it has said nothing to this controller in its task's life.
const ProxyObservation* last_answer(const View& view, const Node& proxy) {
  if (view.input().proxies == nullptr) return nullptr;
  const auto found = view.input().proxies->find(proxy.name());
  if (found == view.input().proxies->end()) return nullptr;
  return to_us(found->second.observed_at) > proxy.task().launched_at_us() ? &found->second : nullptr;
}

/// Why it has to stay; empty: nobody uses it.
std::string who_uses(const View& view, const Node& proxy, Duration waited) {
  const ProxyObservation* said = last_answer(view, proxy);
  if (said == nullptr) return "The proxy has not told yet whether clients use it.";
  // Whoever releases the proxies of another platform says that their clients have moved.
  const bool is_released = state::is_elsewhere(view.cluster(), proxy) && !view.cluster().keeps_former_proxies();
  std::vector<std::string> clients;
  for (const auto& [caller, ago] : said->callers) {
    if (caller != kThroughGateways && ago < kClientIsIdle && !is_released) clients.push_back(caller);
  }
  if (std::ranges::count(clients, kAnyCaller) > 0) return "Clients still use the proxy.";
  if (!clients.empty()) return "These clients still use the proxy: " + listed(clients, 3) + ".";
  const auto gateways = said->callers.find(kThroughGateways);
  if (gateways == said->callers.end() || std::min(gateways->second, waited) >= kGatewaysMoveOn) return {};
  return "Gateways still use the proxy.";
}

std::string address_of(const Node& proxy) {
  return fmt::format("{}:{}", model::address_of(proxy.place()), proxy.place().http_port());
}

}  // namespace

bool stays_for_its_clients(const View& view, Draft& draft, const Node& node) {
  if (ends_at_once(view, node)) return false;
  const auto since = state::timer_since(view.cluster(), Timer::DRAIN, node.name());
  // One that falls silent meanwhile may still serve.
  if (!since && !is_joined(node)) return false;
  const std::string users = who_uses(view, node, view.now() - since.value_or(view.now()));
  if (!since && users.empty()) return false;
  const Time deadline = view.now() - draft.wait(Timer::DRAIN, node.name()) + view.settings().proxy_move_max;
  if (users.empty() || view.now() >= deadline || is_overridden(view, rule::kClientsUseItsAddress, node.name()))
    return false;
  draft.hold(rule::kClientsUseItsAddress, node.name(),
             {fmt::format("{} Its address {} ends at {} at the latest.", users, address_of(node),
                          to_rfc3339(std::chrono::floor<std::chrono::seconds>(deadline))),
              {figure("until_us", static_cast<std::uint64_t>(to_us(deadline)))}});
  return true;
}

event::Event removal_of(const View& view, const Node& node, std::string why) {
  if (view.is_proxy(node) && node.ever_joined() && has_place(node))
    why += fmt::format(" Its address {} ends.", address_of(node));
  event::Event event;
  event.mutable_node_removal_began()->set_node(node.name());
  event.mutable_node_removal_began()->set_why(std::move(why));
  return event;
}

}  // namespace esaas::reconcile
