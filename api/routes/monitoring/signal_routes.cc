// Routes for charts: the busiest clusters, and one cluster over time.

#include <algorithm>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/monitored.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "reconcilers/runtime/monitor/chart.h"
#include "reconcilers/runtime/monitor/charted.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

struct TopLine {
  const state::Cluster* cluster;
  signals::Values values;
};

json::object present_line(const TopLine& line) {
  json::object values;
  for (const monitor::Charted& one : monitor::kCharted) {
    if (const auto value = line.values[one.signal]) values[one.name] = *value;
  }
  return {{"cluster", line.cluster->name()},
          {"tenant", line.cluster->tenant()},
          {"health", health_name(*line.cluster)},
          {"alerts", line.cluster->monitoring().alerts_size()},
          {"values", std::move(values)}};
}

signals::Signal read_signal(Query& query) {
  std::string names;
  for (const monitor::Charted& one : monitor::kCharted) names.append(names.empty() ? "" : "|").append(one.name);
  const auto* found = std::ranges::find(monitor::kCharted, query.optional_choice("by", names), &monitor::Charted::name);
  return found == monitor::kCharted.end() ? signals::Signal::kCpuRatio : found->signal;
}

asio::awaitable<Result<void>> ask_prometheus(const Call& call, const state::Cluster& cluster, monitor::Chart& chart) {
  using Body = Result<std::string>;
  monitor::Monitor& monitor = *call.foundation.monitor;
  std::function<void(std::function<void(Body)>)> start = [&](std::function<void(Body)> answer) {
    monitor.query_range(chart.prometheus_form(cluster, monitor.settings().interval), std::move(answer));
  };
  const auto body = co_await call.exchange->ask<Body>(std::move(start), call.foundation.limits.answer_timeout);
  if (body && *body) co_return chart.add_prometheus(**body, cluster);
  // Its address is not a tenant's business.
  const bool tells_why = body && call.caller.tenant.empty();
  co_return fail(ErrorCode::kUnavailable, "Prometheus did not answer" + (tells_why ? ": " + body->error().detail : ""));
}

http::Response chart_response(const monitor::Chart& chart, std::string_view source, const Result<void>& asked) {
  json::object object = chart.to_json();
  object["source"] = source;
  if (!asked) object["note"] = asked.error().detail;
  return http::json_response(object);
}

}  // namespace

Result<http::Response> list_signals(Call& call) {
  Query query(call.target);
  const std::string tenant = query.text("tenant");
  const signals::Signal by = read_signal(query);
  const std::size_t limit = query.number("limit", 1, 500, 100);
  ESAAS_CHECK(query.done());
  const monitor::Monitor* monitor = call.foundation.monitor;
  const loop::FleetView fleet = call.foundation.front.fleet_of(tenant.empty() ? call.caller.tenant : tenant);
  std::vector<TopLine> lines;
  for (const auto& cluster : fleet.clusters) {
    if (!auth::may_see(call.caller, cluster->tenant()) || (!tenant.empty() && cluster->tenant() != tenant)) continue;
    const auto reading = monitor == nullptr ? nullptr : monitor->reading(*cluster);
    lines.push_back({cluster.get(), reading == nullptr ? signals::Values{} : reading->sample.total});
  }
  std::ranges::stable_sort(lines, std::greater{}, [by](const TopLine& line) { return line.values[by]; });
  json::array items;
  for (const TopLine& line : std::span(lines).first(std::min(limit, lines.size()))) items.push_back(present_line(line));
  return http::json_response(json::object{{"items", std::move(items)}, {"clusters", lines.size()}});
}

Answer get_signals(Call& call) {
  ESAAS_CO_TRY(const TimeRange range, read_time_range(call, store::kFineSpan));
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  const monitor::Monitor* monitor = call.foundation.monitor;
  monitor::Chart chart(range.from, range.to, monitor == nullptr ? store::kCoarseStep : monitor->settings().interval);
  Result<void> asked;
  if (monitor != nullptr && !monitor->settings().prometheus_url.empty()) {
    asked = co_await ask_prometheus(call, *cluster, chart);
    if (asked) co_return chart_response(chart, "prometheus", asked);
  }
  std::function<Result<monitor::Chart>()> read = [history = history_of(call), cluster, range,
                                                  chart]() mutable -> Result<monitor::Chart> {
    if (history == nullptr) return chart;
    ESAAS_TRY(const auto samples, history->samples(cluster->created_seq(), range.from, range.to));
    chart.add_samples(samples);
    return chart;
  };
  ESAAS_CO_TRY(chart, co_await call.foundation.reads.run<monitor::Chart>(call.exchange, std::move(read)));
  co_return chart_response(chart, "controller", asked);
}

}  // namespace esaas::api
