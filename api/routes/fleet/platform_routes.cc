// The platforms of the installation, and how many clusters each has.

#include <boost/json/array.hpp>

#include <map>

#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/visible.h"
#include "core/state/platforms.h"

namespace esaas::api {

Result<http::Response> list_platforms(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  std::string tenant;
  bind_tenant(call, tenant);
  const loop::FleetView fleet = call.foundation.front.fleet_of(tenant);
  std::map<std::string_view, std::uint64_t> clusters;
  for (const auto& cluster : fleet.clusters) {
    if (cluster->has_deleted()) continue;
    for (const std::string_view platform : state::platforms_of(*cluster)) ++clusters[platform];
  }
  boost::json::array items;
  for (const loop::PlatformState& platform : call.foundation.front.status().platforms) {
    boost::json::object item{{"name", platform.name},
                             {"kind", model::platform_kind(platform.name).name},
                             {"is_default", platform.is_default},
                             {"connected", platform.connected},
                             {"has_snapshot_folder", platform.has_snapshot_folder},
                             {"reaches", boost::json::array(platform.reaches.begin(), platform.reaches.end())},
                             {"clusters", clusters[platform.name]}};
    if (tenant.empty() && !platform.problem.empty()) item["problem"] = platform.problem;
    items.push_back(std::move(item));
  }
  return http::json_response(boost::json::object{{"items", std::move(items)}});
}

}  // namespace esaas::api
