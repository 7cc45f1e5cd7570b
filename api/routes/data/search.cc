#include "api/routes/data/search.h"

#include <fmt/format.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <fmt/ranges.h>
#include <algorithm>
#include <array>
#include <map>

#include "api/routes/body.h"
#include "core/base/json_reading.h"
#include "core/base/text.h"
#include "core/base/units.h"
#include "core/base/url.h"
#include "core/commands/checks.h"
#include "core/commands/validate.h"
#include "core/model/capabilities.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using std::chrono::milliseconds;

constexpr std::uint64_t kSizeMax = 500;
/// The engines' own limit.
constexpr std::uint64_t kWindowMax = 10'000;
constexpr std::int64_t kBucketsMax = 100;
constexpr std::size_t kFieldsMax = 500;
constexpr std::size_t kTopValues = 5;
constexpr std::size_t kTopValueBytesMax = 200;

std::int64_t to_ms(Time time) { return std::chrono::floor<milliseconds>(time.time_since_epoch()).count(); }

/// No other cluster, which a colon would name, and no endpoint.
Result<void> check_indices(const std::string& indices, const std::string& field) {
  for (std::string_view name : split(indices, ',')) {
    if (name.starts_with('-')) name.remove_prefix(1);
    ESAAS_CHECK(command::validate_index(std::string(name), field));
    if (name.starts_with('_') && name != "_all")
      return command::refuse(field, "\"" + std::string(name) + "\" is not a valid index name", "index_name");
  }
  return {};
}

Result<std::optional<Time>> take_moment(json::object& body, std::string_view name, Time now) {
  ESAAS_TRY(const std::string text, take_text(body, name));
  if (text.empty()) return std::nullopt;
  const auto moment = parse_moment(text, now);
  if (!moment) return command::refuse(name, moment.error().detail, "time");
  return *moment;
}

std::int64_t interval_s_of(const Search& search) {
  constexpr auto kRound =
      std::to_array<std::int64_t>({1, 5, 10, 30, 60, 300, 600, 1800, 3600, 3 * 3600, 12 * 3600, 86400, 7 * 86400});
  const std::int64_t least = (to_ms(search.to) - to_ms(*search.from)) / 1000 / kBucketsMax + 1;
  const auto* found = std::ranges::lower_bound(kRound, least);
  return found != kRound.end() ? *found : (least / kRound.back() + 1) * kRound.back();
}

// ---- The answer ----

void add_fields(const json::value& value, const std::string& path, json::object& fields) {
  if (const json::object* members = value.if_object()) {
    for (const auto& [key, member] : *members)
      add_fields(member, path + (path.empty() ? "" : ".") + std::string(key), fields);
  } else if (!value.is_null() && !path.empty()) {
    fields[path] = value.is_double() ? fmt::format("{}", value.get_double()) : text_at(value);
  }
}

/// Of the documents that are shown. An aggregation would load each field of old engines into their heap.
json::array top_values_of(const json::array& hits) {
  std::map<std::string_view, std::map<std::string_view, std::size_t>> counts;
  for (const json::value& hit : hits) {
    for (const auto& [name, value] : object_at(hit, {"fields"})) {
      if (counts.size() < kFieldsMax || counts.contains(name)) ++counts[name][string_at(value)];
    }
  }
  json::array fields;
  for (const auto& [name, values] : counts) {
    std::vector<std::pair<std::string_view, std::size_t>> ranked(values.begin(), values.end());
    std::size_t documents = 0;
    for (const auto& [value, count] : ranked) documents += count;
    std::erase_if(ranked, [](const auto& one) { return one.first.size() > kTopValueBytesMax; });
    std::ranges::stable_sort(ranked, std::greater{}, [](const auto& one) { return one.second; });
    json::array top;
    for (const auto& [value, count] : std::span(ranked).first(std::min(ranked.size(), kTopValues)))
      top.push_back(json::object{{"value", value}, {"count", count}});
    fields.push_back(json::object{{"name", name}, {"documents", documents}, {"top", std::move(top)}});
  }
  return fields;
}

json::object histogram_of(const Search& search, const json::array& buckets) {
  const std::int64_t step = interval_s_of(search) * 1000;
  std::map<std::int64_t, std::int64_t> counts;
  for (const json::value& bucket : buckets) counts[number_at(bucket, {"key"})] = number_at(bucket, {"doc_count"});
  json::array all;
  for (std::int64_t at = to_ms(*search.from) / step * step; at <= to_ms(search.to); at += step)
    all.push_back(json::object{{"at", to_rfc3339(Time(milliseconds{at}))}, {"count", counts[at]}});
  return {{"interval_s", step / 1000}, {"buckets", std::move(all)}};
}

std::unexpected<Error> refusal_of(unsigned status, const json::value& answer) {
  const json::value& first = item_at(json_at(answer, {"error", "root_cause"}), 0);
  const std::string why = abridged(text_at(first.is_null() ? json_at(answer, {"error"}) : first, {"reason"}), 500);
  if (status == 404) return fail(ErrorCode::kNotFound, "indices: " + why, "indices", "known_index");
  if (status == 400 && lower_case(why).contains("fielddata"))
    return command::refuse("time_field", "is text in some index: name a field that is a date, or none",
                           "time_field_is_date");
  if (status == 400) return fail(ErrorCode::kInvalidArgument, "query: " + why, "query", "engine_takes_query");
  return fail(ErrorCode::kUnavailable, fmt::format("the engine answered {}: {}", status, why));
}

// ---- Typed requests ----

/// "/INDICES/ENDPOINT/MORE": whether it reads, whatever its body and parameters say.
bool only_reads(std::string_view method, std::string_view endpoint, std::span<const std::string_view> more) {
  const auto is_one_of = [&](std::initializer_list<std::string_view> all) {
    return std::ranges::count(all, endpoint) != 0;
  };
  const std::string_view next = more.empty() ? "" : more.front();
  if (is_one_of({"_search", "_count", "_field_caps", "_analyze", "_mget"})) return more.empty();
  if (endpoint == "_validate") return more.size() == 1 && next == "query";
  if (endpoint == "_explain") return more.size() == 1 && !next.starts_with('_');
  if (method != "GET") return false;
  // Old engines also write for a GET of /_flush, and route /INDEX/_doc/ENDPOINT to that endpoint.
  if (is_one_of({"_doc", "_source"})) return more.size() == 1 && !next.starts_with('_');
  if (endpoint == "_cluster") return more.size() == 1 && next == "health";
  if (endpoint == "_cat")
    return more.size() <= 2 && !next.starts_with('_') && (more.size() < 2 || !more[1].starts_with('_'));
  return is_one_of({"_mapping", "_settings", "_alias", "_stats"}) && more.empty();
}

}  // namespace

Result<Search> read_search(json::object body, Time now) {
  Search search;
  ESAAS_TRY(search.indices, take_text(body, "indices", 1000));
  if (search.indices.empty()) search.indices = "*";
  ESAAS_CHECK(check_indices(search.indices, "indices"));
  ESAAS_TRY(search.query, take_text(body, "query", 4096));
  const bool names_field = body.contains("time_field");
  ESAAS_TRY(search.time_field, take_text(body, "time_field"));
  if (!names_field) search.time_field = "@timestamp";
  ESAAS_TRY(search.from, take_moment(body, "from", now));
  ESAAS_TRY(const auto to, take_moment(body, "to", now));
  search.to = to.value_or(now);
  if (to && !search.from) return command::refuse("from", "is missing", "required");
  if (search.from && (*search.from >= search.to || *search.from < Time{}))
    return command::refuse("from", "must be before to, and after 1970", "range");
  if (search.from && search.time_field.empty()) return command::refuse("time_field", "is missing", "required");
  ESAAS_TRY(const auto size, take_number(body, "size"));
  ESAAS_TRY(const auto offset, take_number(body, "offset"));
  search.size = size.value_or(100);
  search.offset = offset.value_or(0);
  ESAAS_CHECK(command::in_range(search.size, 0, kSizeMax, "size"));
  ESAAS_CHECK(command::in_range(search.offset, 0, kWindowMax - search.size, "offset"));
  ESAAS_CHECK(refuse_rest(body, "indices, query, time_field, from, to, size, offset"));
  return search;
}

std::string query_failure(const es::RequestAnswer& answer) {
  if (answer.status != 400) return {};
  json::error_code ignored;
  return refusal_of(answer.status, json::parse(to_valid_utf8(answer.body), ignored)).error().detail;
}

loop::EngineRead request_for(const Search& search, std::string_view version, Asked asked) {
  const std::string path = "/" + percent_encode(search.indices, "*,") + "/_search";
  if (asked == Asked::kQueryCheck) {
    // Words without a field are tried on all fields, numbers too, so here they get one that no index has.
    const json::object strict{{"query", search.query}, {"default_field", "esaas-no-field"}, {"lenient", false}};
    return {"POST", path,
            json::serialize(
                json::object{{"size", 0}, {"terminate_after", 1}, {"query", json::object{{"query_string", strict}}}})};
  }
  json::object body{{"size", search.size}, {"from", search.offset}, {"timeout", "20s"}};
  if (asked == Asked::kWithoutFields) body["_source"] = false;
  if (!can::kMappingTypes.contains(version)) body["track_total_hits"] = true;
  json::array conditions;
  if (!trimmed(search.query).empty()) {
    conditions.push_back(json::object{
        {"query_string", json::object{{"query", search.query}, {"default_operator", "and"}, {"lenient", true}}}});
  }
  if (!search.time_field.empty())
    body["sort"] = json::object{{search.time_field, json::object{{"order", "desc"}, {"unmapped_type", "date"}}}};
  if (search.from) {
    const json::object range{{"gte", to_ms(*search.from)}, {"lte", to_ms(search.to)}, {"format", "epoch_millis"}};
    conditions.push_back(json::object{{"range", json::object{{search.time_field, range}}}});
    json::object histogram{{"field", search.time_field}, {"min_doc_count", 1}};
    histogram[can::kFixedInterval.contains(version) ? "fixed_interval" : "interval"] =
        fmt::format("{}s", interval_s_of(search));
    body["aggs"] = json::object{{"histogram", json::object{{"date_histogram", std::move(histogram)}}}};
  }
  if (!conditions.empty()) body["query"] = json::object{{"bool", json::object{{"must", std::move(conditions)}}}};
  return {"POST", path, json::serialize(body)};
}

Result<json::object> present(const Search& search, const es::RequestAnswer& answer) {
  json::parse_options options;
  options.max_depth = 200;
  json::error_code error;
  const json::value found = json::parse(to_valid_utf8(answer.body), error, {}, options);
  if (answer.status != 200) return refusal_of(answer.status, found);
  if (error) return fail(ErrorCode::kUnavailable, "the engine's answer is not JSON: " + error.message());
  json::array hits;
  for (const json::value& hit : array_at(found, {"hits", "hits"})) {
    json::object fields;
    add_fields(json_at(hit, {"_source"}), {}, fields);
    json::object one{{"index", string_at(hit, {"_index"})}, {"id", string_at(hit, {"_id"})}};
    if (const json::value* time = fields.if_contains(search.time_field)) one["time"] = *time;
    one["fields"] = std::move(fields);
    hits.push_back(std::move(one));
  }
  const json::value& shards = json_at(found, {"_shards"});
  json::object object{{"total", number_at(found, {"hits", "total", "value"}, number_at(found, {"hits", "total"}))},
                      {"took_ms", number_at(found, {"took"})},
                      {"is_partial", is_true(found, {"timed_out"}) ||
                                         number_at(shards, {"successful"}) < number_at(shards, {"total"})}};
  if (const auto why = string_at(item_at(json_at(shards, {"failures"}), 0), {"reason", "reason"}); !why.empty())
    object["failure"] = abridged(std::string(why), 500);
  if (search.from)
    object["histogram"] = histogram_of(search, array_at(found, {"aggregations", "histogram", "buckets"}));
  object["fields"] = top_values_of(hits);
  object["items"] = std::move(hits);
  return object;
}

Result<TypedRequest> read_typed_request(json::object body) {
  TypedRequest typed;
  ESAAS_TRY(typed.read.method, take_text(body, "method"));
  ESAAS_TRY(const std::string target, take_text(body, "path", 2000));
  ESAAS_TRY(typed.read.body, take_text(body, "body", std::size_t{256} << 10));
  ESAAS_CHECK(refuse_rest(body, "method, path, body"));
  if (typed.read.method.empty()) typed.read.method = "GET";
  if (typed.read.method != "GET" && typed.read.method != "POST")
    return command::refuse("method", "must be GET or POST", "only_reads");
  const std::size_t mark = std::min(target.find('?'), target.size());
  const std::string path = percent_decode(std::string_view(target).substr(0, mark), false).value_or("");
  std::vector<std::string_view> parts = split(path, '/');
  std::erase(parts, "");
  std::span<const std::string_view> rest = parts;
  typed.indices = "*";
  if (!rest.empty() && (!rest.front().starts_with('_') || rest.front() == "_all")) {
    typed.indices = rest.front();
    ESAAS_CHECK(check_indices(typed.indices, "path"));
    rest = rest.subspan(1);
  }
  const auto query = percent_decode(std::string_view(target).substr(mark), false);
  if (!query) return command::refuse("path", "has a % that begins no escape; write %25", "percent_encoding");
  if (rest.empty() || !only_reads(typed.read.method, rest.front(), rest.subspan(1)) || query->contains("scroll=")) {
    return command::refuse(
        "path",
        "must be a request that reads, without scroll: _search, _count, _doc, _mget, _explain, _validate/query, "
        "_analyze, _field_caps, _mapping, _settings, _alias, _stats, _cat or _cluster/health",
        "only_reads");
  }
  typed.endpoint = rest.front();
  for (const std::string_view part : parts) typed.read.path += "/" + percent_encode(part, "*,");
  // What is encoded already stays so.
  std::vector<std::string> pieces;
  for (const std::string_view piece : split(std::string_view(target).substr(mark), '%'))
    pieces.push_back(percent_encode(piece, "?&=+*,:"));
  typed.read.path += fmt::format("{}", fmt::join(pieces, "%"));
  return typed;
}

}  // namespace esaas::api
