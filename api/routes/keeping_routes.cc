#include "api/routes/keeping_routes.h"

#include <boost/json/array.hpp>

#include <array>
#include <map>

#include "api/http/co_try.h"
#include "api/routes/body.h"
#include "api/routes/cluster_filter.h"
#include "api/routes/cluster_routes.h"
#include "api/routes/page.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;
using Answer = asio::awaitable<Result<http::Response>>;

json::object present_kept(const model::Kept& kept) {
  json::object item = esaas::to_json(kept);
  item["kind"] = kept.has_volume() ? "volume" : "index";
  item["status"] = kept.purge_seq() == 0 ? "kept" : "purging";
  return item;
}

Result<http::Response> list_kept(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array items;
  for (const model::Kept& kept : cluster->kept().items()) items.push_back(present_kept(kept));
  return http::json_response(json::object{{"items", std::move(items)}});
}

/// False when the page is full. The blank in a key sorts before every character of a cluster's name.
bool add_kept_of(const state::Cluster& cluster, PageBuilder& builder) {
  std::map<std::string, const model::Kept*> by_key;
  for (const model::Kept& kept : cluster.kept().items()) by_key.emplace(cluster.name() + " " + kept.name(), &kept);
  for (const auto& [key, kept] : by_key) {
    if (!builder.is_after_cursor(key)) continue;
    json::object item = present_kept(*kept);
    item["cluster"] = cluster.name();
    item["tenant"] = cluster.tenant();
    item["phase"] = phase_name(cluster);
    if (!builder.add(key, std::move(item))) return false;
  }
  return true;
}

Result<http::Response> list_fleet_kept(Call& call) {
  Query query(call.target);
  const ClusterFilter filter(query);
  const auto page = read_page(query);
  ESAAS_CHECK(query.done());
  const std::string_view first = std::string_view(page.cursor).substr(0, page.cursor.find(' '));
  const auto is_wanted = [&](const state::Cluster& cluster) {
    return cluster.has_kept() && cluster.name() >= first && auth::may_see(call.caller, cluster.tenant()) &&
           filter.matches(cluster);
  };
  // The cursor's own cluster may have nothing more.
  const auto view =
      call.foundation.front.clusters_in({filter.tenant_or(call.caller.tenant), {}, page.limit + 2, is_wanted});
  PageBuilder builder(page);
  for (const auto& cluster : view.clusters) {
    if (!add_kept_of(*cluster, builder)) break;
  }
  return http::json_response(builder.finish());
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
    Route{http::Verb::kGet, "/v1/kept", auth::kReaders, &list_fleet_kept, kTakesAt},
    Route{http::Verb::kGet, "/v1/clusters/{cluster}/kept", auth::kReaders, &list_kept, kTakesAt},
    Route{http::Verb::kPost, "/v1/clusters/{cluster}/reinstate", auth::kFleetAdmins, &reinstate_cluster},
    Route{http::Verb::kGet, "/v1/tenants/{tenant}/retention", auth::kReaders, &get_retention, kTakesAt},
    Route{http::Verb::kPut, "/v1/tenants/{tenant}/retention", auth::kAdmins, &set_retention},
};

}  // namespace

std::span<const Route> keeping_routes() { return kRoutes; }

}  // namespace esaas::api
