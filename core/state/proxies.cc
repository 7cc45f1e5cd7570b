#include "core/state/proxies.h"

#include <algorithm>

#include "core/state/fleet_state.h"
#include "core/state/following.h"
#include "core/state/node_facts.h"

namespace esaas::state {

const Node* successor_of(const Cluster& cluster, const Node& node) {
  const auto found = std::ranges::find_if(
      cluster.nodes(), [&](const Node& other) { return !other.removing() && other.replaces() == node.name(); });
  return found == cluster.nodes().end() ? nullptr : &*found;
}

bool takes_requests(const Node& proxy) {
  return proxy.task().state() == model::TASK_STATE_RUNNING && is_joined(proxy) && !proxy.task().kill_intended();
}

bool is_relieved_proxy(const Cluster& cluster, const Node& node) {
  if (!node.removing() && !is_out_of_sight(node)) return false;
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr || !is_proxy(*group) || group->count() == 0) return false;
  const Node* successor = successor_of(cluster, node);
  return node.removing() || (successor != nullptr && successor->ever_joined());
}

std::optional<Duration> shortened_proxy_grace(const Cluster& cluster, const Node& node) {
  constexpr Duration kBeforeDeletion = std::chrono::seconds{5};
  const model::NodeGroup* group = find_group(cluster.spec(), node.group());
  if (group == nullptr || !is_proxy(*group)) return std::nullopt;
  if (cluster.phase() == CLUSTER_PHASE_DELETING || cluster.has_deleted()) return kBeforeDeletion;
  if (!shall_run(cluster, node)) return kShortProxyGrace;
  // A proxy that stops takes no connection, and its next task starts only after it.
  const auto serves_instead = [&](const Node& other) {
    return &other != &node && other.group() == node.group() && !other.removing() && takes_requests(other);
  };
  if (node.removing() || std::ranges::any_of(cluster.nodes(), serves_instead)) return std::nullopt;
  return kShortProxyGrace;
}

}  // namespace esaas::state
