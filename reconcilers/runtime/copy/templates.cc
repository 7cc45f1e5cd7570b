#include "reconcilers/runtime/copy/templates.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/node_files.h"
#include "reconcilers/runtime/copy/markers.h"

namespace esaas::copy {
namespace {

struct TemplateKind {
  const char* path;
  model::Engines engines;
  std::string_view member = {};  ///< if the answer is a list: where each entry has its body
};
constexpr char kLegacyPath[] = "/_template";
constexpr char kScriptsPath[] = "/_scripts";
constexpr char kPipelinesPath[] = "/_ingest/pipeline";
constexpr char kComponentsPath[] = "/_component_template";
/// Later ones refer to earlier ones.
constexpr TemplateKind kTemplateKinds[] = {
    {kScriptsPath, can::kStoredScripts},
    {kPipelinesPath, can::kPipelines},
    {kLegacyPath, {model::kAllVersions, model::kAllVersions}},
    {kComponentsPath, can::kComposableTemplates, "component_template"},
    {"/_index_template", can::kComposableTemplates, "index_template"},
};

Array patterns_of(const Json& body) {
  const Json& single = json_at(body, {"template"});
  return single.is_string() ? Array(1, single) : array_at(body, {"index_patterns"});
}

bool is_built_in(std::string_view name, const Json& body) {
  const Array patterns = patterns_of(body);
  return is_system_name(name) || name.starts_with(kMarkerPrefix) || name.starts_with(es::kNodeFilesPrefix) ||
         name.starts_with("xpack_") || is_true(body, {"_meta", "managed"}) ||
         (!patterns.empty() &&
          std::ranges::all_of(patterns, [](const Json& one) { return is_system_name(text_at(one)); }));
}

Result<Json> read_templates(const Side& side, const TemplateKind& kind) {
  if (!kind.engines.contains(side.version)) return Json();
  if (std::string_view(kind.path) == kScriptsPath) {
    ESAAS_TRY(const Json state, ask(side, "GET", "/_cluster/state/metadata?filter_path=metadata.stored_scripts"));
    Object scripts;
    for (const auto& entry : object_at(state, {"metadata", "stored_scripts"}))
      scripts[entry.key()] = Object{{"script", entry.value()}};
    return scripts;
  }
  ESAAS_TRY(Json json, ask_if_there(side, "GET", kind.path));
  if (kind.member.empty()) return json;
  Object by_name;
  for (const Json& entry : array_at(json, {std::string(kind.member) + "s"}))
    by_name[text_at(entry, {"name"})] = json_at(entry, {kind.member});
  return by_name;
}

/// Null if the target's engine cannot express it.
Json translate_legacy(const Translation& how, const Json& body) {
  Object result{{"order", number_at(body, {"order"})},
                {"settings", how.settings(flat_settings(json_at(body, {"settings"})))},
                {"aliases", how.aliases(json_at(body, {"aliases"}))}};
  const Array patterns = patterns_of(body);
  if (can::kTemplatePatterns.contains(how.to)) {
    result["index_patterns"] = patterns;
    if (!json_at(body, {"version"}).is_null()) result["version"] = json_at(body, {"version"});
  } else if (patterns.size() == 1) {
    result["template"] = patterns[0];
  } else {
    return {};
  }
  const Object types = can::kMappingTypes.contains(how.from) ? object_at(body, {"mappings"})
                                                             : Object{{"_default_", object_at(body, {"mappings"})}};
  if (types.size() > 1 && !can::kSeveralTypes.contains(how.to)) return {};
  Object mappings;
  for (const auto& type : types) {
    if (can::kMappingTypes.contains(how.to)) {
      mappings[how.type(type.key())] = how.mapping(type.value());
    } else {
      mappings = how.mapping(type.value());
    }
  }
  result["mappings"] = mappings;
  return result;
}

Result<CopiedTemplate> copy_template(const Side& from, const Side& to, std::span<const std::string> tiers,
                                     const TemplateKind& kind, const std::string& name, const Json& original) {
  const std::string path = kind.path + path_of(name);
  Notes notes;
  Object fields = object_at(original);
  for (const char* key : {"created_date", "created_date_millis", "modified_date", "modified_date_millis"})
    fields.erase(key);
  // The products name different options there, and refuse those of the other.
  if (fields.contains("data_stream") && model::engine_product(from.version) != model::engine_product(to.version) &&
      is_one_of(text_at(original, {"data_stream", "timestamp_field", "name"}), {"", "@timestamp"}))
    fields["data_stream"] = Object();
  Json body = fields;
  if (std::string_view(kind.path) == kLegacyPath) {
    ESAAS_TRY(const Json existing, ask_if_there(to, "GET", path));
    Notes unused;
    const Json back = translate_legacy({to.version, from.version, unused}, json_at(existing, {name}));
    body = translate_legacy({from.version, to.version, notes, tiers}, original);
    // The source's template is a translation of the target's, which is the better one.
    if (!back.is_null() && back == translate_legacy({from.version, from.version, unused}, original))
      return CopiedTemplate{original, notes};
  }
  if (body.is_null() || !kind.engines.contains(to.version))
    return CopiedTemplate{original, {}, path.substr(1) + " is left out: the target's engine cannot express it."};
  ESAAS_TRY(const auto answer, to.request("PUT", path, serialize(body)));
  if (answer.status == 400 || answer.status == 500)
    return CopiedTemplate{original, {}, path.substr(1) + " is left out: the target rejects it."};
  if (answer.status != 200)
    return fail(ErrorCode::kUnavailable, "the target answered " + std::to_string(answer.status) + " to PUT " + path);
  return CopiedTemplate{original, notes};
}

/// The source's definitions by path, and those of them that are to be copied.
struct Selection {
  std::map<std::string, Json> all;
  std::set<std::string> wanted;

  void add(const std::string& path) {
    const auto found = all.find(path);
    if (found != all.end() && wanted.insert(path).second) add_references(found->second);
  }

  /// A name with a placeholder may stand for any pipeline that begins like it.
  void add_pipeline(std::string_view name) {
    const std::string path = kPipelinesPath + path_of(name.substr(0, name.find("{{")));
    if (!name.contains("{{")) return add(path);
    for (auto one = all.lower_bound(path); one != all.end() && one->first.starts_with(path); ++one) add(one->first);
  }

  void add_references(const Json& body) {
    for (const Json& item : array_at(body)) add_references(item);
    for (const Json& name : array_at(body, {"composed_of"})) add(kComponentsPath + path_of(string_at(name)));
    for (const auto& entry : object_at(body)) {
      const std::string_view key = entry.key();
      if (key.ends_with("default_pipeline") || key.ends_with("final_pipeline")) add_pipeline(string_at(entry.value()));
      if (key == "pipeline") add_pipeline(string_at(entry.value(), {"name"}));
      if (key == "script") add(kScriptsPath + path_of(string_at(entry.value(), {"id"})));
      add_references(entry.value());
    }
  }
};

/// `by_kind` has the answers of read_templates.
std::set<std::string> wanted_paths(const std::map<std::string, Json>& by_kind, const Inventory& source) {
  Selection selection;
  std::vector<std::string> own;
  for (const auto& [kind, all] : by_kind) {
    for (const auto& entry : object_at(all)) {
      selection.all[kind + path_of(entry.key())] = entry.value();
      if (!is_built_in(entry.key(), entry.value())) own.push_back(kind + path_of(entry.key()));
    }
  }
  for (const std::string& path : own) selection.add(path);
  for (const auto& [name, index] : source.indices) {
    if (!index.is_system()) selection.add_references(index.settings);
  }
  return std::move(selection.wanted);
}

/// A newer engine brings its own version of a built-in definition, which must not be replaced by an older one.
Result<bool> has_newer(const Side& to, const TemplateKind& kind, std::string_view name, const Json& original) {
  if (json_at(original, {"version"}).is_null()) return false;
  ESAAS_TRY(const Json all, read_templates(to, kind));
  return number_at(all, {name, "version"}, INT64_MIN) > number_at(original, {"version"});
}

}  // namespace

Result<void> forget_missing_templates(const Side& to, CopiedTemplates& copied) {
  for (const TemplateKind& kind : kTemplateKinds) {
    const auto is_of_kind = [&](const auto& entry) { return entry.first.starts_with(kind.path); };
    if (std::ranges::none_of(copied, is_of_kind)) continue;
    ESAAS_TRY(const Json all, read_templates(to, kind));
    std::set<std::string> present;
    for (const auto& entry : object_at(all)) present.insert(kind.path + path_of(entry.key()));
    std::erase_if(copied, [&](const auto& entry) { return is_of_kind(entry) && !present.contains(entry.first); });
  }
  return {};
}

Result<void> copy_templates(const Side& from, const Side& to, const Inventory& source,
                            std::span<const std::string> tiers, CopiedTemplates& copied) {
  std::map<std::string, Json> by_kind;
  for (const TemplateKind& kind : kTemplateKinds) {
    ESAAS_TRY(by_kind[kind.path], read_templates(from, kind));
  }
  const std::set<std::string> wanted = wanted_paths(by_kind, source);
  std::vector<std::pair<std::string, bool>> gone;
  for (const TemplateKind& kind : kTemplateKinds) {
    for (const auto& entry : object_at(by_kind[kind.path])) {
      const std::string path = kind.path + path_of(entry.key());
      if (!wanted.contains(path)) continue;
      CopiedTemplate& known = copied[path];
      if (known.original == entry.value()) continue;
      const bool built_in = known.is_built_in = is_built_in(entry.key(), entry.value());
      ESAAS_TRY(const bool stays, built_in ? has_newer(to, kind, entry.key(), entry.value()) : false);
      if (stays) {
        known = {entry.value(), {path.substr(1) + " keeps the newer version that the target has."}};
      } else {
        ESAAS_TRY(known, copy_template(from, to, tiers, kind, entry.key(), entry.value()));
      }
      known.is_built_in = built_in;
    }
    for (const auto& [path, known] : copied) {
      if (path.starts_with(kind.path) && !wanted.contains(path))
        gone.emplace_back(path, kind.engines.contains(to.version) && !known.is_built_in);
    }
  }
  std::ranges::reverse(gone);
  for (const auto& [path, deletes] : gone) {
    if (deletes) {
      const auto deleted = ask_if_there(to, "DELETE", path);
      if (failed_with(deleted, ErrorCode::kInvalidArgument)) continue;  // still in use
      ESAAS_CHECK(deleted);
    }
    copied.erase(path);
  }
  return {};
}

Result<void> compare_templates(const Side& from, const Side& to, Parity& parity) {
  for (const TemplateKind& kind : kTemplateKinds) {
    if (std::string_view(kind.path) != kLegacyPath && kind.member != "index_template") continue;
    ESAAS_TRY(const Json wanted, read_templates(from, kind));
    ESAAS_TRY(const Json actual, read_templates(to, kind));
    for (const auto& entry : object_at(actual)) {
      if (is_built_in(entry.key(), entry.value()) || object_at(wanted).contains(entry.key())) continue;
      const std::string body = serialize(entry.value());
      const bool refuses_writes = body.contains(R"("dynamic":"strict")") || body.contains(R"("required":true)");
      (refuses_writes ? parity.obstacles : parity.notes)
          .insert((kind.path + path_of(entry.key())).substr(1) + " is on the target only, and " +
                  (refuses_writes ? "makes new indices refuse some writes." : "shapes new indices."));
    }
  }
  return {};
}

}  // namespace esaas::copy
