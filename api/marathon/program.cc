#include "api/marathon/program.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "core/commands/checks.h"
#include "core/model/engine.h"

namespace esaas::marathon {
namespace {

bool is_secret_name(const std::string& name) {
  static const RE2 kSecret(R"((?i)pass|pwd|secret|token|credential|auth|jaas|key($|[^a-z])|(^|[^a-z])pw$)");
  return RE2::PartialMatch(name, kSecret);
}

/// The image and the executable decide before the app's name does.
Kind kind_of(const App& app) {
  struct Sign {
    Kind kind;
    const char* programs;
    const char* names;
  };
  constexpr std::array kSigns{
      Sign{Kind::kGraphite, "es2graphite", "es2graphite"},
      Sign{Kind::kKibana, "kibana", "kibana|es-dashboard"},
      Sign{Kind::kProxy, "bamboo|haproxy|marathon-lb", "bamboo|haproxy|marathon-lb"},
      Sign{Kind::kUnknown, "curator|exporter|cerebro|kopf", "curator|exporter|cerebro|kopf|head|hq|backup|scheduler"},
      Sign{Kind::kElasticsearch, "elasticsearch|opensearch",
           "es-(master|data|client|node)[a-z]*|elasticsearch|opensearch"},
      Sign{Kind::kIndexer, "logstash", "logstash"}};
  // The framework mesos/elasticsearch: its app only launches the nodes.
  if (mentions(app.image, "(^|/)mesos/elasticsearch(-scheduler)?($|[:@])") ||
      mentions(app.image + " " + app.command, "elasticsearch-(mesos-)?scheduler|--elasticsearch(Nodes|Ram|Cpu)\\b"))
    return Kind::kScheduler;
  for (const Sign& sign : kSigns) {
    if (mentions(leaf_of(app.image), fmt::format("(^|-)({})(-oss)?($|[:@])", sign.programs)) ||
        mentions(app.command, fmt::format(R"((^[ "]*|bin/)({})(\.py)?($|[ "]))", sign.programs)))
      return sign.kind;
  }
  const auto named = std::ranges::find_if(kSigns, [&](const Sign& sign) { return is_named(app, sign.names); });
  return named == kSigns.end() ? Kind::kUnknown : named->kind;
}

std::string version_of(const App& app) {
  static const RE2 kEngine(R"(\b(elasticsearch|opensearch|es)(?:-oss)?[-:]v?(\d+\.\d+\.\d+))");
  std::string product;
  std::string number;
  const std::string text = app.image + " " + command::joined(app.files) + " " + app.command;
  if (!RE2::PartialMatch(text, kEngine, &product, &number)) return "";
  return product == "opensearch" ? product + " " + number : number;
}

}  // namespace

bool mentions(std::string_view text, const std::string& pattern) {
  return RE2::PartialMatch({text.data(), text.size()}, "(?i)" + pattern);
}

bool is_named(const App& app, const std::string& words) {
  return mentions(leaf_of(app.id), "(^|[^a-z])(" + words + ")($|[^a-z])");
}

std::string dns_label(std::string_view text, std::size_t length_max) {
  std::string label;
  for (const char c : text) {
    if (command::is_upper(c) || command::is_lower(c) || command::is_digit(c)) {
      label += static_cast<char>(c | 0x20);
    } else if (!label.empty() && label.back() != '-') {
      label += '-';
    }
  }
  if (!label.empty() && command::is_digit(label.front())) label.insert(0, "es-");
  label.resize(std::min(label.size(), length_max));
  if (label.ends_with('-')) label.pop_back();
  return label;
}

Program::Program(App definition) : app(std::move(definition)), kind(kind_of(app)), version(version_of(app)) {
  const std::vector<std::string> words = words_of(app.command);
  for (const std::string& word : words) command_ += " " + word;
  if (kind != Kind::kElasticsearch) return;
  // Variables that common images turn into settings.
  static const Texts kAliases{
      {"CLUSTER_NAME", "cluster.name"}, {"NODE_MASTER", "node.master"}, {"NODE_DATA", "node.data"}};
  for (const auto& [name, value] : app.env) {
    if (name.ends_with("JAVA_OPTS")) read_settings(words_of(value));
    const auto alias = kAliases.find(name.starts_with("ES_") ? name.substr(3) : name);
    if (alias == kAliases.end() && !name.contains('.')) continue;
    settings[alias == kAliases.end() ? name : alias->second] = value;
    variables_read.insert(name);
  }
  read_settings(words);
  if (!version.empty()) return;
  if (const std::string named = find(nullptr, "(ES|ELASTICSEARCH)_VERSION"); model::parse_engine(named))
    version = named;
}

std::vector<std::string> Program::words_of(std::string_view line) {
  static const RE2 kVariable(R"(^(\$\w+|\$\{\w+\}))");
  std::vector<std::string> words(1);
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    std::string use;
    if (c == '\\' && quote != '\'' && i + 1 < line.size()) {
      if (line[++i] != '\n') words.back() += line[i];
    } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
      quote = quote == 0 ? c : '\0';
    } else if (quote == 0 && std::string_view(" \t\r\n;&|").contains(c)) {
      if (!words.back().empty()) words.emplace_back();
    } else if (c == '$' && RE2::PartialMatch({&line[i], line.size() - i}, kVariable, &use)) {
      const auto known = app.env.find(use[1] == '{' ? use.substr(2, use.size() - 3) : use.substr(1));
      const bool is_filled = known != app.env.end() && is_plain(known->first, known->second);
      words.back() += is_filled ? known->second : use;
      i += use.size() - 1;
    } else {
      words.back() += c;
    }
  }
  return words;
}

void Program::read_settings(const std::vector<std::string>& words) {
  static const RE2 kJoined(R"((?s)(?:-Des\.|-E ?|--)(?:default\.)?([\w-]+\.[\w.-]+|processors)=(.*))");
  static const RE2 kApart(R"(--\w+\.[\w.-]+)");
  static const RE2 kSeveral(R"(\s(-D|-E|-X|--)\w)");
  for (std::size_t i = 0; i < words.size(); ++i) {
    std::string word = words[i];
    // The script of `sh -c`, or a variable with several options.
    if (RE2::PartialMatch(word, kSeveral)) {
      if (const auto inner = words_of(word); inner.size() > 1 && inner.front().size() < word.size())
        read_settings(inner);
      continue;
    }
    if (i + 1 < words.size() && (word == "-E" || RE2::FullMatch(word, kApart)))
      word += (word == "-E" ? "" : "=") + words[++i];
    std::string key;
    std::string value;
    if (RE2::FullMatch(word, kJoined, &key, &value)) settings[key] = value;
  }
}

bool Program::is_plain(const std::string& name, const std::string& value) const {
  static const RE2 kSuspect(R"((?i)[$`]|:\S*@|://\S*\?|(pass|secret|token|key)\w*\s*[=:])");
  constexpr std::size_t kSecretLengthMin = 6;  // "true" or "1" in AUTH_ENABLED is none
  if (value.empty() || is_secret_name(name) || RE2::PartialMatch(value, kSuspect)) return false;
  return std::ranges::none_of(app.env, [&](const auto& variable) {
    return variable.second.size() >= kSecretLengthMin && value.contains(variable.second) &&
           is_secret_name(variable.first);
  });
}

std::string Program::setting(const std::string& key) const {
  const auto found = settings.find(key);
  return found != settings.end() && is_plain(key, found->second) ? found->second : "";
}

std::string Program::find(const char* pattern, const char* variables) {
  if (std::string found; pattern != nullptr) {
    const RE2 compiled(pattern);
    if (RE2::PartialMatch(command_, compiled, &found) && is_plain("", found)) return found;
    for (const auto& [name, value] : app.env) {
      if (RE2::PartialMatch(value, compiled, &found) && is_plain(name, found)) return found;
    }
  }
  for (const auto& [name, value] : app.env) {
    if (!RE2::FullMatch(name, variables) || !is_plain(name, value)) continue;
    variables_read.insert(name);
    return value;
  }
  return "";
}

}  // namespace esaas::marathon
