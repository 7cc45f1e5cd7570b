// The fleet at a glance: one page of clusters, sums over all that match, and those that need a person.

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "api/routes/billing/quote_text.h"
#include "api/routes/clusters/cluster_filter.h"
#include "api/routes/fleet/data_sizes.h"
#include "api/routes/fleet/situation.h"
#include "api/routes/handlers.h"
#include "api/routes/page.h"
#include "api/routes/present.h"
#include "api/routes/query.h"
#include "core/base/proto_json.h"
#include "store/billing/quote.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr std::size_t kUrgentShown = 5;

struct FleetQuery {
  ClusterFilter filter;
  std::string version;
  bool needs_attention = false;
  Page page;
  command::Caller caller;
  std::shared_ptr<const reports::Situation> situation;
};

struct FleetRow {
  const state::Cluster* cluster = nullptr;
  std::unique_ptr<reports::Condition> attention;
  const model::PriceList* prices = nullptr;  ///< null: it has no price
  std::int64_t monthly_minor = 0;
};

json::object money_json(std::int64_t minor, const model::PriceList& prices) {
  return {{"currency", prices.currency()}, {"amount", billing::to_decimal(minor, prices.minor_digits())}};
}

/// Its `kind` is older than the types, and clients know no other values.
json::object attention_json(const reports::Condition& condition) {
  using enum reports::ConditionType;
  static const std::map<reports::ConditionType, const char*> kinds{
      {kRed, "red"},     {kNodeFails, "node_fails"}, {kSilent, "unreachable"},    {kNodeDown, "node_down"},
      {kAlert, "alert"}, {kYellow, "yellow"},        {kScalingAdvised, "scaling"}};
  json::object object{{"kind", kinds.contains(condition.type) ? kinds.at(condition.type) : "blocked"},
                      {"text", condition.message()},
                      {"type", reports::traits_of(condition.type).name},
                      {"severity", reports::name_of(condition.severity)}};
  if (condition.source_as<state::Hold>() != nullptr) object["blocked_by"] = condition.rule;
  return object;
}

json::object line_of(const FleetRow& row, DataSizes* sizes, const reports::Situation& situation) {
  const state::Cluster& cluster = *row.cluster;
  json::object line = present_briefly(cluster);
  line["shards"] = cluster.health().active_shards();
  line["unassigned_shards"] = cluster.health().unassigned_shards();
  if (const auto size = sizes == nullptr ? std::nullopt : sizes->of(cluster, situation.now)) {
    line["data_bytes"] = size->bytes;
    if (cluster.health().nodes() > 0) line["shards"] = size->active_shards;
  }
  if (row.prices != nullptr) line["monthly"] = money_json(row.monthly_minor, *row.prices);
  if (!cluster.active_operation().empty()) line["active_operation"] = cluster.active_operation();
  if (row.attention) line["attention"] = attention_json(*row.attention);
  add_marks(*situation.planned, cluster, situation.now, line);
  json::array labels;
  for (const model::Label& label : cluster.labels()) labels.push_back(esaas::to_json(label));
  if (!labels.empty()) line["labels"] = std::move(labels);
  return line;
}

void add_sums(const std::vector<FleetRow>& rows, json::object& object) {
  std::map<std::string_view, std::size_t> healths;
  std::map<std::pair<std::string_view, std::uint32_t>, FleetRow> sums;
  for (const FleetRow& row : rows) {
    if (row.cluster->phase() == state::CLUSTER_PHASE_RUNNING) ++healths[health_name(*row.cluster)];
    if (row.prices == nullptr) continue;
    FleetRow& sum = sums[{row.prices->currency(), row.prices->minor_digits()}];
    sum.prices = row.prices;
    sum.monthly_minor += std::min(row.monthly_minor, INT64_MAX - sum.monthly_minor);
  }
  object["count"] = rows.size();
  object["health"] = json::object(healths.begin(), healths.end());
  auto& monthly = object["monthly"].emplace_array();
  for (const auto& [currency, sum] : sums) monthly.push_back(money_json(sum.monthly_minor, *sum.prices));
}

/// The first `count` rows that are wanted, in the order of `key_of`, without sorting the rest.
template <typename IsWanted, typename KeyOf>
std::vector<const FleetRow*> first_rows(const std::vector<FleetRow>& rows, std::size_t count, IsWanted is_wanted,
                                        KeyOf key_of) {
  std::vector<const FleetRow*> found;
  for (const FleetRow& row : rows) {
    if (is_wanted(row)) found.push_back(&row);
  }
  const auto end = found.begin() + static_cast<std::ptrdiff_t>(std::min(count, found.size()));
  std::ranges::partial_sort(found, end, {}, [&](const FleetRow* row) { return key_of(*row); });
  found.erase(end, found.end());
  return found;
}

json::object page_of_rows(const std::vector<FleetRow>& rows, const FleetQuery& query, DataSizes* sizes) {
  using Position = std::pair<std::string_view, std::string_view>;
  const auto position_of = [](const FleetRow& row) { return Position(row.cluster->tenant(), row.cluster->name()); };
  const std::string_view cursor = query.page.cursor;
  const Position last(cursor.substr(0, cursor.find('/')), cursor.substr(cursor.find('/') + 1));
  PageBuilder builder(query.page);
  for (const FleetRow* row : first_rows(
           rows, query.page.limit + 1, [&](const FleetRow& one) { return position_of(one) > last; }, position_of)) {
    builder.add(row->cluster->tenant() + "/" + row->cluster->name(), line_of(*row, sizes, *query.situation));
  }
  json::object object = builder.finish();
  const auto needs_attention = [](const FleetRow& row) { return row.attention != nullptr; };
  const auto urgency_of = [](const FleetRow& row) {
    return std::tuple(row.attention->severity, row.attention->type, &row);
  };
  object["attention_count"] = std::ranges::count_if(rows, needs_attention);
  auto& urgent = object["attention"].emplace_array();
  for (const FleetRow* row : first_rows(rows, kUrgentShown, needs_attention, urgency_of))
    urgent.push_back(line_of(*row, nullptr, *query.situation));
  return object;
}

json::object overview_of(const FleetQuery& query, DataSizes* sizes) {
  const loop::Picture& fleet = query.situation->fleet;
  const billing::PriceBook book = price_book_of(*fleet.head);
  std::vector<FleetRow> rows;
  reports::ConditionList conditions;
  std::set<std::string_view> versions;
  for (const auto& cluster : fleet.clusters) {
    versions.insert(cluster->spec().version());
    if (!query.filter.matches(*cluster) || (!query.version.empty() && cluster->spec().version() != query.version))
      continue;
    FleetRow row{.cluster = cluster.get(), .attention = {}};
    conditions.clear();
    // They quote holds and the logs of nodes, which the role billing may not read.
    if (auth::allows(auth::kReaders, query.caller))
      reports::add_cluster_conditions(*query.situation, *cluster, conditions);
    const auto worst = std::ranges::min_element(conditions, reports::is_worse);
    if (worst != conditions.end() && worst->needs_attention())
      row.attention = std::make_unique<reports::Condition>(*worst);
    if (query.needs_attention && !row.attention) continue;
    if (const model::PriceList* prices = book.in_force(cluster->tenant(), to_us(query.situation->now))) {
      const auto monthly = store::Quote(*cluster, prices).cost(store::kHoursPerMonth, prices->minor_digits());
      if (monthly) std::tie(row.prices, row.monthly_minor) = std::pair(prices, *monthly);
    }
    rows.push_back(std::move(row));
  }
  json::object object = page_of_rows(rows, query, sizes);
  add_sums(rows, object);
  object["versions"] = json::array(versions.begin(), versions.end());
  object["seq"] = fleet.seq;
  return object;
}

}  // namespace

/// It looks at every cluster, so it leaves the HTTP thread.
Answer get_fleet(Call& call) {
  Query query(call.target);
  const FleetQuery asked{ClusterFilter(query), query.text("version"), query.flag("attention"),
                         read_page(query),     call.caller,           situation_of(call)};
  ESAAS_CO_CHECK(query.done());
  std::function<Result<json::object>()> read = [asked, sizes = call.foundation.data_sizes] {
    return overview_of(asked, sizes);
  };
  ESAAS_CO_TRY(auto object, co_await call.foundation.reads.run<json::object>(call.exchange, std::move(read)));
  co_return http::json_response(std::move(object));
}

}  // namespace esaas::api
