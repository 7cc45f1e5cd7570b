#include "api/routes/catalogue_routes.h"

#include <boost/json/array.hpp>

#include <array>

#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

Result<http::Response> get_catalogue(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  json::array items;
  for (const Offering& offering : call.foundation.catalogue) {
    items.push_back(json::object{{"product", offering.product},
                                 {"version", offering.version},
                                 {"plugins", json::array(offering.plugins.begin(), offering.plugins.end())},
                                 {"has_repositories", offering.has_repositories},
                                 {"has_security", offering.has_security},
                                 {"default_for", offering.default_for}});
  }
  return http::json_response(json::object{{"items", std::move(items)}});
}

constexpr std::array kRoutes{
    Route{http::Verb::kGet, "/v1/catalogue", auth::kReaders, &get_catalogue},
};

}  // namespace

std::span<const Route> catalogue_routes() { return kRoutes; }

}  // namespace esaas::api
