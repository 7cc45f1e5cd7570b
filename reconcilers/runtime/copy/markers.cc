#include "reconcilers/runtime/copy/markers.h"

#include "core/model/capabilities.h"

namespace esaas::copy {

Result<std::set<std::string>> read_marker(const Side& side, const std::string& name) {
  const std::string id = kMarkerPrefix + name;
  ESAAS_TRY(const Json json, ask_if_there(side, "GET", "/_template/" + id));
  std::set<std::string> words;
  for (const auto& alias : object_at(json, {id, "aliases"})) words.emplace(alias.key());
  return words;
}

Result<void> write_marker(const Side& side, const std::string& name, const std::set<std::string>& words) {
  const std::string id = kMarkerPrefix + name;
  if (words.empty()) {
    ESAAS_CHECK(ask_if_there(side, "DELETE", "/_template/" + id));
    return {};
  }
  Object aliases;
  for (const std::string& word : words) aliases[word] = Object();
  const char* pattern = can::kTemplatePatterns.contains(side.version) ? "index_patterns" : "template";
  ESAAS_CHECK(ask(side, "PUT", "/_template/" + id, Object{{pattern, "." + id}, {"aliases", aliases}}));
  return {};
}

}  // namespace esaas::copy
