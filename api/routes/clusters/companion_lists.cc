#include "api/routes/clusters/companion_lists.h"

#include <algorithm>

#include "core/base/proto_json.h"
#include "core/commands/companions.h"
#include "core/model/address.h"
#include "core/model/companion_kind.h"
#include "core/state/launch_inputs.h"
#include "core/state/node_facts.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

bool is_healthy_instance(const state::Node& node) {
  return state::is_joined(node) && node.task().state() == model::TASK_STATE_RUNNING;
}

json::object instance_json(const state::Cluster& cluster, const state::Node& node) {
  json::object instance{{"node", node.name()},
                        {"healthy", is_healthy_instance(node)},
                        {"up_to_date", state::runs_as_wanted(cluster, node)},
                        {"leaves", node.removing()}};
  if (state::has_place(node)) {
    instance["address"] = model::address_of(node.place()) + ":" + std::to_string(node.place().http_port());
  }
  const auto hold = std::ranges::find(cluster.holds(), node.name(), &state::Hold::node);
  if (hold != cluster.holds().end()) instance["why"] = hold->why();
  if (!node.failure().why().empty()) instance["failure"] = node.failure().why();
  return instance;
}

/// The members of the request that would make the group.
json::object definition_json(const model::NodeGroup& group) {
  model::SetCompanion definition = command::companion_request(group);
  if (!group.has_companion()) definition.set_kind(state::is_proxy(group) ? model::kHaproxyKind : model::kKibanaKind);
  if (!group.version().empty()) {
    model::Label& version = *definition.add_parameters();
    version.set_key("version");
    version.set_value(group.version());
  }
  return esaas::to_json(definition);
}

json::object kind_json(const model::CompanionKind& kind) {
  json::array parameters;
  for (const model::CompanionParameter& one : kind.parameters) {
    json::object parameter{{"name", one.name},
                           {"description", one.description},
                           {"pattern", one.pattern},
                           {"required", !one.default_value}};
    if (one.default_value) parameter["default"] = *one.default_value;
    parameters.push_back(std::move(parameter));
  }
  return {{"name", kind.name},
          {"description", kind.description},
          {"parameters", std::move(parameters)},
          {"consumes_kafka", kind.consumes_kafka},
          {"engines", json::array(kind.engines.begin(), kind.engines.end())},
          {"resources",
           json::object{{"cpus_milli", kind.cpus_milli}, {"mem_mib", kind.mem_mib}, {"disk_mib", kind.disk_mib}}}};
}

json::object fixed_kind_json(const model::CompanionKind& kind, const model::NodeGroup& group) {
  json::object object = kind_json(kind);
  object["resources"] = esaas::to_json(group.resources());
  object["fixed_name"] = group.name();
  return object;
}

}  // namespace

json::array companions_of(const state::Cluster& cluster) {
  json::array items;
  for (const model::NodeGroup& group : cluster.spec().node_groups()) {
    if (!state::is_companion(group)) continue;
    json::array instances;
    std::uint32_t healthy = 0;
    for (const state::Node& node : cluster.nodes()) {
      if (node.group() != group.name()) continue;
      instances.push_back(instance_json(cluster, node));
      if (is_healthy_instance(node)) ++healthy;
    }
    if (group.count() == 0 && instances.empty()) continue;
    json::object item = definition_json(group);
    item["healthy"] = healthy;
    item["instances"] = std::move(instances);
    items.push_back(std::move(item));
  }
  return items;
}

json::object companion_kinds_of(const Foundation& foundation, const std::string& tenant) {
  json::array items, kafkas;
  if (foundation.companions != nullptr) {
    for (const model::CompanionKind& kind : foundation.companions->kinds) items.push_back(kind_json(kind));
    for (const model::KafkaCluster& kafka : foundation.companions->kafkas) {
      if (tenant.empty() || kafka.admits(tenant)) kafkas.emplace_back(kafka.name);
    }
  }
  items.push_back(
      fixed_kind_json({model::kHaproxyKind, "Gives the cluster stable addresses."}, command::proxy_group(nullptr, {})));
  if (std::ranges::count(foundation.catalogue, model::kKibanaKind, &Offering::product) != 0) {
    const model::CompanionKind kibana{
        .name = model::kKibanaKind,
        .description = "Kibana, behind the proxies at /_kibana.",
        .parameters = {{"version", "Empty: the one configured for the cluster's version.", "[0-9.]*", ""}}};
    items.push_back(fixed_kind_json(kibana, command::kibana_group(nullptr, {})));
  }
  return {{"items", std::move(items)}, {"kafkas", std::move(kafkas)}};
}

}  // namespace esaas::api
