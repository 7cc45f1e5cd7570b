#include "reconcilers/kubernetes/objects/service_route.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "core/base/json_reading.h"
#include "reconcilers/kubernetes/objects/names.h"

namespace esaas::kubernetes {
namespace {

namespace json = boost::json;

json::object service_port(const char* name, std::int64_t number) {
  return {{"name", name}, {"port", number}, {"targetPort", number}, {"protocol", "TCP"}};
}

bool has_port(const json::value& spec, const json::value& wanted) {
  return std::ranges::any_of(array_at(spec, {"ports"}), [&](const json::value& port) {
    return std::ranges::all_of(wanted.get_object(),
                               [&](const auto& member) { return json_at(port, {member.key()}) == member.value(); });
  });
}

}  // namespace

json::object route_to(std::string_view name, std::string_view purpose) {
  // Nodes have to reach each other before any is ready.
  return {{"selector", json::object{{kNodeLabel, name}, {kPurposeLabel, purpose}}},
          {"publishNotReadyAddresses", true},
          {"ports", json::array{service_port("http", kHttpPort), service_port("transport", kTransportPort)}}};
}

json::object repair_of_route(const json::value& service) {
  const json::value& spec = json_at(service, {"spec"});
  const bool is_probe = string_at(service, {"metadata", "labels", kPurposeLabel}) == kRehearsalPurpose;
  json::object patch = route_to(string_at(service, {"metadata", "name"}), is_probe ? kRehearsalPurpose : kTaskPurpose);
  if (std::ranges::all_of(patch.at("ports").as_array(), [&](const json::value& one) { return has_port(spec, one); }))
    patch.erase("ports");
  for (const char* member : {"selector", "publishNotReadyAddresses"}) {
    if (patch.at(member) == json_at(spec, {member})) patch.erase(member);
  }
  if (!patch.contains("selector")) return patch;
  for (const auto& [label, value] : object_at(spec, {"selector"}))
    patch.at("selector").as_object().emplace(label, nullptr);  // which takes it away
  return patch;
}

}  // namespace esaas::kubernetes
