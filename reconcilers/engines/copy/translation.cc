#include "reconcilers/engines/copy/translation.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "core/model/index_origin.h"
#include "core/model/tiers.h"

namespace esaas::copy {
namespace {

struct PortableSetting {
  std::string_view prefix;
  model::Engines engines = {model::kAllVersions, model::kAllVersions};
};
constexpr PortableSetting kPortableSettings[] = {
    {"number_of_shards"},
    {"number_of_replicas"},
    {"auto_expand_replicas"},
    {"analysis."},
    {"similarity."},
    {"refresh_interval"},
    {"max_result_window"},
    {"gc_deletes"},
    {"query.default_field"},
    {"mapping.coerce"},
    {"mapping.ignore_malformed"},
    {"mapping.nested_fields."},
    {"mapping.total_fields.limit", can::kMappingLimits},
    {"mapping.depth.", can::kMappingLimits},
    {"max_", can::kSearchLimits},
    {"default_pipeline", can::kDefaultPipeline},
    {"hidden", can::kHiddenIndices},
    {"sort.", can::kSplitByDefault},
    {"number_of_routing_shards", can::kSplitByDefault},
    {"routing_partition_size", can::kSplitByDefault},
    {"mapping.nested_objects.", can::kSplitByDefault},
    {"knn", {.opensearch = model::kAllVersions}},
};

/// Engines set these themselves, or they are handled elsewhere, so they need no note.
bool is_bookkeeping(std::string_view name) {
  return name.ends_with("_tier_preference") || name.ends_with(model::kOriginAttribute) ||
         is_one_of(name.substr(0, name.find('.')), {"uuid", "version", "creation_date", "provided_name", "blocks",
                                                    "history", "replication", "resize", "verified_read_only"});
}

constexpr char kRequiredTier[] = "routing.allocation.require.tier";
constexpr char kPreferredTiers[] = "routing.allocation.include._tier_preference";

/// "hot", "warm" or "cold" if the index asks for one.
std::string tier_of(const Json& flat) {
  const std::string preferred = text_at(flat, {kPreferredTiers});
  if (const std::string required = text_at(flat, {kRequiredTier}); !required.empty()) return required;
  return preferred.starts_with("data_") ? preferred.substr(5, preferred.find(',') - 5) : "";
}

/// One of a list that is joined by "||".
std::string date_pattern_for(std::string_view pattern, bool to_java) {
  const bool is_named = pattern.contains('_') || is_one_of(pattern, {"date", "time", "year", "hour", "weekyear"}) ||
                        pattern.contains("ate") || pattern.contains("ime");
  if (is_named && !pattern.contains('\'')) return std::string(pattern);
  // Elasticsearch 6 marks a pattern of java.time with an 8.
  if (pattern.starts_with('8')) return std::string(to_java ? pattern.substr(1) : pattern);
  std::string result;
  bool is_quoted = false;
  for (std::size_t i = 0; i < pattern.size();) {
    const char letter = pattern[i];
    const std::size_t count = std::min(pattern.find_first_not_of(letter, i), pattern.size()) - i;
    i += count;
    if (letter == '\'' && count % 2 == 1) is_quoted = !is_quoted;
    if (is_quoted) {
      result.append(count, letter);
    } else if (to_java && letter == 'Z' && count > 1) {
      result += count == 2 ? std::string(3, 'X') : "VV";  // the offset with a colon, or the name of the zone
    } else if (to_java && letter == 'Y') {
      result.append(count, 'y');
    } else if (to_java) {
      result.append(count, letter == 'x' ? 'Y' : letter);
    } else if (letter == 'X' || letter == 'V') {
      result += letter == 'V' ? "ZZZ" : count >= 3 ? "ZZ" : "Z";
    } else {
      result.append(count, letter == 'u' ? 'y' : letter == 'Y' ? 'x' : letter);
    }
  }
  return result;
}

void flatten(const Json& value, const std::string& prefix, Object& flat) {
  for (const auto& entry : object_at(value)) {
    const std::string name = prefix + std::string(entry.key());
    if (entry.value().is_object()) {
      flatten(entry.value(), name + ".", flat);
    } else {
      flat[name.starts_with("index.") ? name.substr(6) : name] = entry.value();
    }
  }
}

void erase_keys(Object& object, Words keys) {
  for (const std::string_view key : keys) object.erase(key);
}

void to_text_and_keyword(const Json& old, Object& field, Notes& notes) {
  const std::string index = text_at(old, {"index"});
  const std::string type = text_at(old, {"type"});
  if (is_one_of(index, {"analyzed", "not_analyzed"})) field.erase("index");
  if (index == "no") field["index"] = false;
  if (json_at(old, {"norms"}).is_object()) field["norms"] = text_at(old, {"norms", "enabled"}) != "false";
  if (is_true(old, {"omit_norms"})) field["norms"] = false;
  if (json_at(old, {"fielddata"}).is_object()) field.erase("fielddata");
  erase_keys(field, {"omit_norms", "precision_step", "lat_lon", "geohash", "geohash_prefix", "geohash_precision"});
  if (type != "string") return;
  notes.insert("Fields of type string became text (with fielddata, so that they still sort) or keyword.");
  if (is_one_of(index, {"not_analyzed", "no"})) {
    field["type"] = "keyword";
    // Doc values would reject long values that the source only stores.
    if (index == "no") field.emplace("doc_values", false);
    erase_keys(field, {"analyzer", "search_analyzer", "search_quote_analyzer", "term_vector", "position_increment_gap",
                       "fielddata"});
    return;
  }
  field["type"] = "text";
  if (text_at(old, {"fielddata", "format"}) != "disabled") field.emplace("fielddata", true);
  if (field.contains("null_value") || field.contains("ignore_above")) {
    notes.insert("null_value and ignore_above of analyzed strings are left out.");
  }
  erase_keys(field, {"doc_values", "null_value", "ignore_above"});
}

void to_string_fields(const Json& current, Object& field, Notes& notes) {
  const std::string type = text_at(current, {"type"});
  erase_keys(field, {"index", "fielddata", "eager_global_ordinals", "index_prefixes", "index_phrases", "meta"});
  if (is_one_of(type, {"text", "keyword"})) {
    field["type"] = "string";
    notes.insert("Fields of type text and keyword became string.");
  }
  if (type == "keyword") field["index"] = "not_analyzed";
  if (text_at(current, {"index"}) == "false") field["index"] = "no";
  if (field.contains("norms")) field["norms"] = Object{{"enabled", is_true(current, {"norms"})}};
}

Object translate_field(const Translation& how, const Json& original) {
  Object field = object_at(original);
  // An upgraded cluster may still hold old mappings, so the target alone decides.
  if (can::kTextAndKeyword.contains(how.to)) {
    to_text_and_keyword(original, field, how.notes);
  } else if (can::kTextAndKeyword.contains(how.from)) {
    to_string_fields(original, field, how.notes);
  }
  const bool to_java = can::kJavaDateFormats.contains(how.to);
  if (to_java != can::kJavaDateFormats.contains(how.from) && json_at(original, {"format"}).is_string() &&
      text_at(original, {"type"}).starts_with("date"))
    field["format"] = date_format_for(text_at(original, {"format"}), to_java);
  if (!can::kAllField.contains(how.to)) erase_keys(field, {"include_in_all", "_all"});
  if (!can::kBoostInMappings.contains(how.to) && field.erase("boost") > 0)
    how.notes.insert("Boosts in mappings are left out.");
  for (const char* group : {"properties", "fields"}) {
    for (const auto& child : object_at(original, {group})) {
      field[group].get_object()[child.key()] = translate_field(how, child.value());
    }
  }
  return field;
}

}  // namespace

Object mappings_by_type(const Json& mappings, const std::string& version) {
  if (!can::kMappingTypes.contains(version)) return Object{{"", object_at(mappings)}};
  Object types = object_at(mappings);
  types.erase("_default_");
  return types;
}

Object flat_settings(const Json& settings) {
  Object flat;
  flatten(settings, "", flat);
  return flat;
}

Object Translation::mapping(const Json& of_one_type) const {
  Object result = translate_field(*this, of_one_type);
  if (can::kAllField.contains(from) && !can::kAllField.contains(to)) notes.insert("The target has no field _all.");
  Array rules;
  for (const Json& named : array_at(of_one_type, {"dynamic_templates"})) {
    for (const auto& entry : object_at(named)) {
      Object rule = object_at(entry.value());
      if (Json* field = rule.if_contains("mapping"); field != nullptr && field->is_object()) {
        if (!can::kTextAndKeyword.contains(from) && text_at(entry.value(), {"match_mapping_type"}) == "string") {
          field->get_object().emplace("type", "string");
        }
        *field = translate_field(*this, *field);
      }
      rules.push_back(Object{{entry.key(), rule}});
    }
  }
  if (!rules.empty()) result["dynamic_templates"] = rules;
  const bool to_java = can::kJavaDateFormats.contains(to);
  if (Json* formats = result.if_contains("dynamic_date_formats");
      formats != nullptr && formats->is_array() && to_java != can::kJavaDateFormats.contains(from)) {
    for (Json& format : formats->get_array()) format = date_format_for(text_at(format), to_java);
  }
  return result;
}

Object Translation::settings(const Json& flat) const {
  Object result;
  for (const auto& entry : object_at(flat)) {
    const std::string name(entry.key());
    const auto covers = [&](const PortableSetting& row) {
      return name.starts_with(row.prefix) && row.engines.contains(to);
    };
    const bool is_common_codec = name == "codec" && text_at(entry.value()) == "best_compression";
    if (is_common_codec || std::ranges::any_of(kPortableSettings, covers)) {
      result[name] = entry.value();
    } else if (!is_bookkeeping(name) && name != kRequiredTier) {
      notes.insert("The setting index." + name + " is left out.");
    }
  }
  // Only onto nodes that are there: the index would never be assigned.
  const std::string tier = tier_of(flat);
  if (std::ranges::contains(tiers, tier)) {
    const auto [filter, value] = model::filter_for_tier(tier, to);
    result["routing.allocation." + std::string(filter)] = value;
  }
  return result;
}

Object Translation::aliases(const Json& by_name) const {
  Object result;
  for (const auto& entry : object_at(by_name)) {
    Object alias = object_at(entry.value());
    if (!can::kHiddenIndices.contains(to)) alias.erase("is_hidden");
    if (!can::kWriteAliases.contains(to) && alias.erase("is_write_index") > 0) {
      notes.insert("Alias " + std::string(entry.key()) + " has no write index on the target.");
    }
    result[entry.key()] = alias;
  }
  return result;
}

std::string Translation::type(const std::string& name) const {
  if (!can::kMappingTypes.contains(to)) return "";
  if (!name.empty() && name != "_doc") return name;
  return can::kTypeNamedDoc.contains(to) ? "_doc" : "doc";
}

std::string date_format_for(std::string_view format, bool to_java) {
  std::string result;
  for (std::size_t begin = 0; begin <= format.size();) {
    const std::size_t end = std::min(format.find("||", begin), format.size());
    result += (begin == 0 ? "" : "||") + date_pattern_for(format.substr(begin, end - begin), to_java);
    begin = end + 2;
  }
  return result;
}

bool is_static_setting(std::string_view name) {
  return is_one_of(name.substr(0, name.find('.')),
                   {"number_of_shards", "analysis", "similarity", "sort", "routing_partition_size"});
}

bool mappings_conflict(const Json& wanted, const Json& existing) {
  const auto type = [](const Json& field) {
    return json_at(field, {"type"}).is_null() ? "object" : text_at(field, {"type"});
  };
  if (existing.is_null()) return false;
  if (type(wanted) != type(existing)) return true;
  if (type(wanted) == "string" && json_at(wanted, {"index"}) != json_at(existing, {"index"})) return true;
  for (const char* group : {"properties", "fields"}) {
    for (const auto& child : object_at(wanted, {group})) {
      if (mappings_conflict(child.value(), json_at(existing, {group, child.key()}))) return true;
    }
  }
  return false;
}

Object with_dynamic_of_source(const Json& wanted, const Json& existing, const Json& inherited) {
  Object result = object_at(wanted);
  if (!result.contains("dynamic") && !json_at(existing, {"dynamic"}).is_null()) result["dynamic"] = inherited;
  const Json in_force = result.contains("dynamic") ? result.at("dynamic") : inherited;
  for (const auto& child : object_at(wanted, {"properties"})) {
    const Json& there = json_at(existing, {"properties", child.key()});
    if (there.is_object())
      result["properties"].get_object()[child.key()] = with_dynamic_of_source(child.value(), there, in_force);
  }
  return result;
}

Object missing_fields(const Json& wanted, const Json& existing) {
  Object missing;
  for (const auto& child : object_at(wanted, {"properties"})) {
    const Json& there = json_at(existing, {"properties", child.key()});
    if (there.is_null()) {
      missing[child.key()] = child.value();
      continue;
    }
    // The parameters stay as they are, since most cannot change.
    Object field = object_at(there);
    if (Object inner = missing_fields(child.value(), there); !inner.empty()) field["properties"] = inner;
    Object variants = object_at(there, {"fields"});
    for (const auto& variant : object_at(child.value(), {"fields"})) variants.emplace(variant.key(), variant.value());
    if (!variants.empty()) field["fields"] = variants;
    if (field != object_at(there)) missing[child.key()] = field;
  }
  return missing;
}

}  // namespace esaas::copy
