#include "api/routes/controllers/controller_routes.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "api/routes/handlers.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object controller_json(const ha::ControllerView& view) {
  json::object object{{"name", view.name},
                      {"role", name_of(view.role)},
                      {"url", view.url},
                      {"version", view.version},
                      {"seq", view.seq}};
  if (view.role == ha::ControllerView::Role::kGone) return object;
  if (view.lag) object["lag_ms"] = view.lag->count() / 1'000;
  object["reaches_leader"] = view.reaches_leader;
  object["plan_differences"] = view.plan_differences;
  if (!view.problem.empty()) object["problem"] = view.problem;
  return object;
}

}  // namespace

void add_peer_gauges(Metrics& metrics, const ha::Peers& peers) {
  metrics.add_gauge("esaas_ha_leads", "1 on the leader, 0 on a standby",
                    [&peers] { return peers.self().role == ha::ControllerView::Role::kLeader ? 1.0 : 0.0; });
  metrics.add_gauge("esaas_ha_has_leader", "1 while this controller knows a leader",
                    [&peers] { return peers.leader() ? 1.0 : 0.0; });
  metrics.add_gauge("esaas_ha_halted",
                    "1 while this controller writes nothing because Kafka has lost part of the log, or could",
                    [&peers] { return peers.self().is_halted ? 1.0 : 0.0; });
  metrics.add_gauge("esaas_ha_lag_seconds", "Since this controller last had every acknowledged event; -1: never yet",
                    [&peers] {
                      const auto lag = peers.self().lag;
                      return lag ? std::chrono::duration<double>(*lag).count() : -1.0;
                    });
  metrics.add_gauge("esaas_ha_standbys", "Standbys that could take over", [&peers] {
    return static_cast<double>(std::ranges::count_if(peers.all(), [](const ha::ControllerView& one) {
      return one.role == ha::ControllerView::Role::kStandby && one.problem.empty();
    }));
  });
  metrics.add_gauge("esaas_ha_plan_differences", "Differences from the leader's plans that this process has found",
                    [&peers] { return static_cast<double>(peers.self().plan_differences); });
  metrics.add_gauge("esaas_ha_plans_pending", "Clusters whose plan this standby has yet to compare with the leader's",
                    [&peers] { return static_cast<double>(peers.self().plans_pending); });
}

Result<http::Response> list_controllers(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const ha::Peers* peers = call.foundation.peers;
  json::array items;
  if (peers != nullptr) {
    for (const ha::ControllerView& view : peers->all()) items.push_back(controller_json(view));
  }
  return http::json_response(
      json::object{{"log", peers != nullptr ? "kafka" : "embedded"}, {"items", std::move(items)}});
}

}  // namespace esaas::api
