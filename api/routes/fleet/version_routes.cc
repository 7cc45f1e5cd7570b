// Which versions the fleet runs, and which of them their makers no longer fix.

#include <boost/json/array.hpp>

#include <map>
#include <set>

#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/visible.h"
#include "core/model/end_of_life.h"
#include "core/model/engine.h"
#include "core/state/following.h"
#include "core/state/launch_inputs.h"

namespace esaas::api {
namespace {

struct Use {
  std::uint64_t clusters = 0;
  std::uint64_t nodes = 0;
  std::set<std::string_view> tenants;
};

}  // namespace

Result<http::Response> list_versions(Call& call) {
  Query query(call.target);
  std::string tenant = query.text("tenant");
  ESAAS_CHECK(query.done());
  bind_tenant(call, tenant);
  const loop::FleetView fleet = call.foundation.front.fleet_of(tenant);
  const auto is_older = [](std::string_view one, std::string_view other) {
    return std::pair(model::parse_engine(one), one) < std::pair(model::parse_engine(other), other);
  };
  std::map<std::string_view, Use> uses;
  for (const auto& cluster : fleet.clusters) {
    if (cluster->has_deleted() || state::is_released(*cluster)) continue;
    // In an upgrade it counts for both versions.
    std::set<std::string_view> versions{cluster->spec().version()};
    for (const state::Node& node : cluster->nodes()) {
      const model::NodeGroup* group = state::find_group(cluster->spec(), node.group());
      if (group == nullptr || state::is_companion(*group)) continue;
      ++uses[*versions.insert(state::running_version(*cluster, node)).first].nodes;
    }
    for (const std::string_view version : versions) {
      ++uses[version].clusters;
      uses[version].tenants.insert(cluster->tenant());
    }
  }
  boost::json::array items;
  for (const auto& [version, use] : std::map<std::string_view, Use, decltype(is_older)>(uses.begin(), uses.end())) {
    const model::EndOfLife end = model::end_of_life(version, call.foundation.now());
    boost::json::object item{{"version", version},
                             {"engine", model::engine_product(version)},
                             {"clusters", use.clusters},
                             {"nodes", use.nodes},
                             {"tenants", use.tenants.size()},
                             {"is_end_of_life", end.is_reached}};
    if (end.at) item["end_of_life"] = to_rfc3339(*end.at).substr(0, 10);
    items.push_back(std::move(item));
  }
  return http::json_response(boost::json::object{{"items", std::move(items)}});
}

}  // namespace esaas::api
