// The list of conditions, and the part of it that `esaas doctor` shows.

#include <algorithm>

#include "api/routes/clusters/cluster_routes.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object page_of_conditions(reports::ConditionList list, const Page& page,
                                json::object (*show)(const reports::Condition&)) {
  PageBuilder builder(page);
  if (!page.cursor.empty()) std::erase_if(list, [&](const auto& one) { return !builder.is_after_cursor(one.key()); });
  const auto end = list.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(page.limit + 1, list.size()));
  std::ranges::partial_sort(list, end, reports::is_worse);
  for (const reports::Condition& one : std::span(list.begin(), end)) builder.add(one.key(), show(one));
  return builder.finish();
}

json::object present_finding(const reports::Condition& condition) {
  json::object item = present(condition);
  item["check"] = condition.check.empty() ? reports::traits_of(condition.type).name : condition.check;
  item["problem"] = condition.message();
  return item;
}

}  // namespace

Answer list_conditions(Call& call) {
  using enum reports::Severity;
  std::string types;
  for (const auto& traits : reports::condition_types()) types += (types.empty() ? "" : "|") + std::string(traits.name);
  Query query(call.target);
  const std::string tenant = query.text("tenant");
  const std::string name = query.text("cluster");
  const std::string severity = query.choice("severity", "info|warning|critical");
  const std::string type = query.optional_choice("type", types);
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  std::shared_ptr<const state::Cluster> cluster;
  if (!name.empty()) {
    ESAAS_CO_TRY(cluster, find_cluster(call, name));
    if (!tenant.empty() && tenant != cluster->tenant())
      co_return fail(ErrorCode::kNotFound, "tenant " + tenant + " has no cluster " + name);
  }
  const auto situation = cluster ? situation_of(call, cluster) : situation_of(call, tenant);
  const auto least = severity == "info" ? kInfo : severity == "warning" ? kWarning : kCritical;
  std::function<Result<json::object>()> read = [situation, least, type, page] {
    reports::ConditionList list = reports::conditions_of(*situation, least);
    if (!type.empty()) std::erase_if(list, [&](const auto& one) { return reports::traits_of(one.type).name != type; });
    json::object counts;
    for (const auto one : {kCritical, kWarning, kInfo})
      counts[reports::name_of(one)] = std::ranges::count(list, one, &reports::Condition::severity);
    json::object object = page_of_conditions(std::move(list), page, present);
    object["counts"] = std::move(counts);
    object["seq"] = situation->fleet.seq;
    return object;
  };
  ESAAS_CO_TRY(auto object, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(object));
}

Answer list_findings(Call& call) {
  Query query(call.target);
  const bool all = query.flag("all");  // released clients take any item for a failed check
  const Page page = read_page(query);
  ESAAS_CO_CHECK(query.done());
  if (page.cursor.empty()) {
    // An agent that was just put right is no finding. If the survey takes too long, the last one serves.
    std::function<void(std::function<void(bool)>)> start = [&front =
                                                                call.foundation.front](std::function<void(bool)> done) {
      front.refresh_survey([done = std::move(done)] { done(true); });
    };
    co_await call.exchange->ask<bool>(std::move(start), call.foundation.limits.answer_timeout);
  }
  std::function<Result<json::object>()> read = [situation = situation_of(call), page, all] {
    reports::ConditionList list = reports::conditions_of(*situation);
    std::erase_if(list, [&](const auto& one) { return one.check.empty() && !(all && one.needs_attention()); });
    return page_of_conditions(std::move(list), page, present_finding);
  };
  ESAAS_CO_TRY(auto object, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(object));
}

}  // namespace esaas::api
