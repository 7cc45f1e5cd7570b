// Routes of alerts: Alertmanager's webhook, the list, and silences.

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/alert_text.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/proto_json.h"
#include "core/base/units.h"
#include "core/state/monitoring.h"
#include "reconcilers/fleet/reports/conditions.h"
#include "reconcilers/runtime/monitor/alertmanager.h"
#include "reconcilers/runtime/monitor/monitor.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr std::size_t kNotifiedMax = 2'000;

/// Alertmanager should not need a token that can delete clusters.
Result<void> check_reporter(const Call& call) {
  if (call.caller.role == model::TOKEN_ROLE_OPERATOR || call.caller.role == model::TOKEN_ROLE_ADMIN) return {};
  const auto head = call.foundation.front.head();
  const auto token = std::ranges::find(head->tokens(), call.caller.token_id, &state::Token::token_id);
  if (token != head->tokens().end() && token->service() == "alertmanager" && !token->has_person()) return {};
  return fail(ErrorCode::kPermissionDenied, "a viewer's token can report alerts only if its service is alertmanager",
              "", "reports_alerts");
}

Result<loop::Submission> submission_of_alert(const Call& call, const json::value& alert) {
  ESAAS_TRY(monitor::NotifiedAlert notified, monitor::read_notified_alert(alert));
  std::string& name = notified.report.cluster;
  const auto cluster = call.foundation.front.cluster(name);
  if (cluster == nullptr && notified.tenant.empty()) {
    name.clear();  // many installations of Prometheus put a label `cluster` on everything
  } else if (cluster != nullptr && !notified.tenant.empty() && notified.tenant != cluster->tenant()) {
    return fail(ErrorCode::kNotFound, "tenant " + notified.tenant + " has no cluster " + name);
  }
  if (call.foundation.monitor != nullptr) call.foundation.monitor->heard_of(notified.report.alert.fingerprint());
  return make_submission(call, std::move(notified.report), {});
}

Result<http::Response> alerts_received(const std::vector<Result<loop::Accepted>>& outcomes, json::array skipped) {
  int logged = 0;
  int repeated = 0;
  for (const auto& outcome : outcomes) {
    if (outcome) {
      ++logged;
    } else if (outcome.error().code == ErrorCode::kAlreadyExists) {
      ++repeated;
    } else if (outcome.error().code == ErrorCode::kNotFound || outcome.error().code == ErrorCode::kConflict) {
      skipped.emplace_back(outcome.error().detail);
    } else {  // Alertmanager tries again after a 5xx, but not after a 429
      return fail(ErrorCode::kUnavailable, outcome.error().detail, "", outcome.error().rule);
    }
  }
  return http::json_response(json::object{{"logged", logged}, {"repeated", repeated}, {"skipped", std::move(skipped)}});
}

Result<Duration> take_lasting(json::object& body) {
  const json::value given = body["for_s"];
  body.erase("for_s");
  const auto seconds =
      parse_in(Unit::kSeconds, given.is_string() ? std::string(given.get_string()) : json::serialize(given));
  if (!seconds)
    return fail(ErrorCode::kInvalidArgument, "for_s: must be seconds, or a time such as 2h", "for_s", "required");
  return std::chrono::seconds(std::min<std::uint64_t>(*seconds, UINT32_MAX));
}

}  // namespace

Result<http::Response> list_alerts(Call& call) {
  Query query(call.target);
  const std::string only = query.text("cluster");
  const std::size_t limit = query.number("limit", 1, 1000, 100);
  ESAAS_CHECK(query.done());
  const Time now = call.foundation.now();
  reports::ConditionList firing;
  std::map<std::string_view, const state::Monitoring*> monitorings;
  json::array silences;
  const auto add = [&](const state::Monitoring& monitoring, std::string_view cluster, std::string_view tenant) {
    if (!auth::may_see(call.caller, tenant) || (!only.empty() && only != cluster)) return;
    reports::report_alerts(monitoring, now, {firing, {"cluster", cluster}});
    if (!monitoring.alerts().empty()) monitorings[cluster] = &monitoring;
    for (const model::Silence& silence : monitoring.silences()) {
      if (from_us(silence.expires_at_us()) <= now || silences.size() == limit) continue;
      json::object& item = silences.emplace_back(esaas::to_json(silence)).get_object();
      if (!cluster.empty()) item["cluster"] = cluster;
    }
  };
  const loop::Picture fleet = call.foundation.front.picture();
  add(fleet.head->monitoring(), "", "");
  for (const auto& cluster : fleet.clusters) add(cluster->monitoring(), cluster->name(), cluster->tenant());
  std::ranges::sort(firing, reports::is_worse);
  json::array items;
  for (const reports::Condition& one : std::span(firing).first(std::min(limit, firing.size())))
    items.push_back(
        present_alert(*one.source_as<model::Alert>(), *monitorings.at(one.cluster()), std::string(one.cluster()), now));
  const monitor::Monitor* monitor = call.foundation.monitor;
  const bool is_monitored = monitor != nullptr && !monitor->settings().alertmanager_url.empty();
  return http::json_response(json::object{{"items", std::move(items)},
                                          {"firing", firing.size()},
                                          {"silences", std::move(silences)},
                                          {"is_monitored", is_monitored}});
}

/// Unknown members are allowed, since the format is Alertmanager's. One bad alert does not stop the others.
Answer report_alerts(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_CHECK(check_reporter(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  const json::array* alerts = body["alerts"].if_array();
  if (alerts == nullptr || alerts->size() > kNotifiedMax)
    co_return fail(ErrorCode::kInvalidArgument, "alerts: must be a list of at most 2000 alerts", "alerts", "required");
  std::vector<loop::Submission> submissions;
  json::array skipped;
  for (const json::value& alert : *alerts) {
    auto submission = submission_of_alert(call, alert);
    if (submission) {
      submissions.push_back(std::move(*submission));
    } else {
      call.refused_part = submission.error();
      skipped.emplace_back(submission.error().detail);
    }
  }
  ESAAS_CO_TRY(const auto outcomes, co_await submit_all(call, std::move(submissions)));
  co_return alerts_received(outcomes, std::move(skipped));
}

Result<http::Response> get_silence(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  const auto head = call.foundation.front.head();
  std::shared_ptr<const state::Cluster> cluster;
  if (call.parameters.size() > 1) {
    ESAAS_TRY(cluster, find_cluster(call, call.parameters[0]));
  }
  const std::string& alert = call.parameters.back();
  const auto* silence =
      state::find_silence(cluster ? cluster->monitoring() : head->monitoring(), alert, call.foundation.now());
  if (silence == nullptr) return fail(ErrorCode::kNotFound, "there is no silence of " + alert);
  return http::json_response(esaas::to_json(*silence));
}

Answer change_silence(Call& call) {
  ESAAS_CO_TRY(const auto options, read_change_options(call));
  ESAAS_CO_TRY(auto body, read_object(call.request()));
  command::SilenceAlert command;
  if (call.parameters.size() == 2) command.cluster = call.parameters.front();
  command.alert = call.parameters.back();
  ESAAS_CO_TRY(command.reason, take_reason(call.request(), body));
  if (call.request().verb == http::Verb::kPut) {
    ESAAS_CO_TRY(command.lasting, take_lasting(body));
  }
  ESAAS_CO_CHECK(refuse_rest(body, command.lasting ? "for_s, reason" : "reason"));
  co_return co_await answer_change(call, std::move(command), options, json::object());
}

}  // namespace esaas::api
