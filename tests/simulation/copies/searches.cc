#include "tests/simulation/copies/searches.h"

#include <algorithm>
#include <map>
#include <numeric>

#include "core/base/assert.h"

namespace esaas::simulation {
namespace {

using copy::Json;
using copy::Object;

std::int64_t number_of(Hit hit, std::string_view field) {
  return field == "_seq_no" ? hit->second.sequence : number_at(hit->second.source, {field}, -1);
}

bool is_match(Hit hit, const Json& query) {
  if (query.is_null()) return true;
  const auto& clause = *query.as_object().begin();
  const std::string_view kind = clause.key();
  const Json& terms = clause.value();
  const StoredDocument& document = hit->second;
  if (kind == "range") {
    const auto& bounds = *terms.as_object().begin();
    const std::int64_t number = number_of(hit, bounds.key());
    return number > number_at(bounds.value(), {"gt"}, -1) && number <= number_at(bounds.value(), {"lte"}, number);
  }
  if (kind == "ids") return std::ranges::count(array_at(terms, {"values"}), Json(hit->first)) != 0;
  if (kind == "exists") return !json_at(document.source, {text_at(terms, {"field"})}).is_null();
  if (kind == "bool" && terms.as_object().contains("filter")) return is_match(hit, terms.at("filter"));
  if (kind == "bool" && terms.as_object().contains("must_not")) return !is_match(hit, terms.at("must_not"));
  if (kind == "bool" && terms.as_object().contains("must"))
    return std::ranges::all_of(array_at(terms, {"must"}), [&](const Json& one) { return is_match(hit, one); });
  if (kind == "terms") {
    const auto& field = *terms.as_object().begin();
    const std::string words = text_at(document.source, {field.key()});
    return std::ranges::any_of(field.value().as_array(),
                               [&](const Json& term) { return words.contains(text_at(term) + " "); });
  }
  if (kind == "bool")
    return std::ranges::any_of(array_at(terms, {"should"}), [&](const Json& one) { return is_match(hit, one); });
  ESAAS_ASSERT(kind == "term" || kind == "match", "the model knows each kind of query that the copier sends");
  const auto& field = *terms.as_object().begin();
  return json_at(document.source, {field.key()}) == field.value();
}

Object histogram_of(const std::vector<Hit>& hits, const Json& asked) {
  const std::int64_t interval = number_at(asked, {"histogram", "interval"});
  const std::string_view field = string_at(asked, {"histogram", "field"});
  std::map<std::int64_t, std::vector<Hit>> groups;
  for (const Hit hit : hits) groups[number_of(hit, field) / interval * interval].push_back(hit);
  copy::Array buckets;
  for (const auto& [key, group] : groups) {
    Object bucket = aggregate(group, object_at(asked, {"aggs"}));
    bucket["key"] = key;
    bucket["doc_count"] = group.size();
    buckets.push_back(std::move(bucket));
  }
  return Object{{"buckets", buckets}};
}

Object metric_of(const std::vector<Hit>& hits, std::string_view kind, const std::string& field) {
  std::vector<std::int64_t> values;
  for (const Hit hit : hits) values.push_back(number_at(hit->second.source, {field}));
  if (kind == "sum") return Object{{"value", std::accumulate(values.begin(), values.end(), std::int64_t{0})}};
  ESAAS_ASSERT(kind == "min" || kind == "max", "the model knows each kind of aggregation that the copier sends");
  if (values.empty()) return Object{{"value", nullptr}};
  return Object{{"value", kind == "min" ? std::ranges::min(values) : std::ranges::max(values)}};
}

}  // namespace

std::vector<Hit> find_hits(const StoredIndex& index, std::optional<std::uint32_t> shard, const Json& query) {
  std::vector<Hit> hits;
  for (std::uint32_t number = 0; number < index.shards.size(); ++number) {
    if (shard && *shard != number) continue;
    for (const auto& entry : index.shards[number].documents) {
      if (is_match(&entry, query)) hits.push_back(&entry);
    }
  }
  return hits;
}

Object aggregate(const std::vector<Hit>& hits, const Object& aggregations) {
  Object answers;
  for (const auto& entry : aggregations) {
    const auto& asked = *entry.value().as_object().begin();
    Json& answer = answers[entry.key()];
    if (asked.key() == "histogram") {
      answer = histogram_of(hits, entry.value());
    } else if (asked.key() == "filter") {
      answer =
          Object{{"doc_count", std::ranges::count_if(hits, [&](Hit hit) { return is_match(hit, asked.value()); })}};
    } else {
      answer = metric_of(hits, asked.key(), text_at(asked.value(), {"field"}));
    }
  }
  return answers;
}

}  // namespace esaas::simulation
