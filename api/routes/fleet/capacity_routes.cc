// How much room the agents have left, and for how long.

#include "api/routes/handlers.h"
#include "api/routes/operations/fit_preview.h"
#include "api/routes/page.h"
#include "core/base/proto_json.h"
#include "reconcilers/fleet/preview/capacity.h"
#include "store/snapshots/past_states.h"
#include "store/views/moment.h"
#include "store/views/time_search.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

json::object amounts_json(const reconcile::Quantities& of) {
  return {{"cpus_milli", of.cpus_milli}, {"mem_mib", of.mem_mib}, {"disk_mib", of.disk_mib}};
}

void add_shares(const reconcile::Shares& shares, json::object& object) {
  object["total"] = amounts_json(shares.total);
  object["reserved"] = amounts_json(shares.reserved);
  object["free"] = amounts_json(shares.free);
  object["nodes"] = shares.nodes;
  object["more_nodes"] = shares.more_nodes;
}

/// It begins at a midnight, so that the same past state serves all day, and leaves out the installation's first day,
/// on which it was filled. Nothing: that leaves less than a day.
Result<std::optional<json::object>> forecast_json(const store::EventLog& log, store::PastStates& past,
                                                  const reconcile::Shares& sum, Time now) {
  using std::chrono::days;
  if (log.last_seq() == 0) return std::nullopt;
  ESAAS_TRY(const store::Moment first, store::find_moment(log, "1", "from", now));
  const Time since =
      std::max(std::chrono::ceil<days>(first.at + days{1}), std::chrono::floor<days>(now - reconcile::kForecastSpan));
  if (now - since < days{1}) return std::nullopt;
  ESAAS_TRY(const std::uint64_t later, store::first_seq_at(log, since));
  ESAAS_TRY(const auto then, past.at(later - 1));
  const reconcile::Forecast forecast = reconcile::forecast_of(reconcile::reserved_in(*then), now - since, sum);
  json::object object{{"since", to_rfc3339(since)}, {"growth", amounts_json(forecast.growth)}};
  if (!forecast.lasts) return object;
  object["full_at"] = to_rfc3339(std::chrono::floor<std::chrono::seconds>(now + *forecast.lasts));
  object["resource"] = forecast.resource;
  return object;
}

json::object capacity_json(const reconcile::Capacity& capacity, const Page& page) {
  PageBuilder builder(page);
  for (const reconcile::AgentCapacity& agent : capacity.agents) {
    std::string key = agent.hostname + " " + agent.agent_id;
    if (!builder.is_after_cursor(key)) continue;
    json::object item{{"agent_id", agent.agent_id}, {"hostname", agent.hostname}, {"is_evacuated", agent.is_evacuated}};
    if (!agent.zone.empty()) item["zone"] = agent.zone;
    add_shares(agent.shares, item);
    if (!builder.add(std::move(key), std::move(item))) break;
  }
  json::object object = builder.finish();
  object["agents"] = capacity.agents.size();
  add_shares(capacity.sum, object);
  object["node"] = esaas::to_json(capacity.node);
  object["more_in_one_cluster"] = capacity.more_in_one_cluster;
  if (capacity.largest_node) object["largest_node"] = esaas::to_json(*capacity.largest_node);
  return object;
}

}  // namespace

Answer get_capacity(Call& call) {
  Query query(call.target);
  const Page page = read_page(query);
  const auto amount = [&](std::string_view name) {
    return static_cast<std::uint32_t>(query.number(name, 1, UINT32_MAX, 0));
  };
  model::Resources node;
  node.set_cpus_milli(amount("cpus_milli"));
  node.set_mem_mib(amount("mem_mib"));
  node.set_disk_mib(amount("disk_mib"));
  ESAAS_CO_CHECK(query.done());
  ESAAS_CO_TRY(auto stock, co_await current_stock(call));
  const Foundation& foundation = call.foundation;
  std::function<Result<json::object>()> read = [&front = foundation.front, &log = foundation.log,
                                                past = foundation.past_states, now = foundation.now(), page, node,
                                                stock = std::move(stock)]() -> Result<json::object> {
    const loop::Picture fleet = front.picture();
    const reconcile::Capacity capacity = reconcile::capacity_of(*stock, *fleet.head, fleet.clusters, node, now);
    json::object object = capacity_json(capacity, page);
    object["asked_at"] = to_rfc3339(stock->asked_at);
    if (past == nullptr) return object;
    auto forecast = forecast_json(log, *past, capacity.sum, now);
    if (!forecast && forecast.error().code != ErrorCode::kUnavailable) return std::unexpected(forecast.error());
    if (forecast && *forecast) object["forecast"] = std::move(**forecast);
    return object;
  };
  ESAAS_CO_TRY(auto object, co_await foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(object));
}

}  // namespace esaas::api
