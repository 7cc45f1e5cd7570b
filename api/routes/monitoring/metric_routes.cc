// Routes for Prometheus: the controller's metrics, each cluster's, and service discovery.

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/metrics.h"
#include "api/routes/query.h"
#include "reconcilers/runtime/monitor/exposition.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

std::string metrics_of(const reports::Situation& situation, const monitor::Monitor* monitor, bool has_clusters) {
  monitor::Exposition exposition;
  if (!situation.is_of_one_cluster && !situation.is_of_a_standby()) exposition.add_fleet(situation);
  for (const auto& cluster : situation.fleet.clusters) {
    if (has_clusters)
      exposition.add(*cluster, monitor == nullptr ? nullptr : monitor->reading(*cluster).get(), situation);
  }
  return std::move(exposition).text();
}

http::Response metrics_response(std::string text) {
  http::Response response;
  response.content_type = "text/plain; version=0.0.4; charset=utf-8";
  response.body = std::move(text);
  return response;
}

}  // namespace

Answer get_metrics(Call& call) {
  Query query(call.target);
  const std::string wanted = query.choice("clusters", "auto|all|none");
  ESAAS_CO_CHECK(query.done());
  std::string text = call.foundation.metrics.text();
  const monitor::Monitor* monitor = call.foundation.monitor;
  const auto situation = situation_of(call);
  const bool is_small =
      monitor != nullptr && situation->fleet.clusters.size() <= monitor->settings().clusters_in_metrics_max;
  // The controller's own metrics matter most while its readers hang, so they do not wait for one.
  if (wanted == "none" || (wanted == "auto" && !is_small))
    co_return metrics_response(text + metrics_of(*situation, monitor, false));
  std::function<Result<std::string>()> render = [=] { return metrics_of(*situation, monitor, true); };
  ESAAS_CO_TRY(const auto more, co_await call.foundation.reads.run<std::string>(call.exchange, std::move(render)));
  co_return metrics_response(text + more);
}

/// Prometheus reaches the targets where it has reached this list.
Result<http::Response> list_metric_targets(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const std::string& host = call.request().host;
  if (host.empty() || host.size() > 261)
    return fail(ErrorCode::kInvalidArgument, "the header Host must name this server", "Host", "required");
  const loop::FleetView fleet = call.foundation.front.fleet();
  json::array targets;
  for (const auto& cluster : fleet.clusters) {
    if (!auth::may_see(call.caller, cluster->tenant())) continue;
    json::object labels{{"__metrics_path__", "/v1/clusters/" + cluster->name() + "/metrics"},
                        {"__meta_esaas_tenant", cluster->tenant()},
                        {"instance", cluster->name()}};
    targets.push_back(json::object{{"targets", json::array{host}}, {"labels", std::move(labels)}});
  }
  return http::json_response(targets);
}

Result<http::Response> get_cluster_metrics(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  return metrics_response(metrics_of(*situation_of(call, cluster), call.foundation.monitor, true));
}

}  // namespace esaas::api
