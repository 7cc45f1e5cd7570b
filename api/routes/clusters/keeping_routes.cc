// What is kept for a second chance (decision 0045), how long a tenant's deleted clusters are, and the way back of a
// cluster that was set aside (decision 0046). The operations among these are in change_routes.cc.

#include <boost/json/array.hpp>

#include <map>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_filter.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/clusters/definition_answer.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "api/routes/visible.h"
#include "core/base/proto_json.h"
#include "core/definition/changes.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object present_kept(const model::Kept& kept) {
  json::object item = esaas::to_json(kept);
  item["kind"] = kept.has_volume() ? "volume" : "index";
  item["status"] = kept.purge_seq() == 0 ? "kept" : "purging";
  return item;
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

std::string keeping_changes(std::uint32_t before_s, std::uint32_t after_s) {
  return definition::changes_between({{"keep_s", before_s}}, {{"keep_s", after_s}});
}

}  // namespace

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

Result<http::Response> list_kept(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  json::array items;
  for (const model::Kept& kept : cluster->kept().items()) items.push_back(present_kept(kept));
  return http::json_response(json::object{{"items", std::move(items)}});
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
  const auto tenant = find_visible_tenant(call, set.tenant).value_or(nullptr);
  const std::string what = keeping_changes(tenant ? tenant->keep_deleted_s() : 0, set.keep_s);
  auto response = co_await answer_change(call, std::move(set), options, std::move(answer));
  co_return with_step(call.request(), std::move(response), what);
}

}  // namespace esaas::api
