#include "api/routes/keeping_routes.h"

#include <boost/json/array.hpp>

#include <array>

#include "api/http/co_try.h"
#include "api/routes/body.h"
#include "api/routes/cluster_routes.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using Answer = asio::awaitable<Result<http::Response>>;

Result<http::Response> list_kept(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array items;
  for (const model::Kept& kept : cluster->kept().items()) {
    json::object& item = items.emplace_back(esaas::to_json(kept)).as_object();
    item["kind"] = kept.has_volume() ? "volume" : "index";
    item["status"] = kept.purge_seq() == 0 ? "kept" : "purging";
  }
  return http::json_response(json::object{{"items", std::move(items)}});
}

Result<http::Response> get_retention(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto tenant, find_visible_tenant(call, call.parameters[0]));
  return http::json_response(json::object{{"tenant", tenant->name()}, {"keep_s", tenant->keep_deleted_s()}});
}

Answer set_retention(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto object, read_object(call.request()));
  command::SetTenantRetention set;
  set.tenant = call.parameters[0];
  ESAAS_CO_TRY(set.reason, take_reason(call.request(), object));
  // The member is read as that of a delete, with its units.
  model::DeleteCluster asked;
  ESAAS_CO_CHECK(from_json(object, asked));
  if (object.contains("confirm"))
    co_return fail(ErrorCode::kInvalidArgument, "confirm: unknown field", "confirm", "unknown_field");
  if (!asked.has_keep_s()) co_return fail(ErrorCode::kInvalidArgument, "keep_s: is required", "keep_s", "required");
  set.keep_s = asked.keep_s();
  json::object answer{{"tenant", set.tenant}, {"keep_s", set.keep_s}};
  co_return co_await answer_change(call, std::move(set), options, std::move(answer));
}

Answer reinstate_cluster(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(const auto object, read_object(call.request()));
  if (!object.empty()) {
    const std::string field(object.begin()->key());
    co_return fail(ErrorCode::kInvalidArgument, field + ": unknown field", field, "unknown_field");
  }
  command::ReinstateCluster reinstate{.cluster = call.parameters[0]};
  json::object answer{{"cluster", reinstate.cluster}};
  co_return co_await answer_change(call, std::move(reinstate), options, std::move(answer));
}

constexpr std::array kRoutes{
    Route{http::Verb::kGet, "/v1/clusters/{cluster}/kept", auth::kReaders, &list_kept, kTakesAt},
    Route{http::Verb::kPost, "/v1/clusters/{cluster}/reinstate", auth::kFleetAdmins, &reinstate_cluster},
    Route{http::Verb::kGet, "/v1/tenants/{tenant}/retention", auth::kReaders, &get_retention, kTakesAt},
    Route{http::Verb::kPut, "/v1/tenants/{tenant}/retention", auth::kAdmins, &set_retention},
};

}  // namespace

std::span<const Route> keeping_routes() { return kRoutes; }

}  // namespace esaas::api
