// What a cluster can be made of here: the versions, and their plugins, that the configuration names.

#include <boost/json/array.hpp>

#include "api/routes/handlers.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

}  // namespace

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

}  // namespace esaas::api
