#include "reconcilers/kubernetes/objects/service_route.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "core/base/json_reading.h"
#include "core/state/service_names.h"
#include "reconcilers/kubernetes/objects/names.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

json::object service_port(const char* name, std::int64_t number, std::int64_t target) {
  return {{"name", name}, {"port", number}, {"targetPort", target}, {"protocol", "TCP"}};
}

bool has_port(const json::object& spec, const json::value& wanted) {
  return std::ranges::any_of(array_at(spec, {"ports"}), [&](const json::value& port) {
    return std::ranges::all_of(wanted.get_object(),
                               [&](const auto& member) { return json_at(port, {member.key()}) == member.value(); });
  });
}

/// What `wanted` lacks of these members is taken away.
void add_differences(const json::object& present, const json::object& wanted, JsonPath members, json::object& patch) {
  for (const std::string_view member : members) {
    if (json_at(present, {member}) != json_at(wanted, {member})) patch[member] = json_at(wanted, {member});
  }
}

json::object route_patch(const json::object& spec, const json::object& wanted) {
  json::object patch;
  if (!std::ranges::all_of(array_at(wanted, {"ports"}), [&](const json::value& one) { return has_port(spec, one); }))
    patch["ports"] = wanted.at("ports");
  add_differences(spec, wanted, {"selector", "publishNotReadyAddresses"}, patch);
  if (!patch.contains("selector")) return patch;
  for (const auto& [label, value] : object_at(spec, {"selector"}))
    patch.at("selector").as_object().emplace(label, nullptr);  // which takes it away
  return patch;
}

}  // namespace

json::object route_to(std::string_view name, std::string_view purpose) {
  // Nodes have to reach each other before any is ready.
  return {{"selector", json::object{{kNodeLabel, name}, {kPurposeLabel, purpose}}},
          {"publishNotReadyAddresses", true},
          {"ports", json::array{service_port("http", kHttpPort, kHttpPort),
                                service_port("transport", kTransportPort, kTransportPort)}}};
}

json::object route_to_proxies(std::string_view cluster) {
  json::array ports;
  ports.push_back(service_port("http", state::kServicePort, kHttpPort));
  return {{"selector", json::object{{kClusterLabel, cluster}, {kProgramLabel, "proxy"}, {kPurposeLabel, kTaskPurpose}}},
          {"ports", std::move(ports)}};
}

json::object guard_of(const std::vector<std::string>& networks) {
  // With the other policy a machine passes connections on under its own address, which network policies admit.
  json::object guard{{kTrafficPolicy, "Local"}};
  if (networks.empty()) return guard;
  json::array ranges;
  for (const std::string& network : networks) {
    // Our Services have IPv4 only, and the API server takes no address without a prefix.
    const json::value range = json::string(network.contains('/') ? network : network + "/32");
    if (!network.contains(':') && std::ranges::count(ranges, range) == 0) ranges.push_back(range);
  }
  if (ranges.empty()) ranges.emplace_back("255.255.255.255/32");  // no client has it, and none would admit all
  guard[kSourceRanges] = std::move(ranges);
  return guard;
}

json::object repair_of_route(const json::value& service) {
  const bool is_probe = string_at(service, {"metadata", "labels", kPurposeLabel}) == kRehearsalPurpose;
  return route_patch(object_at(service, {"spec"}),
                     route_to(string_at(service, {"metadata", "name"}), is_probe ? kRehearsalPurpose : kTaskPurpose));
}

json::object repair_of_guard(const json::object& present, const json::object& wanted) {
  json::object patch;
  add_differences(present, wanted, {kTrafficPolicy, kSourceRanges}, patch);
  return patch;
}

json::object repair_of_service(const json::object& present, const json::object& manifest) {
  const json::object& spec = object_at(present, {"spec"});
  const json::object& wanted = object_at(manifest, {"spec"});
  json::object of_spec = route_patch(spec, wanted);
  add_differences(spec, wanted, {"type", "externalName", kSourceRanges}, of_spec);
  // The API server itself drops it from what is no balancer any more.
  if (wanted.contains(kTrafficPolicy)) add_differences(spec, wanted, {kTrafficPolicy}, of_spec);
  json::object metadata;
  for (const char* marks : {"labels", "annotations"}) {
    json::object missing;
    for (const auto& mark : object_at(manifest, {"metadata", marks})) {
      if (json_at(present, {"metadata", marks, mark.key()}) != mark.value()) missing[mark.key()] = mark.value();
    }
    if (!missing.empty()) metadata[marks] = std::move(missing);
  }
  json::object patch;
  if (!metadata.empty()) patch["metadata"] = std::move(metadata);
  if (!of_spec.empty()) patch["spec"] = std::move(of_spec);
  return patch;
}

}  // namespace esaas::kubernetes
