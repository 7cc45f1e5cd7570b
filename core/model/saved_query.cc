#include "core/model/saved_query.h"

#include "core/base/json_reading.h"

namespace esaas::model {

SavedQuery saved_query_of(const ContentItem& item) {
  constexpr std::int64_t kUsualWithinS = 300;
  const boost::json::value body = body_of(item);
  const auto has = [&](std::string_view member) { return object_at(body).contains(member); };
  return {.name = item.name(),
          .indices = text_at(body, {"indices"}),
          .query = text_at(body, {"query"}),
          .time_field = has("time_field") ? text_at(body, {"time_field"}) : "@timestamp",
          .within_s = has("within_s") ? number_at(body, {"within_s"}, -1) : kUsualWithinS,
          .limit = has("limit") ? std::optional(number_at(body, {"limit"}, -1)) : std::nullopt};
}

std::vector<SavedQuery> saved_queries_in(const ContentItems& items) {
  std::vector<SavedQuery> queries;
  for (const ContentItem& item : items) {
    if (is_query(item)) queries.push_back(saved_query_of(item));
  }
  return queries;
}

}  // namespace esaas::model
