// /v1/clusters/{cluster}/endpoints, /connection, /proxies, /kibana.

#include <memory>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/companion_lists.h"
#include "api/routes/clusters/connection.h"
#include "api/routes/clusters/endpoints.h"
#include "api/routes/clusters/proxy_passwords.h"
#include "api/routes/handlers.h"
#include "api/routes/kept_secrets.h"
#include "api/routes/query.h"
#include "api/routes/read_pool.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

}  // namespace

Result<http::Response> list_endpoints(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  return http::json_response(json::object{{"items", endpoints_of(*cluster)}, {"revision", cluster->revision()}});
}

Answer get_connection(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const auto serving = find_cluster(call, cluster->following().source()).value_or(cluster);
  std::function<Result<json::object>()> read = [&foundation = call.foundation, cluster, serving] {
    return connection_of(foundation, *cluster, *serving);
  };
  ESAAS_CO_TRY(const auto connection, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(connection);
}

Result<http::Response> list_companion_kinds(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  return http::json_response(companion_kinds_of(call.foundation, call.caller.tenant));
}

Result<http::Response> list_companions(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  return http::json_response(json::object{{"items", companions_of(*cluster)}, {"revision", cluster->revision()}});
}

/// The body's passwords are in the secret store before anything else happens, and in nothing that follows.
Answer put_proxies(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, object, operation] = asked;
  if (!object.contains("count")) {
    co_return fail(ErrorCode::kInvalidArgument, "count: is required; 0 removes the proxies", "count", "required");
  }
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, operation.cluster));
  // Whoever changes that password in between has made what is kept of it now an old one, which is erased.
  if (keeps_a_password(object) && !options.if_match) options.if_match = cluster->revision();
  const auto kept = std::make_shared<store::SecretReferences>();
  std::function<Result<json::object>()> keep = [body = std::move(object), cluster, secrets = call.foundation.secrets,
                                                only_looks = options.dry_run, kept]() mutable -> Result<json::object> {
    ESAAS_CHECK(keep_passwords(body, cluster->name(), cluster->spec().access(), secrets, only_looks, *kept));
    return std::move(body);
  };
  auto without = co_await call.foundation.reads.run<json::object>(call.exchange, std::move(keep));
  Result<http::Response> answer = http::Response();
  if (without) {
    const auto read = from_json(*without, *operation.request.mutable_proxies());
    if (read) {
      answer = co_await submit_operation(call, std::move(options), std::move(operation));
    } else {
      answer = std::unexpected(read.error());
    }
  } else {
    answer = std::unexpected(without.error());
  }
  // A request that came to nothing leaves nothing behind.
  if (came_to_nothing(answer)) co_await forget(call, kept);
  co_return answer;
}

Answer change_companion(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, object, operation] = asked;
  if (call.parameters.size() > 1) {
    const json::value name = json::string(call.parameters[1]);
    if (object.emplace("name", name).first->value() != name) {
      co_return fail(ErrorCode::kInvalidArgument, "name: differs from the one in the path", "name", "name_in_path");
    }
  }
  ESAAS_CO_CHECK(from_json(object, declared_change(call, operation.request)));
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

}  // namespace esaas::api
