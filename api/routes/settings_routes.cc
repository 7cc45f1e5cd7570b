#include "api/routes/settings_routes.h"

#include <boost/json/array.hpp>

#include <array>
#include <optional>
#include <vector>

#include "api/http/co_try.h"
#include "api/routes/cluster_routes.h"
#include "api/routes/look.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// As a change takes them.
json::array list_of(const std::vector<model::Setting>& settings) {
  json::array list;
  for (const model::Setting& setting : settings) {
    list.push_back(json::object{{"key", setting.key()}, {"value", setting.value()}});
  }
  return list;
}

boost::asio::awaitable<Result<http::Response>> get_settings(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(const auto seen, co_await look_at(call, cluster->name(), reconcile::Questions()));
  if (!seen.persistent_settings || !seen.transient_settings) {
    co_return fail(ErrorCode::kUnavailable, "the settings cannot be read from Elasticsearch right now");
  }
  co_return http::json_response(json::object{{"persistent", list_of(*seen.persistent_settings)},
                                             {"transient", list_of(*seen.transient_settings)}});
}

constexpr std::array kRoutes{
    Route{http::Verb::kGet, "/v1/clusters/{cluster}/settings", auth::kReaders, &get_settings},
};

}  // namespace

std::span<const Route> settings_routes() { return kRoutes; }

}  // namespace esaas::api
