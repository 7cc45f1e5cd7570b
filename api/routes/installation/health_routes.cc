// /healthz, /readyz and /metrics: for machines that watch, without /v1.

#include <boost/json/object.hpp>

#include "api/routes/handlers.h"
#include "api/routes/installation/description.h"
#include "api/routes/query.h"
#include "reconcilers/runtime/ha/peers.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

/// A standby takes changes by way of the leader, so its parts are the leader's.
void tell_role(const ha::Peers& peers, loop::ControllerStatus& status, json::object& body) {
  const ha::ControllerView self = peers.self();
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

}  // namespace

Result<http::Response> get_healthz(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  if (call.foundation.front.status().is_stuck)
    return fail(ErrorCode::kUnavailable, "the controller's thread is stuck", "", "controller_stuck");
  return http::json_response(json::object{{"status", "ok"}, {"version", call.foundation.version}});
}

/// Ready: changes are taken. Says of each part whether it works, and no more: it needs no token.
Result<http::Response> get_readyz(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  auto status = call.foundation.front.status();
  json::object body;
  if (const ha::Peers* peers = call.foundation.peers) tell_role(*peers, status, body);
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

}  // namespace esaas::api
