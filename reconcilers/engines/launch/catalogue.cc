#include "reconcilers/engines/launch/catalogue.h"

#include "core/model/capabilities.h"

namespace esaas::es {

const Artifact* Catalogue::find(std::string_view version) const {
  const auto found = artifacts.find(version);
  return found == artifacts.end() ? nullptr : &found->second;
}

std::set<std::string> Catalogue::versions() const {
  std::set<std::string> versions;
  for (const auto& [version, artifact] : artifacts) versions.insert(version);
  return versions;
}

std::set<std::string> Catalogue::secured() const {
  std::set<std::string> versions;
  for (const auto& [version, artifact] : artifacts) {
    if (artifact.has_security && can::kSecurity.contains(version)) versions.insert(version);
  }
  return versions;
}

std::map<std::string, std::string, std::less<>> Catalogue::repository_roots() const {
  std::map<std::string, std::string, std::less<>> roots;
  for (const auto& [version, artifact] : artifacts) {
    if (!artifact.repository_root.empty()) roots.emplace(version, artifact.repository_root);
  }
  return roots;
}

std::set<std::pair<std::string, std::string>> Catalogue::plugins() const {
  std::set<std::pair<std::string, std::string>> plugins;
  for (const auto& [version, artifact] : artifacts) {
    for (const auto& [name, plugin] : artifact.plugins) plugins.emplace(version, name);
  }
  return plugins;
}

}  // namespace esaas::es
