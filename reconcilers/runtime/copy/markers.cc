#include "reconcilers/runtime/copy/markers.h"

#include "core/model/capabilities.h"

namespace esaas::copy {

// Where a catch-all template of the owner would block a legacy template, a marker is a component template. One that an
// earlier ESaaS wrote there counts until the next write.

Result<std::set<std::string>> read_marker(const Side& side, const std::string& name) {
  const std::string id = kMarkerPrefix + name;
  std::set<std::string> words;
  if (can::kRefuseLegacyTemplates.contains(side.version)) {
    ESAAS_TRY(const Json json, ask_if_there(side, "GET", "/_component_template/" + id));
    for (const Json& one : array_at(json, {"component_templates"})) {
      for (const auto& alias : object_at(one, {"component_template", "template", "aliases"}))
        words.emplace(alias.key());
    }
    if (!words.empty()) return words;
  }
  ESAAS_TRY(const Json json, ask_if_there(side, "GET", "/_template/" + id));
  for (const auto& alias : object_at(json, {id, "aliases"})) words.emplace(alias.key());
  return words;
}

Result<void> write_marker(const Side& side, const std::string& name, const std::set<std::string>& words) {
  const std::string id = kMarkerPrefix + name;
  const bool is_component = can::kRefuseLegacyTemplates.contains(side.version);
  Object aliases;
  for (const std::string& word : words) aliases[word] = Object();
  if (!words.empty() && !is_component) {
    const char* pattern = can::kTemplatePatterns.contains(side.version) ? "index_patterns" : "template";
    ESAAS_CHECK(ask(side, "PUT", "/_template/" + id, Object{{pattern, "." + id}, {"aliases", aliases}}));
    return {};
  }
  if (!words.empty())
    ESAAS_CHECK(ask(side, "PUT", "/_component_template/" + id, Object{{"template", Object{{"aliases", aliases}}}}));
  ESAAS_CHECK(ask_if_there(side, "DELETE", "/_template/" + id));
  if (words.empty() && is_component) ESAAS_CHECK(ask_if_there(side, "DELETE", "/_component_template/" + id));
  return {};
}

}  // namespace esaas::copy
