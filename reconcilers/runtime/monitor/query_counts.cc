#include "reconcilers/runtime/monitor/query_counts.h"

#include <fmt/format.h>

#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/base/url.h"

namespace esaas::monitor {

namespace {

constexpr std::size_t kPathsPerQuery = 3;

/// The bodies are those of the count, the validation and the mapping of the time field.
Result<std::int64_t> count_in(const model::SavedQuery& query, std::span<const std::string> bodies) {
  const auto failure = [&](const std::string& why) {
    return fail(ErrorCode::kUnavailable, fmt::format("Query {} cannot be counted. {}", query.name, why));
  };
  const boost::json::value validation = parse_json(bodies[1]).value_or(nullptr);
  if (json_at(validation, {"valid"}) == false) {
    const std::string why = text_at(item_at(json_at(validation, {"explanations"}), 0), {"error"});
    return failure(abridged(why.empty() ? text_at(validation, {"error"}) : why, 300));
  }
  const boost::json::value answer = parse_json(bodies[0]).value_or(nullptr);
  const std::int64_t count = number_at(answer, {"count"}, -1);
  if (count < 0 || number_at(answer, {"_shards", "successful"}) < number_at(answer, {"_shards", "total"}))
    return failure("The engine does not answer it, or only from some shards.");
  if (number_at(answer, {"_shards", "total"}) == 0) return failure("No index matches " + query.indices + ".");
  if (count == 0 && !bodies[2].empty() && !bodies[2].contains(R"("type":"date)"))
    return failure(query.time_field + " is a date in none of its indices.");
  return count;
}

}  // namespace

std::vector<std::string> count_paths(std::span<const model::SavedQuery> queries) {
  std::vector<std::string> paths{"/"};
  for (const model::SavedQuery& one : queries) {
    const std::string indices = percent_encode(one.indices, "*,");
    const std::string query =
        percent_encode(fmt::format("({}) AND {}:[now-{}s TO now]", one.query, one.time_field, one.within_s));
    paths.push_back(fmt::format("/{}/_count?default_operator=AND&q={}", indices, query));
    paths.push_back(fmt::format("/{}/_validate/query?explain=true&filter_path=valid,error,explanations.error&q={}",
                                indices, percent_encode(one.query)));
    paths.push_back(fmt::format("/{}/_mapping/field/{}?filter_path=**.type", indices, percent_encode(one.time_field)));
  }
  return paths;
}

decltype(signals::LogReadings::matches) counts_in(std::span<const model::SavedQuery> queries,
                                                  std::span<const std::string> bodies) {
  decltype(signals::LogReadings::matches) counts;
  for (std::size_t i = 0; i < queries.size() && (i + 1) * kPathsPerQuery < bodies.size(); ++i)
    counts[queries[i].name] = count_in(queries[i], bodies.subspan(1 + i * kPathsPerQuery, kPathsPerQuery));
  return counts;
}

}  // namespace esaas::monitor
