#include "reconcilers/runtime/copy/definitions.h"

#include <algorithm>
#include <charconv>

#include "core/model/capabilities.h"
#include "core/model/index_origin.h"
#include "reconcilers/engines/rest/errors.h"
#include "reconcilers/runtime/copy/markers.h"

namespace esaas::copy {
namespace {

Result<Json> await_primaries(const Side& side, const std::string& name) {
  return ask(side, "GET", "/_cluster/health" + path_of(name, "?wait_for_status=yellow&timeout=20s"));
}

Result<Index> create_index(const Side& side, const std::string& name, const Object& body, const char* query = "") {
  auto created = ask(side, "PUT", path_of(name, query), body);
  // Elastic's own templates reserve names such as logs-app-2026.01.15 for data streams, unless another outranks them.
  if (failed_with(created, ErrorCode::kInvalidArgument) &&
      es::kind_of_error(created.error().detail) == es::ErrorKind::kNameIsForDataStreams) {
    const std::string exception = std::string("/_index_template/") + kMarkerPrefix + "plain";
    ESAAS_CHECK(ask(side, "PUT", exception, Object{{"index_patterns", Array(1, Json(name))}, {"priority", INT32_MAX}}));
    created = ask(side, "PUT", path_of(name, query), body);
    ESAAS_CHECK(ask_if_there(side, "DELETE", exception));
  }
  ESAAS_CHECK(created);
  return read_started(side, name);
}

Result<Json> put_mapping(const Side& side, const std::string& index, const std::string& type, const Object& mapping) {
  if (type.empty()) return ask(side, "PUT", path_of(index, "/_mapping"), mapping);
  return ask(side, "PUT", path_of(index, "/_mapping") + path_of(type), Object{{type, mapping}});
}

Result<void> update_mapping(const Definitions& definitions, const Index& target, const std::string& type,
                            const Json& translated) {
  const Translation& how = definitions.translation;
  const Json& existing = json_at(target.mappings, {type});
  if (translated == existing) return {};
  const Json wanted = with_dynamic_of_source(translated, existing);
  // A mapping that was translated there and back must not replace the original.
  if (existing.is_null() || can::kTextAndKeyword.contains(how.to) || !can::kTextAndKeyword.contains(how.from)) {
    const auto whole = put_mapping(definitions.to, target.name, type, object_at(wanted));
    if (whole) return {};
    if (existing.is_null() || !failed_with(whole, ErrorCode::kInvalidArgument)) return std::unexpected(whole.error());
    how.notes.insert("Existing fields of index " + target.name + " keep the parameters that they have on the target.");
  }
  Object additions = object_at(wanted);
  additions["properties"] = missing_fields(wanted, existing);
  ESAAS_CHECK(put_mapping(definitions.to, target.name, type, additions));
  return {};
}

/// Replicas belong to each cluster's own size, and the others cannot change while an index is open.
bool is_set_once(std::string_view name) {
  return is_static_setting(name) ||
         is_one_of(name, {"number_of_replicas", "auto_expand_replicas", "number_of_routing_shards", "codec", "knn",
                          "mapping.coerce", "mapping.ignore_malformed"});
}

/// 2.x starts a primary, and takes a write, only with a majority of three or more copies.
Result<void> lower_replicas(const Definitions& definitions, const std::string& index, Object& settings) {
  const std::string text = text_at(settings, {"number_of_replicas"});
  std::int64_t replicas = 0;
  std::from_chars(text.data(), text.data() + text.size(), replicas);
  if (replicas < 2 || !can::kPromoteStaleCopies.contains(definitions.to.version)) return {};
  ESAAS_TRY(const Json health, ask(definitions.to, "GET", "/_cluster/health"));
  const std::int64_t most = std::max<std::int64_t>(1, 2 * number_at(health, {"number_of_data_nodes"}) - 2);
  if (replicas <= most) return {};
  settings["number_of_replicas"] = std::to_string(most);
  definitions.translation.notes.insert("Index " + index +
                                       " has fewer replicas on the target, which has too few nodes.");
  return {};
}

/// Lifecycle rules count the age of a numbered index from the creation of the next one.
void add_origin(const Index& source, const Index& target, Object& changes) {
  constexpr std::size_t kRolloverDigits = 6;
  const std::size_t digits = source.name.size() - source.name.find_last_not_of("0123456789") - 1;
  if (digits != kRolloverDigits && source.data_stream.empty()) return;
  const std::string key = "routing.allocation.exclude." + std::string(model::kOriginAttribute);
  const auto origin_of = [&](const Index& index) {
    return text_at(index.settings, {object_at(index.settings).contains(key) ? key : "creation_date"});
  };
  if (origin_of(source) != origin_of(target) && !origin_of(source).empty()) changes[key] = origin_of(source);
}

Result<void> update_settings(const Definitions& definitions, const Index& source, const Index& target) {
  const Translation& how = definitions.translation;
  const Object wanted = how.settings(source.settings);
  Object changes;
  for (const auto& entry : wanted) {
    if (!is_set_once(entry.key()) && entry.value() != json_at(target.settings, {entry.key()}))
      changes[entry.key()] = entry.value();
  }
  // Only a setting that the source could have is taken to be removed there.
  Notes unused;
  for (const auto& entry : Translation{how.to, how.from, unused}.settings(target.settings)) {
    if (!is_set_once(entry.key()) && !wanted.contains(entry.key()) && can::kUnsetSettings.contains(how.to))
      changes[entry.key()] = nullptr;
  }
  add_origin(source, target, changes);
  if (!changes.empty())
    ESAAS_CHECK(ask(definitions.to, "PUT", path_of(target.name, "/_settings"), Object{{"index", changes}}));
  return {};
}

struct AliasChanges {
  std::map<std::string, Array> actions;  ///< by alias
  std::set<std::string> written;         ///< aliases that are given a write index
  std::set<const Index*> read_only;

  void act(const char* verb, const Index& index, const std::string& alias, Object action) {
    if (is_true(action, {"is_write_index"})) written.insert(alias);
    if (Blocks::of(index).read_only) read_only.insert(&index);
    action["index"] = index.name;
    action["alias"] = alias;
    actions[alias].push_back(Object{{verb, action}});
  }

  void make_equal(const Index& index, const Object& wanted) {
    if (wanted == object_at(index.aliases)) return;
    for (const auto& alias : object_at(index.aliases)) {
      if (!wanted.contains(alias.key())) act("remove", index, alias.key(), {});
    }
    for (const auto& alias : wanted) act("add", index, alias.key(), object_at(alias.value()));
  }

  /// Of an index that is not copied, such as one that was closed after a rollover: an alias has one write index.
  void yield_writes(const Index& index) {
    for (const auto& alias : object_at(index.aliases)) {
      if (!written.contains(alias.key()) || !is_true(alias.value(), {"is_write_index"})) continue;
      Object action = object_at(alias.value());
      action["is_write_index"] = false;
      act("add", index, alias.key(), std::move(action));
    }
  }

  /// An alias that is refused does not stop the others.
  [[nodiscard]] Result<void> send(const Side& to) const {
    Array all;
    for (const auto& [alias, own] : actions) all.insert(all.end(), own.begin(), own.end());
    if (all.empty() || ask(to, "POST", "/_aliases", Object{{"actions", all}})) return {};
    ESAAS_CHECK(ask(to, "GET", "/"));
    Result<void> outcome;
    for (const auto& [alias, own] : actions) {
      const auto sent = ask(to, "POST", "/_aliases", Object{{"actions", own}});
      if (!sent && outcome)
        outcome = fail(sent.error().code, "alias " + alias + " is not copied: " + sent.error().detail);
    }
    return outcome;
  }
};

}  // namespace

Result<void> check_copyable(const Index& index, const std::string& to) {
  if (object_at(index.mappings).size() > 1 && !can::kSeveralTypes.contains(to)) {
    return refuse_index(index.name, "it has several types, and " + model::engine_title(to) +
                                        " allows one; move each type to an index of its own");
  }
  if (!is_one_of(text_at(index.settings, {"final_pipeline"}), {"", "_none"})) {
    return refuse_index(index.name,
                        "its final pipeline would change documents a second time; unset index.final_pipeline");
  }
  if (!is_one_of(text_at(index.settings, {"mode"}), {"", "standard", "lookup"}) ||
      is_true(index.settings, {"derived_source.enabled"}) ||
      !is_one_of(text_at(index.settings, {"mapping.source.mode"}), {"", "stored", "STORED"})) {
    return refuse_index(index.name, "its mode does not store _source; reindex it into a standard index");
  }
  if (is_true(index.settings, {"blocks.read"}))
    return refuse_index(index.name, "reads are blocked; unset index.blocks.read");
  for (const auto& type : object_at(index.mappings)) {
    const Json& source = json_at(type.value(), {"_source"});
    if (text_at(source, {"enabled"}) == "false" || !array_at(source, {"includes"}).empty() ||
        !array_at(source, {"excludes"}).empty() || !is_one_of(text_at(source, {"mode"}), {"", "stored"})) {
      return refuse_index(index.name,
                          "its _source is disabled or filtered; load it again with a whole _source, or delete it");
    }
    for (const std::string field : {"_parent", "_timestamp", "_ttl"}) {
      if (is_true(type.value(), {field, "enabled"}) || !json_at(type.value(), {field, "type"}).is_null()) {
        return refuse_index(index.name, "it uses " + field + ", which is not part of _source; reindex it without that");
      }
    }
  }
  return {};
}

Result<Index> read_started(const Side& side, const std::string& name) {
  ESAAS_CHECK(await_primaries(side, name));
  return read_index(side, name);
}

Result<Place> own_index(const Side& side, const std::string& name, const OwnLayout& layout) {
  const auto& [keyword, terms, numbers, shards] = layout;
  auto found = read_index(side, name);
  if (failed_with(found, ErrorCode::kNotFound)) {
    Object settings{{"number_of_shards", shards}, {"auto_expand_replicas", "0-1"}};
    if (name.starts_with('.') && can::kHiddenIndices.contains(side.version)) settings["hidden"] = true;
    // The copier refreshes it before each search.
    if (!terms.empty()) settings["refresh_interval"] = "30s";
    found = create_index(side, name, Object{{"settings", settings}});
  }
  ESAAS_TRY(const Index index, std::move(found));
  // A template of the owner's may have given it a type and aliases.
  Notes unused;
  const std::string type = Translation{side.version, side.version, unused}.type(index.sole_type());
  const bool has_text = can::kTextAndKeyword.contains(side.version);
  const Object field = has_text ? Object{{"type", "keyword"}}
                                : Object{{"type", "string"}, {"index", "not_analyzed"}, {"include_in_all", false}};
  Object fields;
  if (json_at(index.mappings, {type, "properties", keyword}).is_null()) {
    // Documents come after the mapping, and that after the start: so one without the mapping is known to be empty.
    if (!await_primaries(side, name)) {
      ESAAS_CHECK(ask(side, "GET", "/"));
      return fail(ErrorCode::kUnavailable,
                  "index " + name +
                      " has not started since it was created, so it is empty. If it stays red "
                      "with all nodes joined and room on their disks, delete it: it is made anew");
    }
    if (!object_at(index.aliases).empty()) ESAAS_CHECK(ask(side, "DELETE", path_of(name, "/_alias/_all")));
    fields[keyword] = field;
  }
  if (!terms.empty() && json_at(index.mappings, {type, "properties", terms}).is_null()) {
    Object words =
        has_text ? Object{{"type", "text"}, {"norms", false}} : Object{{"type", "string"}, {"include_in_all", false}};
    words["analyzer"] = "whitespace";
    words["index_options"] = "docs";
    fields[terms] = std::move(words);
  }
  for (const std::string& number : numbers) {
    if (json_at(index.mappings, {type, "properties", number}).is_null()) fields[number] = Object{{"type", "long"}};
  }
  if (!fields.empty()) ESAAS_CHECK(put_mapping(side, name, type, Object{{"dynamic", false}, {"properties", fields}}));
  return Place{side, name, type};
}

Blocks Blocks::of(const Index& index) {
  return {is_true(index.settings, {"blocks.write"}), is_true(index.settings, {"blocks.read_only"})};
}

Result<void> change_blocks(const Side& side, const std::string& index, Blocks current, Blocks wanted) {
  if (current == wanted) return {};
  const auto set = [&](const char* name, bool on) {
    return ask(side, "PUT", path_of(index, "/_settings"), Object{{name, on}});
  };
  // read_only forbids every other change of settings.
  if (current.read_only) ESAAS_CHECK(set("index.blocks.read_only", false));
  if (current.write != wanted.write) ESAAS_CHECK(set("index.blocks.write", wanted.write));
  if (wanted.read_only) ESAAS_CHECK(set("index.blocks.read_only", true));
  return {};
}

std::string Definitions::type_for(const std::string& type, const Index& source, const Index& target) const {
  const bool is_unnamed = object_at(source.mappings).size() <= 1 && is_one_of(type, {"", "_doc", "doc"});
  return is_unnamed && !target.sole_type().empty() ? target.sole_type() : translation.type(type);
}

bool Definitions::fits(const Index& source, const Index& target) const {
  if (!check_copyable(target, translation.from)) return false;
  for (const auto& entry : translation.settings(source.settings)) {
    if (is_static_setting(entry.key()) && entry.value() != json_at(target.settings, {entry.key()})) return false;
  }
  bool shares_a_type = object_at(target.mappings).empty() || object_at(source.mappings).empty();
  for (const auto& type : object_at(source.mappings)) {
    const Json& existing = json_at(target.mappings, {type_for(type.key(), source, target)});
    if (mappings_conflict(translation.mapping(type.value()), existing)) return false;
    shares_a_type |= !existing.is_null();
  }
  return shares_a_type;
}

Result<Object> Definitions::creation(const Index& source) const {
  Object settings = translation.settings(source.settings);
  ESAAS_CHECK(lower_replicas(*this, source.name, settings));
  if (!can::kSplitByDefault.contains(translation.from) && can::kSplitByDefault.contains(to.version) &&
      text_at(source.settings, {"number_of_shards"}) != "1") {
    // Documents then share shards as on the source, on which scores and routed searches depend.
    settings["number_of_routing_shards"] = json_at(source.settings, {"number_of_shards"});
  }
  if (!can::kMappingLimits.contains(translation.from) && can::kMappingLimits.contains(to.version)) {
    settings["mapping.total_fields.limit"] = 100'000;  // the source has no limit
  }
  Object mappings;
  for (const auto& type : object_at(source.mappings)) {
    if (!can::kMappingTypes.contains(to.version)) {
      mappings = translation.mapping(type.value());
    } else if (!is_one_of(type.key(), {"", "_doc"})) {  // otherwise a template may name the type, and update() fills it
      mappings[type.key()] = translation.mapping(type.value());
    }
  }
  return Object{{"settings", Object{{"index", settings}}}, {"mappings", mappings}};
}

Result<Index> Definitions::create(const Index& source) const {
  ESAAS_TRY(Object body, creation(source));
  // Clients may still have it in their paths.
  const bool names_type = !source.type_name.empty() && can::kOptionalTypes.contains(to.version);
  if (names_type) body["mappings"] = Object{{source.type_name, Json(body["mappings"])}};
  return create_index(to, source.name, body, names_type ? "?include_type_name=true" : "");
}

Result<Index> Definitions::update(const Index& source, const Index& target) const {
  ESAAS_CHECK(update_settings(*this, source, target));
  for (const auto& type : object_at(source.mappings)) {
    ESAAS_CHECK(update_mapping(*this, target, type_for(type.key(), source, target), translation.mapping(type.value())));
  }
  return read_index(to, target.name);
}

Result<void> Definitions::update_aliases(const Inventory& source, const Inventory& target,
                                         const std::set<std::string>& copied) const {
  AliasChanges changes;
  for (const auto& [name, index] : target.indices) {
    const auto original = source.indices.find(name);
    if (copied.contains(name) && original != source.indices.end())
      changes.make_equal(index, translation.aliases(original->second.aliases));
  }
  for (const auto& [name, stream] : target.streams) {
    const auto original = source.streams.find(name);
    if (original == source.streams.end() || is_system_name(name)) continue;
    changes.make_equal({name, {}, {}, {}, stream.aliases, {}}, translation.aliases(original->second.aliases));
  }
  for (const auto& [name, index] : target.indices) {
    if (!copied.contains(name)) changes.yield_writes(index);
  }
  for (const Index* index : changes.read_only) ESAAS_CHECK(change_blocks(to, index->name, {.read_only = true}, {}));
  const Result<void> changed = changes.send(to);
  for (const Index* index : changes.read_only) ESAAS_CHECK(change_blocks(to, index->name, {}, {.read_only = true}));
  return changed;
}

}  // namespace esaas::copy
