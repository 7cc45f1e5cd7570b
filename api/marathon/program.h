#pragma once
// Program: what an app runs and how that is configured, as far as its definition shows. No shell is run. Pure.

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/marathon/export.h"

namespace esaas::marathon {

enum class Kind : std::uint8_t { kUnknown, kElasticsearch, kKibana, kProxy, kGraphite, kIndexer, kScheduler };

class Program {
 public:
  explicit Program(App definition);

  /// Empty when it is not set, or not plain.
  [[nodiscard]] std::string setting(const std::string& key) const;
  /// The pattern's first group in the command or in a variable, else the variable whose name matches `variables`.
  /// Empty when there is none that is plain.
  std::string find(const char* pattern, const char* variables);
  /// Whether a value may be shown and stored: it is complete, and neither it nor its name suggests a secret.
  [[nodiscard]] bool is_plain(const std::string& name, const std::string& value) const;

  App app;
  Kind kind = Kind::kUnknown;
  std::string version;  ///< of Elasticsearch, from the image or an archive
  Texts settings;       ///< of Elasticsearch; may hold secrets
  std::set<std::string> variables_read;

 private:
  std::vector<std::string> words_of(std::string_view line);
  void read_settings(const std::vector<std::string>& words);

  std::string command_;  ///< without quotes, and with its variables filled in
};

/// Whether the pattern occurs in the text, in any letter case.
bool mentions(std::string_view text, const std::string& pattern);
/// Whether one of the alternatives is a whole word of the app's own name.
bool is_named(const App& app, const std::string& words);
std::string dns_label(std::string_view text, std::size_t length_max);

}  // namespace esaas::marathon
