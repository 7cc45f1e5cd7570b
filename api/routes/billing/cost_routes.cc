// What a cluster costs at its size, and what clusters have cost by day.

#include <algorithm>
#include <map>

#include "api/routes/billing/quote_text.h"
#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"
#include "api/routes/visible.h"
#include "core/commands/checks.h"
#include "store/billing/cost_report.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr std::chrono::days kCostRangeMax{366};
constexpr std::size_t kMostExpensiveShown = 100;

enum class CostOrder : std::uint8_t { kByKey, kMostExpensive };

Result<json::array> cost_lines(const store::CostSums& sums, CostOrder order) {
  std::vector<std::pair<std::int64_t, const store::CostSums::value_type*>> amounts;
  for (const auto& entry : sums) {
    ESAAS_TRY(const std::int64_t minor, entry.second.amount_minor());
    amounts.emplace_back(minor, &entry);
  }
  if (order == CostOrder::kMostExpensive)
    std::ranges::stable_sort(amounts, std::greater(), [](const auto& one) { return one.first; });
  json::array lines;
  std::map<std::string_view, std::size_t> shown;
  for (const auto& [minor, entry] : amounts) {
    const auto& [key, sum] = *entry;
    if (order == CostOrder::kMostExpensive && ++shown[key.currency] > kMostExpensiveShown) continue;
    json::object line{{"currency", key.currency}, {"amount", billing::to_decimal(minor, sum.minor_digits())}};
    if (!key.day.empty()) line["day"] = key.day;
    if (!key.tenant.empty()) line["tenant"] = key.tenant;
    if (!key.cluster.empty()) line["cluster"] = key.cluster;
    auto& hours = line["hours"].emplace_object();
    for (const billing::BillKind kind : billing::kBillKinds) hours[billing::name_of(kind)] = sum.hours(kind);
    lines.push_back(std::move(line));
  }
  return lines;
}

Result<json::object> costs_json(const store::CostReport& report, const store::UsageQuery& range) {
  json::object object{{"from", to_rfc3339(range.from)}, {"to", to_rfc3339(range.to)}};
  ESAAS_TRY(object["totals"], cost_lines(report.totals, CostOrder::kByKey));
  ESAAS_TRY(object["days"], cost_lines(report.days, CostOrder::kByKey));
  ESAAS_TRY(object["tenants"], cost_lines(report.tenants, CostOrder::kMostExpensive));
  ESAAS_TRY(object["clusters"], cost_lines(report.clusters, CostOrder::kMostExpensive));
  return object;
}

}  // namespace

Answer get_costs(Call& call) {
  Query query(call.target);
  store::UsageQuery range;
  range.now = call.foundation.now();
  range.to = query.time("to", range.now).value_or(range.now);
  range.from = query.time("from", range.now).value_or(range.to - std::chrono::days{30});
  range.tenant = query.text("tenant");
  range.cluster = query.text("cluster");
  const std::string zone_name = query.text("time_zone");
  ESAAS_CO_CHECK(query.done());
  if (range.from >= range.to) co_return command::refuse("from", "must be before to", "from_before_to");
  if (range.to - range.from > kCostRangeMax)
    co_return command::refuse("from", "must be at most 366 days before to", "range");
  ESAAS_CO_TRY(const TimeZone zone, TimeZone::find(zone_name.empty() ? "UTC" : zone_name));
  bind_tenant(call, range.tenant);
  std::function<Result<json::object>()> read = [&log = call.foundation.log, range, zone]() -> Result<json::object> {
    ESAAS_TRY(const store::CostReport report, store::cost_report(log, range, zone));
    return costs_json(report, range);
  };
  ESAAS_CO_TRY(auto object,
               co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read), ReadKind::kScan));
  co_return http::json_response(std::move(object));
}

Result<http::Response> get_cluster_cost(Call& call) {
  ESAAS_CHECK(Query(call.target).done());
  ESAAS_TRY(const auto cluster, find_cluster(call, call.parameters[0]));
  ESAAS_TRY(auto quote, present_quote(call, *cluster));
  return http::json_response(std::move(quote));
}

}  // namespace esaas::api
