#include "reconcilers/engines/rest/content.h"

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <charconv>
#include <map>

#include "core/base/text.h"
#include "core/base/url.h"
#include "core/model/capabilities.h"
#include "core/model/wildcard.h"
#include "reconcilers/engines/rest/json_reading.h"

namespace esaas::es {
namespace {

namespace json = boost::json;
using Leaves = std::map<std::string, std::string>;

constexpr std::size_t kPathBytesShown = 200;

bool is_alias(const model::ContentItem& item) { return item.kind() == model::CONTENT_KIND_ALIAS; }

// ---- Reading ----

Found alias_in(const json::object& answer, const std::string& name) {
  Found found{.is_known = true};
  json::object body;
  json::array indices;
  for (const auto& [index, entry] : answer) {
    const json::object* properties = json_at(entry, {"aliases", name}).if_object();
    if (properties == nullptr) continue;
    if (indices.empty()) body = *properties;
    found.is_uniform &= body == *properties;
    found.takes_writes |= is_true(*properties, {"is_write_index"});
    indices.emplace_back(index);
  }
  if (indices.empty()) return found;
  found.takes_writes |= indices.size() == 1 && !body.contains("is_write_index");
  body["indices"] = std::move(indices);
  found.body = json::serialize(body);
  return found;
}

const json::value& definition_in(const json::value& answer, const model::ContentItem& item) {
  const std::string kind = model::name_of(item.kind());
  if (!kind.ends_with("_template")) return json_at(answer, {item.name()});
  return json_at(item_at(json_at(answer, {kind + "s"}), 0), {kind});
}

// ---- Comparing ----

/// The engines give settings back as text below "index", nested where they were dotted, and a single value as a list.
void add_leaves(const json::value& value, const std::string& path, Leaves& leaves) {
  if (const json::object* members = value.if_object()) {
    const bool is_settings = path == "settings" || path == "template.settings";
    for (const auto& [key, member] : *members) {
      const bool lacks_prefix = is_settings && key != "index" && !key.starts_with("index.");
      add_leaves(member, path + (path.empty() ? "" : ".") + (lacks_prefix ? "index." : "") + std::string(key), leaves);
    }
    if (path == "data_stream") leaves[path] = "true";
  } else if (const json::array* items = value.if_array()) {
    for (std::size_t i = 0; i < items->size(); ++i)
      add_leaves((*items)[i], items->size() == 1 ? path : fmt::format("{}[{}]", path, i), leaves);
  } else if (path == "template" && value.is_string()) {
    leaves["index_patterns"] = text_at(value);  // its name from 6.0 on
  } else if (path == "routing" || (path.ends_with(".routing") && path.contains("aliases."))) {
    const std::string above = path.substr(0, path.size() - std::string_view("routing").size());
    leaves[above + "index_routing"] = leaves[above + "search_routing"] = text_at(value);
  } else if (!value.is_null()) {
    leaves[path] = value.is_double() ? fmt::format("{}", value.get_double()) : text_at(value);
  }
}

bool is_default(const std::string& path, const std::string& value) {
  return (path == "order" && value == "0") ||
         (path.starts_with("data_stream.") && (value == "false" || value == "@timestamp"));
}

std::string first_difference(const json::value& declared, const json::value& found) {
  Leaves wanted;
  Leaves there;
  add_leaves(declared, {}, wanted);
  add_leaves(found, {}, there);
  for (const auto& [path, value] : wanted) {
    if (const auto other = there.find(path); other == there.end() || other->second != value) return path;
  }
  for (const auto& [path, value] : there) {
    if (!wanted.contains(path) && !is_default(path, value)) return path;
  }
  return {};
}

bool is_named(const json::array& patterns, std::string_view index) {
  return std::ranges::any_of(patterns, [&](const auto& one) { return model::matches_wildcard(string_at(one), index); });
}

std::string drift_of_indices(const std::string& alias, const json::array& patterns,
                             const reconcile::Observation& seen) {
  for (const reconcile::IndexInfo& index : seen.indices) {
    const bool has_it = std::ranges::count(index.aliases, alias) != 0;
    if (!index.open || has_it == is_named(patterns, index.name)) continue;
    return (has_it ? "also has index " : "lacks index ") + index.name;
  }
  return {};
}

// ---- Writing ----

json::object properties_of(const json::value& alias) {
  json::object properties = object_at(alias);
  properties.erase("indices");
  return properties;
}

/// After the newest that is left, so that the numbers still tell the ages.
std::string next_of_series(const std::string& alias, const reconcile::Observation& seen) {
  std::uint32_t last = 0;
  for (const reconcile::IndexInfo& index : seen.indices) {
    if (!index.name.starts_with(alias + "-0")) continue;
    std::uint32_t number = 0;
    const char* end = index.name.data() + index.name.size();
    if (std::from_chars(&index.name[alias.size() + 1], end, number).ptr == end) last = std::max(last, number);
  }
  return fmt::format("{}-{:06}", alias, last + 1);
}

/// All in one request, which the engine applies as a whole.
SettingRequest alias_request(const std::string& name, const json::value& wanted, const Found& found) {
  const json::array& patterns = array_at(wanted, {"indices"});
  const json::value there = parse_object(found.body.value_or("{}")).value_or(nullptr);
  json::array actions;
  for (const json::value& index : array_at(there, {"indices"})) {
    if (!is_named(patterns, string_at(index)))
      actions.push_back(json::object{{"remove", json::object{{"index", index}, {"alias", name}}}});
  }
  for (const json::value& pattern : patterns) {
    json::object added = properties_of(wanted);
    added["index"] = pattern;
    added["alias"] = name;
    actions.push_back(json::object{{"add", std::move(added)}});
  }
  return {"POST", "/_aliases", json::serialize(json::object{{"actions", std::move(actions)}})};
}

}  // namespace

std::string path_of(const model::ContentItem& item) {
  const std::string kind =
      item.kind() == model::CONTENT_KIND_PIPELINE ? "ingest/pipeline" : model::name_of(item.kind());
  return "/_" + kind + "/" + percent_encode(item.name());
}

Found find_definition(const reconcile::Observation& seen, const model::ContentItem& item) {
  if (!model::is_in_engine(item)) return {.is_known = true, .body = item.body()};
  const auto answer = seen.definitions.find(path_of(item));
  if (answer == seen.definitions.end()) return {};
  const auto parsed = parse_object(answer->second.empty() ? "{}" : answer->second);
  if (!parsed) return {};
  if (is_alias(item)) return alias_in(parsed->get_object(), item.name());
  const json::value& definition = definition_in(*parsed, item);
  if (!definition.is_object()) return {.is_known = true};
  json::object body = definition.get_object();
  // From 9.2 on; the engine takes none of them back.
  for (const char* stamp : {"created_date_millis", "modified_date_millis"}) body.erase(stamp);
  return {.is_known = true, .body = json::serialize(body)};
}

bool rolls_over(const model::ContentItem& item) {
  return is_alias(item) && is_true(model::body_of(item), {"rollover"});
}

std::string drift_of(const model::ContentItem& item, const Found& found, const reconcile::Observation& seen) {
  if (!found.body) return "is missing";
  if (rolls_over(item)) return found.takes_writes ? "" : "has no index that takes its writes";
  json::value declared = model::body_of(item);
  json::value there = parse_object(*found.body).value_or(nullptr);
  if (is_alias(item)) {
    if (std::string drift = drift_of_indices(item.name(), array_at(declared, {"indices"}), seen); !drift.empty())
      return drift;
    if (!found.is_uniform) return "differs between its indices";
    declared = properties_of(declared);
    there = properties_of(there);
  }
  const std::string path = first_difference(declared, there);
  return path.empty() ? path : "differs in " + abridged(path, kPathBytesShown);
}

std::optional<SettingRequest> put_request(const model::ContentItem& item, const Found& found,
                                          const reconcile::Observation& seen, std::string_view version) {
  if (!model::is_in_engine(item)) return std::nullopt;
  if (!is_alias(item)) return SettingRequest{"PUT", path_of(item), item.body()};
  if (!rolls_over(item)) return alias_request(item.name(), model::body_of(item), found);
  if (found.takes_writes || (found.body && !can::kWriteAliases.contains(version))) return std::nullopt;
  json::object properties;
  if (can::kWriteAliases.contains(version)) properties["is_write_index"] = true;
  return SettingRequest{"PUT", "/" + percent_encode(next_of_series(item.name(), seen)),
                        json::serialize(json::object{{"aliases", json::object{{item.name(), properties}}}})};
}

std::optional<SettingRequest> removal_request(const model::ContentItem& item, const Found& found) {
  // Without the alias, the next write would create an index of its name.
  if (!found.body || rolls_over(item) || !model::is_in_engine(item)) return std::nullopt;
  if (is_alias(item)) return alias_request(item.name(), json::object(), found);
  return SettingRequest{"DELETE", path_of(item), {}};
}

}  // namespace esaas::es
