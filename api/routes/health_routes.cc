#include "api/routes/health_routes.h"

#include <boost/json/object.hpp>

#include <array>

#include "api/routes/description.h"
#include "api/routes/peers.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

Result<http::Response> get_healthz(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  if (call.foundation.front.status().is_stuck)
    return fail(ErrorCode::kUnavailable, "the controller's thread is stuck", "", "controller_stuck");
  return http::json_response(json::object{{"status", "ok"}, {"version", call.foundation.version}});
}

/// A standby takes changes by way of the leader, so its parts are the leader's.
void tell_role(const Peers& peers, loop::ControllerStatus& status, json::object& body) {
  const ControllerView self = peers.self();
  const auto leader = peers.leader();
  const bool is_standby = status.mesos_problem == "standby";
  body["role"] = is_standby ? "standby" : "leader";
  if (leader) body["leader"] = leader->name;
  if (self.lag) body["lag_ms"] = self.lag->count() / 1'000;
  if (!is_standby) return;
  status.log_writable = leader && self.reaches_leader && peers.is_current();
  status.mesos_connected = leader && leader->mesos_connected;
  if (status.mesos_connected) status.mesos_problem = "none";
}

/// Ready: changes are taken. Says of each part whether it works, and no more: it needs no token.
Result<http::Response> get_readyz(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  auto status = call.foundation.front.status();
  json::object body;
  if (const Peers* peers = call.foundation.peers) tell_role(*peers, status, body);
  const bool ready = status.log_writable && status.mesos_connected && status.stopped_reason.empty() && !status.is_stuck;
  if (status.is_stuck) body["stuck"] = true;
  body.insert({{"ready", ready},
               {"log_writable", status.log_writable},
               {"mesos_connected", status.mesos_connected},
               {"mesos_problem", status.mesos_problem},
               {"framework_stopped", !status.stopped_reason.empty()},
               {"durable_seq", status.durable_seq},
               {"leader_term", status.leader_term}});
  auto response = http::json_response(body, ready ? 200 : 503);
  if (!ready) response.headers.emplace_back("Retry-After", "1");
  return response;
}

Result<http::Response> get_description(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  http::Response response;
  response.content_type = "text/plain; charset=utf-8";  // a browser shows it
  response.body = kDescription;
  return response;
}

using http::Verb;
constexpr std::array kRoutes{
    Route{Verb::kGet, "/healthz", auth::kOpen, &get_healthz},
    Route{Verb::kGet, "/readyz", auth::kOpen, &get_readyz},
    Route{Verb::kGet, "/v1/openapi.yaml", auth::kOpen, &get_description},
};

}  // namespace

std::span<const Route> health_routes() { return kRoutes; }

}  // namespace esaas::api
