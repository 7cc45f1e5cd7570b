#include "api/routes/etag.h"

namespace esaas::api {

std::optional<command::Resource> resource_of(const Call& call) {
  if (call.route == nullptr || !call.route->resource) return std::nullopt;
  command::Resource resource{*call.route->resource};
  if (!call.parameters.empty()) resource.name = call.parameters.back();
  if (call.route->path.starts_with("/v1/clusters/")) resource.cluster = call.parameters.front();
  return resource;
}

std::string current_etag(const Call& call) {
  if (call.route->verb != http::Verb::kGet) return {};
  const loop::Front& front = call.foundation.front;
  const auto cluster =
      call.route->path.starts_with("/v1/clusters/{cluster}/") ? front.cluster(call.parameters[0]) : nullptr;
  const auto resource = resource_of(call);
  if (!resource && cluster == nullptr) return {};
  return '"' +
         std::to_string(resource ? command::tag_of(*resource, *front.head(), cluster.get()) : cluster->revision()) +
         '"';
}

}  // namespace esaas::api
