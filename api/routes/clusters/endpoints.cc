#include "api/routes/clusters/endpoints.h"

#include <boost/json/object.hpp>

#include <algorithm>
#include <string>

#include "core/model/address.h"
#include "core/state/fleet_state.h"
#include "core/state/platforms.h"
#include "reconcilers/companions/haproxy/launch.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

bool has_role(const state::Cluster& cluster, const state::Node& node, bool (*role)(const model::NodeGroup&)) {
  const model::NodeGroup* group = state::find_group(cluster.spec(), node.group());
  return group != nullptr && role(*group) && !node.removing();
}

}  // namespace

json::array endpoints_of(const state::Cluster& cluster) {
  const bool has_kibana = std::ranges::any_of(
      cluster.nodes(), [&](const state::Node& node) { return has_role(cluster, node, state::is_kibana); });
  json::array endpoints;
  for (const state::Node& node : cluster.nodes()) {
    if (!has_role(cluster, node, state::is_proxy) || node.place_status() == state::PLACE_STATUS_NONE) continue;
    const std::string url = (cluster.spec().security() ? "https://" : "http://") + model::address_of(node.place()) +
                            ":" + std::to_string(node.place().http_port());
    json::object endpoint{{"node", node.name()}, {"url", url}};
    if (has_kibana) endpoint["kibana_url"] = url + std::string(haproxy::kKibanaPath);
    // What was last heard of one that is out of sight says nothing.
    endpoint["serves"] = node.task().joined() && node.task().state() == model::TASK_STATE_RUNNING;
    if (state::is_former_proxy(cluster, node)) endpoint["former"] = true;
    endpoints.push_back(std::move(endpoint));
  }
  // Who takes the first must not get one that is about to go.
  std::ranges::stable_partition(endpoints, [](const json::value& one) { return !one.as_object().contains("former"); });
  return endpoints;
}

}  // namespace esaas::api
