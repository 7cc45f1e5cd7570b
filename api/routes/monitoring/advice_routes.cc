// Routes of advice: findings, their history and their repairs.

#include <algorithm>

#include "api/routes/body.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/monitoring/monitored.h"
#include "api/routes/query.h"
#include "api/routes/submit.h"
#include "core/base/hash.h"
#include "reconcilers/runtime/monitor/advice_history.h"

namespace esaas::api {
namespace {

namespace asio = boost::asio;
namespace json = boost::json;

using Inspected = Result<std::vector<std::string>>;

struct Examined {
  advice::Report report;
  std::optional<Time> inspected_at;
};

/// It covers the repair, so that what is applied is what was shown.
std::string id_of(const advice::Finding& finding) {
  const std::string repair = finding.repair ? finding.repair->SerializeAsString() : "";
  return finding.check + "-" + to_hex(to_bytes(blake2b_256(finding.subject + "\n" + repair)).substr(0, 4));
}

Result<advice::Inspection> earlier_inspection(const store::History& history, const state::Cluster& cluster, Time now) {
  std::optional<std::pair<Time, std::string>> newest;
  ESAAS_CHECK(history.inspections(cluster.created_seq(), now - std::chrono::days{1}, now - advice::kRateSpanMin,
                                  [&](Time at, std::string_view bytes) {
                                    newest.emplace(at, bytes);
                                    return Result<void>{};
                                  }));
  if (!newest) return fail(ErrorCode::kNotFound, "there is no earlier inspection");
  return advice::decode_inspection(newest->first, newest->second);
}

/// Checks whose data is missing are reported as not judged.
Result<Examined> run_checks(const Foundation& foundation, const store::History* history, const state::Cluster& cluster,
                            const Inspected& bodies) {
  const Time now = foundation.now();
  const auto inspection = bodies ? advice::read_inspection(now, *bodies) : std::unexpected(bodies.error());
  std::vector<signals::Sample> samples;
  std::optional<advice::Inspection> previous;
  if (history != nullptr) {
    ESAAS_TRY(samples, history->samples(cluster.created_seq(), now - advice::kSampleSpan, now));
    if (auto earlier = earlier_inspection(*history, cluster, now)) previous = std::move(*earlier);
  }
  const auto tenant = foundation.front.tenant(cluster.tenant());
  const monitor::AdvicePrices prices = monitor::advice_prices(*foundation.front.head(), cluster.tenant(), now);
  return Examined{advice::examine({.cluster = cluster,
                                   .tenant = tenant.get(),
                                   .inspection = inspection ? &*inspection : nullptr,
                                   .previous = previous ? &*previous : nullptr,
                                   .samples = samples,
                                   .now = now,
                                   .monthly_cost = prices.monthly_cost,
                                   .currency = prices.currency}),
                  inspection ? std::optional(now) : std::nullopt};
}

asio::awaitable<Result<Examined>> examine_now(const Call& call, std::shared_ptr<const state::Cluster> cluster) {
  Inspected bodies = fail(ErrorCode::kUnavailable, "the cluster was not inspected");
  loop::ClusterShares::Share share;
  if (monitor::Monitor* monitor = call.foundation.monitor) {
    ESAAS_CO_TRY(share, monitor->take_share(cluster->name()));
    std::function<void(monitor::Monitor::Inspected)> start = [&](monitor::Monitor::Inspected answer) {
      monitor->inspect(cluster, [share, answer = std::move(answer)](Inspected&& read) { answer(std::move(read)); });
    };
    bodies = co_await ask_in_share(call.exchange, call.foundation.shares->inspections, std::move(start),
                                   "the cluster was not inspected", engine_timeout(call.exchange->limits));
  }
  if (!bodies && bodies.error().code == ErrorCode::kResourceExhausted) co_return std::unexpected(bodies.error());
  std::function<Result<Examined>()> run = [&foundation = call.foundation, history = history_of(call), cluster, share,
                                           bodies = std::move(bodies)] {
    return run_checks(foundation, history, *cluster, bodies);
  };
  co_return co_await call.foundation.reads.run<Examined>(call.exchange, std::move(run));
}

json::object present_examined(const Examined& examined) {
  json::array items;
  for (const advice::Finding& finding : examined.report.findings)
    items.emplace_back(advice::to_json(finding)).get_object()["id"] = id_of(finding);
  const auto& not_judged = examined.report.not_judged;
  json::object object{{"items", std::move(items)}, {"not_judged", json::array(not_judged.begin(), not_judged.end())}};
  if (examined.inspected_at) object["inspected_at"] = to_rfc3339(*examined.inspected_at);
  return object;
}

}  // namespace

Result<http::Response> list_checks(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  return http::json_response(json::object{{"items", advice::checks_json()}});
}

Answer get_advice(Call& call) {
  ESAAS_CO_CHECK(Query(call.target).done());
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_CO_TRY(const Examined examined, co_await examine_now(call, cluster));
  co_return http::json_response(present_examined(examined));
}

Answer get_advice_history(Call& call) {
  ESAAS_CO_TRY(const TimeRange range, read_time_range(call, std::chrono::days{30}));
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  std::function<Result<monitor::AdviceHistory>()> replay = [&log = call.foundation.log, history = history_of(call),
                                                            head = call.foundation.front.head(), cluster, range] {
    return monitor::replay_advice(log, history, *head, {cluster->name(), cluster->created_seq(), range.from, range.to});
  };
  ESAAS_CO_TRY(const auto replayed, co_await call.foundation.reads.run<monitor::AdviceHistory>(
                                        call.exchange, std::move(replay), ReadKind::kScan));
  json::array items;
  for (const advice::Episode& episode : replayed.episodes) items.push_back(advice::to_json(episode));
  co_return http::json_response(json::object{{"items", std::move(items)}});
}

Answer repair_finding(Call& call) {
  ESAAS_CO_TRY(auto asked, read_cluster_change(call));
  auto& [options, body, operation] = asked;
  ESAAS_CO_CHECK(refuse_rest(body, "reason"));
  ESAAS_CO_TRY(const auto cluster, find_cluster(call, operation.cluster));
  ESAAS_CO_TRY(const Examined examined, co_await examine_now(call, cluster));
  const auto finding = std::ranges::find(examined.report.findings, call.parameters[1], id_of);
  if (finding == examined.report.findings.end()) {
    Error refusal{
        ErrorCode::kConflict,
        call.parameters[1] + " is not the id of a present finding; its repair may have changed: read the advice again",
        "", "finding_applies"};
    co_return co_await refuse_unless_repeated(call, std::move(options), std::move(refusal));
  }
  const std::optional<model::Request>& repair = finding->repair;
  if (!repair)
    co_return fail(ErrorCode::kConflict, "no operation repairs this. " + finding->remedy, "", "has_a_repair");
  operation.request = *repair;
  if (operation.reason.empty()) operation.reason = "Advice " + finding->check + ": " + finding->title;
  if (!options.if_match) options.if_match = cluster->revision();
  co_return co_await submit_operation(call, std::move(options), std::move(operation));
}

}  // namespace esaas::api
