#include "core/commands/setting_names.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "core/commands/checks.h"

namespace esaas::command {
namespace {

constexpr std::array<std::string_view, 4> kStrippedPrefixes{"default", "force", "es", "elasticsearch"};
/// Even a relative value of these leaves the node's folders: it starts at the program, which nodes share.
constexpr std::array<std::string_view, 4> kAlwaysFiles{"pidfile", "node.pidfile", "config", "plugin.types"};
/// The last word of a key whose value is a path.
constexpr std::array<std::string_view, 20> kFileWords{"authorities", "certificate", "command", "conf",       "config",
                                                      "dir",         "directory",   "file",    "filepath",   "files",
                                                      "folder",      "home",        "key",     "keystore",   "keytab",
                                                      "location",    "path",        "paths",   "truststore", "urls"};

bool leaves_folder(std::string_view path) {
  path.remove_prefix(std::min(path.find_first_not_of(" [\"'"), path.size()));
  // The engine replaces ${NAME} by a variable of its environment.
  return path.starts_with('/') || path.starts_with('~') || path.contains("file:") || path.contains("..") ||
         path.contains("${");
}

}  // namespace

std::string canonical_key(std::string_view key) {
  std::string canonical;
  for (const auto range : key | std::views::split('.')) {
    const std::string_view part(range.begin(), range.end());
    if (std::ranges::all_of(part, is_digit) || (canonical.empty() && std::ranges::contains(kStrippedPrefixes, part)))
      continue;
    if (!canonical.empty()) canonical += '.';
    for (const char c : part) {
      if (is_upper(c) && !canonical.empty() && is_lower(canonical.back())) canonical += '_';
      canonical += is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
    }
  }
  return canonical;
}

bool names_secret(std::string_view key) {
  if (key.starts_with("index.analysis.")) return false;  // their owner names them
  constexpr std::array<std::string_view, 4> kSecretWords{"password", "passphrase", "secret", "access_key"};
  return std::ranges::any_of(kSecretWords, [key](std::string_view word) { return key.contains(word); });
}

bool names_foreign_file(const model::Setting& setting) {
  const std::string key = canonical_key(setting.key());
  // Elasticsearch 2 takes the appenders of its log from its settings: any class, and any file.
  if (std::ranges::contains(kAlwaysFiles, std::string_view(key)) || key.starts_with("path.") ||
      key.starts_with("appender."))
    return true;
  // Attributes are labels, and a bucket's base path is none of the machine.
  if (key.starts_with("node.attr.") || key.ends_with("base_path")) return false;
  if (!std::ranges::contains(kFileWords, std::string_view(key).substr(key.find_last_of("._") + 1)) &&
      !key.contains(".files."))
    return false;
  return std::ranges::any_of(std::string_view(setting.value()) | std::views::split(','),
                             [](const auto& one) { return leaves_folder(std::string_view(one.begin(), one.end())); });
}

}  // namespace esaas::command
