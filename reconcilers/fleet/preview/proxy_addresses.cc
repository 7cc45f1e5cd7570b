#include "reconcilers/fleet/preview/proxy_addresses.h"

#include <fmt/format.h>

#include "core/model/address.h"
#include "core/state/fleet_state.h"
#include "core/state/node_facts.h"
#include "core/state/proxies.h"

namespace esaas::reconcile {

std::vector<const state::Node*> ending_proxies(const Course& course) {
  std::vector<const state::Node*> proxies;
  for (const auto* members : {&course.replaced, &course.removed}) {
    for (const Course::Member& one : *members) {
      if (state::is_proxy(*one.group) && state::has_place(*one.node)) proxies.push_back(one.node);
    }
  }
  return proxies;
}

std::vector<std::string> ending_addresses(const state::Cluster& cluster, const std::vector<const state::Node*>& proxies,
                                          Duration deadline) {
  std::vector<std::string> sentences;
  sentences.reserve(proxies.size() + 1);
  for (const state::Node* proxy : proxies) {
    sentences.push_back(fmt::format("The address {}:{} of {}/{} ends: it stays while clients use it, for at most {}.",
                                    model::address_of(proxy->place()), proxy->place().http_port(), cluster.name(),
                                    proxy->name(), to_text(deadline)));
  }
  if (std::string url = url_stays(cluster); !proxies.empty() && !url.empty()) sentences.push_back(std::move(url));
  return sentences;
}

std::string url_stays(const state::Cluster& cluster) {
  if (cluster.addresses().items().empty()) return {};
  return fmt::format("The URL of cluster {} at the gateways stays.", cluster.name());
}

std::string requests_during_restart(const state::Cluster& cluster, const model::NodeGroup& proxies) {
  if (proxies.count() > 1) {
    return "A proxy finishes its requests first, for up to 10 minutes. Its own address refuses new connections "
           "meanwhile.";
  }
  if (!cluster.addresses().items().empty())
    return "The URL at the gateways stays available if an agent has room for a temporary second proxy.";
  return fmt::format("Requests under way get {} s to finish. With two proxies the cluster would stay available.",
                     state::kShortProxyGrace / std::chrono::seconds{1});
}

}  // namespace esaas::reconcile
