#include "reconcilers/runtime/copy/probes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <vector>

#include "reconcilers/runtime/copy/documents.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/rest.h"

namespace esaas::copy {
namespace {

constexpr std::size_t kFieldsMax = 2000;
constexpr std::size_t kFieldsAtOnce = 50;
constexpr std::size_t kClausesMax = 500;
constexpr int kSampleRounds = 8;
constexpr int kSamplePerRound = 25;
constexpr std::size_t kValuesPerField = 3;
constexpr std::size_t kValueBytesMax = 200;
constexpr int kAttempts = 3;

struct Field {
  std::string name;
  std::string value_path;  ///< in a document: a multi-field has its parent's
  std::string type;
  std::string nested;  ///< the path of the nested object that it is in, if any
  const Json* definition;
  Array values = {};  ///< from the sample
};

void list_fields(const Json& mapping, const std::string& path, const std::string& nested, std::vector<Field>& fields) {
  for (const auto& child : object_at(mapping, {"properties"})) {
    if (fields.size() >= kFieldsMax || text_at(child.value(), {"enabled"}) == "false") continue;
    const std::string name = path + std::string(child.key());
    const std::string type = text_at(child.value(), {"type"});
    list_fields(child.value(), name + ".", type == "nested" ? name : nested, fields);
    const auto add = [&](const std::string& full_name, const Json& field) {
      // Engines differ in whether they refuse a search on a field that is not indexed.
      if (!is_one_of(text_at(field, {"type"}), {"", "object", "nested", "alias", "binary", "join", "percolator"}) &&
          !is_one_of(text_at(field, {"index"}), {"no", "false"}))
        fields.push_back({full_name, name, text_at(field, {"type"}), nested, &field});
    };
    add(name, child.value());
    for (const auto& variant : object_at(child.value(), {"fields"}))
      add(name + "." + std::string(variant.key()), variant.value());
  }
}

using Values = std::map<std::string, Array>;

void collect_values(const Json& value, const std::string& path, Values& values) {
  for (const Json& item : array_at(value)) collect_values(item, path, values);
  for (const auto& member : object_at(value))
    collect_values(member.value(), (path.empty() ? "" : path + ".") + std::string(member.key()), values);
  if (value.is_structured() || value.is_null() || text_at(value).empty() || text_at(value).size() > kValueBytesMax)
    return;
  Array& known = values[path];
  if (known.size() < kValuesPerField && std::ranges::find(known, value) == known.end()) known.push_back(value);
}

Object inside(const Field& field, Object query) {
  if (field.nested.empty()) return query;
  return Object{{"nested", Object{{"path", field.nested}, {"query", std::move(query)}}}};
}

Object exists(const Field& field) { return inside(field, Object{{"exists", Object{{"field", field.name}}}}); }

/// Documents that together have a value of as many fields as a few searches find.
Result<Documents> draw_sample(const Place& place, std::vector<Field>& fields) {
  Documents sample;
  Values values;
  std::size_t next = 0;
  for (int round = 0; round < kSampleRounds && (round == 0 || next < fields.size()); ++round) {
    Array lacking;
    for (; round > 0 && next < fields.size() && lacking.size() < kClausesMax; ++next) {
      if (!values.contains(fields[next].value_path)) lacking.push_back(exists(fields[next]));
    }
    if (round > 0 && lacking.empty()) break;
    Object body{{"size", kSamplePerRound}, {"_source", false}};
    if (round > 0) body["query"] = Object{{"bool", Object{{"should", lacking}}}};
    const auto answer = ask(place.side, "POST", path_of(place.index, "/_search"), body);
    if (round > 0 && failed_with(answer, ErrorCode::kInvalidArgument)) continue;
    ESAAS_CHECK(answer);
    Documents hits;
    for (const Json& hit : array_at(*answer, {"hits", "hits"}))
      hits.push_back(
          {.type = text_at(hit, {"_type"}), .id = text_at(hit, {"_id"}), .routing = text_at(hit, {"_routing"})});
    ESAAS_TRY(const auto found, look_up(place, hits, true));
    const std::size_t known = values.size();
    for (const auto& document : found) {
      if (!document) continue;
      collect_values(parse_json(document->source).value_or(Json()), "", values);
      sample.push_back(*document);
    }
    if (round > 0 && values.size() > known) next = 0;  // other documents may have more of those that are left
  }
  for (Field& field : fields) field.values = values[field.value_path];
  return sample;
}

bool is_text(const Field& field) { return is_one_of(field.type, {"text", "string", "keyword", "match_only_text"}); }

bool is_ordered(const Field& field) {
  return is_one_of(field.type,
                   {"date", "long", "integer", "short", "byte", "double", "float", "half_float", "scaled_float"});
}

/// Aggregations whose names begin with `key`. Each has a count or a number as its answer.
void add_probes(const Field& field, const std::string& key, Object& probes) {
  const auto count = [&](const std::string& name, Object query) {
    probes[key + name] = Object{{"filter", std::move(query)}};
  };
  count("exists", exists(field));
  if (is_ordered(field) && field.nested.empty()) {
    for (const char* kind : {"min", "max", "sum"}) probes[key + kind] = Object{{kind, Object{{"field", field.name}}}};
  }
  if (!is_text(field) && !is_ordered(field) && !is_one_of(field.type, {"boolean", "ip"})) return;
  for (std::size_t i = 0; i < field.values.size(); ++i) {
    const Json& value = field.values[i];
    // A float equals the double of its own text only by chance.
    if (value.is_double()) continue;
    count("match" + std::to_string(i), inside(field, Object{{"match", Object{{field.name, value}}}}));
    if (!is_text(field)) continue;
    const std::string text = text_at(value);
    count("term" + std::to_string(i), inside(field, Object{{"term", Object{{field.name, text}}}}));
    if (const std::size_t end = text.find_first_of(" -_./@:"); end > 0 && end < text.size())
      count("word" + std::to_string(i), inside(field, Object{{"match", Object{{field.name, text.substr(0, end)}}}}));
  }
}

bool is_same_number(const Json& one, const Json& other) {
  if (!one.is_number() || !other.is_number()) return one.is_number() == other.is_number();
  boost::system::error_code unused;
  const auto left = one.to_number<double>(unused);
  // Dates are large numbers, in which a second counts.
  return std::abs(left - other.to_number<double>(unused)) <=
         std::min(1e-6 * std::abs(left), std::max(0.5, 1e-13 * std::abs(left)));
}

struct Prober {
  const Place& source;
  const Place& target;
  Object only_sample;
  Notes found = {};

  /// Null: the engine refuses the search.
  Result<Json> search(const Place& place, const Object& probes) const {
    const Object body{{"size", 0}, {"query", only_sample}, {"aggs", probes}};
    ESAAS_TRY(const auto answer, place.side.request("POST", path_of(place.index, "/_search"), serialize(body)));
    if (answer.status == 429 || answer.status > 501)
      return fail(ErrorCode::kUnavailable, "index " + place.index + " is not searchable now");
    ESAAS_TRY(Json json, parse_json(answer.body));
    return answer.status == 200 && check_whole(json, place.index) ? json : Json();
  }

  Result<bool> has_none_of(std::span<const Field> fields) const {
    Array any;
    for (const Field& field : fields) any.push_back(exists(field));
    const Object count{{"any", Object{{"filter", Object{{"bool", Object{{"should", any}}}}}}}};
    for (const Place* place : {&source, &target}) {
      ESAAS_TRY(const Json answer, search(*place, count));
      if (number_at(answer, {"aggregations", "any", "doc_count"}, -1) != 0) return false;
    }
    return true;
  }

  /// Most fields of a wide index are in no document of the sample. Those can differ only in what the engines refuse,
  /// so one field of each definition stands for the others.
  Result<void> probe_all(const std::vector<Field>& fields) {
    std::vector<Field> chosen;
    std::vector<Field> unseen;
    std::set<std::string> definitions;
    for (const Field& field : fields) {
      const bool is_first = definitions.insert(serialize(*field.definition)).second;
      (is_first || !field.values.empty() ? chosen : unseen).push_back(field);
    }
    for (std::size_t i = 0; i < unseen.size(); i += kClausesMax) {
      const auto part = std::span(unseen).subspan(i, std::min(kClausesMax, unseen.size() - i));
      ESAAS_TRY(const bool is_absent, has_none_of(part));
      if (!is_absent) chosen.insert(chosen.end(), part.begin(), part.end());
    }
    for (std::size_t i = 0; i < chosen.size(); i += kFieldsAtOnce)
      ESAAS_CHECK(probe(std::span(chosen).subspan(i, std::min(kFieldsAtOnce, chosen.size() - i))));
    return {};
  }

  Result<void> probe(std::span<const Field> fields) {
    Object probes;
    for (std::size_t i = 0; i < fields.size(); ++i) add_probes(fields[i], std::to_string(i) + "_", probes);
    ESAAS_TRY(const Json left, search(source, probes));
    ESAAS_TRY(const Json right, search(target, probes));
    if ((left.is_null() || right.is_null()) && fields.size() > 1) {
      ESAAS_CHECK(probe(fields.first(fields.size() / 2)));
      return probe(fields.subspan(fields.size() / 2));
    }
    const auto what = [&](const Field& field) { return "Field " + field.name + " of " + source.index; };
    if (left.is_null()) return {};
    if (right.is_null()) found.insert(what(fields.front()) + " cannot be searched on the target as on the source.");
    for (const auto& entry : right.is_null() ? Object() : probes) {
      const Json& one = json_at(left, {"aggregations", entry.key()});
      const Json& other = json_at(right, {"aggregations", entry.key()});
      if (json_at(one, {"doc_count"}) == json_at(other, {"doc_count"}) &&
          is_same_number(json_at(one, {"value"}), json_at(other, {"value"})))
        continue;
      const Field& field = fields[std::stoul(std::string(entry.key()))];
      found.insert(what(field) + (one.is_object() && one.get_object().contains("value")
                                      ? " has other values on the target, for the same documents."
                                      : " matches other documents on the target."));
    }
    return {};
  }
};

/// Those of the documents that the place has exactly as they are.
Result<Documents> unchanged_in(const Place& place, const Documents& documents) {
  ESAAS_TRY(const auto found, look_up(place, documents, true));
  Documents same;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    if (found[i] && found[i]->content() == documents[i].content()) same.push_back(documents[i]);
  }
  return same;
}

}  // namespace

Result<std::optional<Notes>> probe_fields(const Side& from, const Index& source, const Side& to, const Index& target) {
  std::vector<Field> fields;
  for (const auto& type : object_at(source.mappings)) list_fields(type.value(), "", "", fields);
  const Place left{from, source.name, source.sole_type()};
  const Place right{to, target.name, target.sole_type()};
  ESAAS_TRY(Documents sample, draw_sample(left, fields));
  ESAAS_TRY(sample, unchanged_in(right, sample));
  for (int attempt = 0; attempt < kAttempts && !sample.empty(); ++attempt) {
    ESAAS_CHECK(refresh(left));
    ESAAS_CHECK(refresh(right));
    Array ids;
    for (const Document& document : sample) ids.emplace_back(document.id);
    Prober prober{left, right, Object{{"ids", Object{{"values", ids}}}}};
    ESAAS_CHECK(prober.probe_all(fields));
    // A document that a client changed meanwhile would explain a difference.
    ESAAS_TRY(Documents still, unchanged_in(left, sample));
    if (prober.found.empty() || still.size() == sample.size()) return std::move(prober.found);
    sample = std::move(still);
  }
  return std::nullopt;
}

}  // namespace esaas::copy
