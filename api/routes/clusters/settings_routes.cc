// Elasticsearch's cluster settings as they are now. Changing them is an operation: change_routes.cc.

#include <boost/json/array.hpp>

#include <optional>
#include <vector>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/look.h"
#include "api/routes/handlers.h"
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

}  // namespace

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

}  // namespace esaas::api
