#include "reconcilers/runtime/copy/templates.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/node_files.h"
#include "reconcilers/runtime/copy/inventory.h"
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
/// Later ones refer to earlier ones.
constexpr TemplateKind kTemplateKinds[] = {
    {kScriptsPath, can::kStoredScripts},
    {"/_ingest/pipeline", can::kPipelines},
    {kLegacyPath, {model::kAllVersions, model::kAllVersions}},
    {"/_component_template", can::kComposableTemplates, "component_template"},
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

}  // namespace

Result<void> copy_templates(const Side& from, const Side& to, std::span<const std::string> tiers,
                            CopiedTemplates& copied) {
  std::vector<std::pair<std::string, bool>> gone;
  for (const TemplateKind& kind : kTemplateKinds) {
    ESAAS_TRY(const Json all, read_templates(from, kind));
    std::set<std::string> present;
    for (const auto& entry : object_at(all)) {
      if (is_built_in(entry.key(), entry.value())) continue;
      CopiedTemplate& known = copied[*present.insert(kind.path + path_of(entry.key())).first];
      if (known.original == entry.value()) continue;
      ESAAS_TRY(known, copy_template(from, to, tiers, kind, entry.key(), entry.value()));
    }
    for (const auto& [path, known] : copied) {
      if (path.starts_with(kind.path) && !present.contains(path))
        gone.emplace_back(path, kind.engines.contains(to.version));
    }
  }
  std::ranges::reverse(gone);
  for (const auto& [path, is_supported] : gone) {
    if (is_supported) {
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
