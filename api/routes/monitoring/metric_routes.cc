// Routes for Prometheus: the controller's metrics, each cluster's, and service discovery.

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/metrics.h"
#include "api/routes/query.h"
#include "reconcilers/runtime/monitor/exposition.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

std::string metrics_of(std::span<const std::shared_ptr<const state::Cluster>> clusters, const monitor::Monitor* monitor,
                       Time now) {
  monitor::Exposition exposition;
  for (const auto& cluster : clusters)
    exposition.add(*cluster, monitor == nullptr ? nullptr : monitor->reading(*cluster).get(), now);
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
  loop::FleetView fleet = call.foundation.front.fleet();
  const bool is_small = monitor != nullptr && fleet.clusters.size() <= monitor->settings().clusters_in_metrics_max;
  if (wanted == "all" || (wanted == "auto" && is_small)) {
    std::function<Result<std::string>()> render = [fleet = std::move(fleet), monitor, now = call.foundation.now()] {
      return metrics_of(fleet.clusters, monitor, now);
    };
    ESAAS_CO_TRY(const std::string more,
                 co_await call.foundation.reads.run<std::string>(call.exchange, std::move(render)));
    text += more;
  }
  co_return metrics_response(std::move(text));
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
  return metrics_response(metrics_of({&cluster, 1}, call.foundation.monitor, call.foundation.now()));
}

}  // namespace esaas::api
