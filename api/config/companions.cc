#include "api/config/companions.h"

#include <re2/re2.h>

#include <algorithm>

#include "api/config/shipped.h"
#include "api/config/sources.h"
#include "core/commands/checks.h"
#include "core/commands/companions.h"
#include "core/commands/validate.h"
#include "reconcilers/companions/built_in.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/companions/values.h"

namespace esaas::api::config {
namespace {

constexpr char kLabelPattern[] = "[a-z][a-z0-9-]{0,39}";
/// A launch is one argument of the shell, and Linux limits one to 128 KiB. The rest is left for values.
constexpr std::size_t kLaunchBytesMax = 64 * 1024;

bool all_match(const std::vector<std::string>& texts, const char* pattern) {
  return std::ranges::all_of(texts, [&](const std::string& text) { return re2::RE2::FullMatch(text, pattern); });
}

/// Of tables that each have a unique name. `read` takes the other keys.
template <typename Item, typename Read>
std::vector<Item> read_named(const toml::array* array, const char* prefix, const char* pattern,
                             std::vector<Mistake>& mistakes, Read read) {
  std::vector<Item> items;
  if (array == nullptr) return items;
  for (const auto& node : *array) {
    TableReader reader(node.as_table(), prefix, mistakes);
    Item item;
    reader.text("name", item.name);
    if (!re2::RE2::FullMatch(item.name, pattern)) reader.mistake("name", std::string("must match ") + pattern);
    if (std::ranges::count(items, item.name, &Item::name) != 0) reader.mistake("name", "is listed twice");
    read(reader, *node.as_table(), item);
    reader.done();
    items.push_back(std::move(item));
  }
  return items;
}

/// The first of `choices` when the key is absent.
std::string read_choice(TableReader& reader, std::string_view key, const std::vector<std::string>& choices) {
  std::string value = choices.front();
  reader.text(key, value);
  if (std::ranges::count(choices, value) == 0) reader.mistake(key, "must be one of " + command::joined(choices));
  return value;
}

void read_kafka(TableReader& reader, const std::filesystem::path& directory, model::KafkaCluster& kafka) {
  read_kafka_access(reader, directory, kafka);
  reader.texts("tenants", kafka.tenants);
  if (kafka.tenants.empty()) reader.mistake("tenants", "is missing: list who may read its topics, or [\"*\"] for all");
}

void read_program_source(TableReader& reader, model::ProgramSource& source) {
  reader.text("program", source.program);
  reader.text("uri", source.uri);
  reader.text("sha256", source.sha256);
  reader.text("image", source.image);
  check_sha256(reader, source.sha256);
  check_image(reader, source.image);
  if (source.uri.empty() != source.sha256.empty()) reader.mistake("sha256", "and uri must be given together");
  if (!source.uri.empty() && !source.image.empty()) reader.mistake("image", "cannot be combined with uri");
}

void read_parameter(TableReader& reader, const toml::table& table, model::CompanionParameter& parameter) {
  reader.text("description", parameter.description);
  reader.text("pattern", parameter.pattern);
  reader.flag("destination", parameter.is_destination);
  reader.text("default", parameter.default_value.emplace());
  if (!table.contains("default")) parameter.default_value.reset();
  if (const re2::RE2 pattern(parameter.pattern, re2::RE2::Quiet); !pattern.ok()) {
    reader.mistake("pattern", "is not a valid regular expression: " + pattern.error());
  } else if (parameter.default_value && !parameter.accepts(*parameter.default_value)) {
    reader.mistake("default", "must match " + parameter.pattern);
  }
}

void read_health(TableReader& reader, model::HealthCheck& health) {
  using Type = model::HealthCheck::Type;
  const std::string type = read_choice(reader, "health", {"process", "tcp", "http"});
  health.type = type == "http" ? Type::kHttp : type == "tcp" ? Type::kTcp : Type::kProcess;
  reader.text("health_path", health.path);
  if (!re2::RE2::FullMatch(health.path, "/[!-~]*")) reader.mistake("health_path", "must be a path such as /health");
  if (health.path != "/" && type != "http") reader.mistake("health_path", "needs health = \"http\"");
  health.ready_after = std::chrono::seconds(reader.number("ready_after_s", 3, 0, 300));
}

void read_needs(TableReader& reader, model::CompanionKind& kind) {
  using Access = model::CompanionAccess;
  reader.flag("kafka", kind.consumes_kafka);
  const std::string access = read_choice(reader, "access", {"monitor", "none", "read", "write", "read_write"});
  kind.access = access == "none"         ? Access::kNone
                : access == "read"       ? Access::kRead
                : access == "write"      ? Access::kWrite
                : access == "read_write" ? Access::kReadWrite
                                         : Access::kMonitor;
  reader.text("index_parameter", kind.index_parameter);
  if (!kind.index_parameter.empty() &&
      std::ranges::count(kind.parameters, kind.index_parameter, &model::CompanionParameter::name) == 0) {
    reader.mistake("index_parameter", "must name one of the parameters");
  }
  reader.texts("engines", kind.engines);
  if (!all_match(kind.engines, R"((elasticsearch|opensearch)( \d+(\.\d+){0,2})?)")) {
    reader.mistake("engines", "must list names such as opensearch, elasticsearch 7 or elasticsearch 6.8");
  }
  const auto number = [&](std::string_view key, std::uint32_t& value, std::uint32_t least, std::uint32_t most) {
    value = static_cast<std::uint32_t>(reader.number(key, value, least, most));
  };
  number("cpus_milli", kind.cpus_milli, command::kCpusMilliMin, command::kCpusMilliMax);
  number("mem_mib", kind.mem_mib, command::kMemMibMin, command::kMemMibMax);
  number("disk_mib", kind.disk_mib, command::kDiskMibMin, command::kDiskMibMax);
  number("kill_grace_ms", kind.kill_grace_ms, 100, 600'000);
  if (const auto most = reader.number("instances_max", 0, 1, command::kInstancesMax); most != 0)
    kind.instances_max = static_cast<std::uint32_t>(most);
}

/// What a job needs. The parameters that it brings have fixed names, by which commands and reconcilers find them.
void read_job_needs(TableReader& reader, model::CompanionKind& kind) {
  const auto add = [&](const char* key, model::CompanionParameter parameter) {
    if (std::ranges::count(kind.parameters, parameter.name, &model::CompanionParameter::name) != 0)
      reader.mistake(key, "brings the parameter " + parameter.name + ", which is listed too");
    kind.parameters.insert(kind.parameters.begin(), std::move(parameter));
  };
  reader.flag("artifact", kind.has_artifact);
  if (kind.has_artifact) {
    add("artifact", {model::kChecksumParameter, "The SHA-256 of that file, as sha256sum prints it.", "[0-9a-f]{64}"});
    add("artifact", {model::kArtifactParameter, "The URL of the job's file.", R"((https?://|file:///)\S+)"});
  }
  reader.text("sibling", kind.sibling_kind);
  // Two instances that need each other's addresses would restart each other for ever.
  if (kind.sibling_kind == kind.name) reader.mistake("sibling", "must be another kind");
  if (!kind.sibling_kind.empty())
    add("sibling", {model::kSiblingParameter, "The name of the companion that it works for.", kLabelPattern});
}

void read_folder_root(TableReader& reader, model::CompanionKind& kind) {
  reader.text("folder_root", kind.folder_root);
  if (!kind.folder_root.empty() && !re2::RE2::FullMatch(kind.folder_root, R"(/[\w./@+-]+)"))
    reader.mistake("folder_root", "must be an absolute path without spaces");
}

void read_own_kind(TableReader& reader, model::CompanionKind& kind, std::vector<Mistake>& mistakes) {
  reader.text("description", kind.description);
  reader.text("command", kind.command);
  if (kind.command.empty()) reader.mistake("command", "is missing: set the shell command that runs the program");
  kind.parameters = read_named<model::CompanionParameter>(reader.tables("parameters"), "companion.parameters.",
                                                          "[a-z][a-z0-9_]{0,39}", mistakes, read_parameter);
  read_job_needs(reader, kind);
  const companion::Values values = companion::values_of(kind, {});
  const auto read_file = [&](TableReader& keys, const toml::table&, model::TemplateFile& file) {
    keys.text("template", file.text);
    const auto filled = companion::fill_template(file.text, values);
    if (!filled) keys.mistake("template", "is invalid: " + filled.error().detail);
  };
  kind.files = read_named<model::TemplateFile>(reader.tables("files"), "companion.files.", R"(\w[\w.-]{0,99})",
                                               mistakes, read_file);
  read_health(reader, kind.health);
  read_needs(reader, kind);
  if (const auto launch = companion::render_launch(kind, values);
      launch && launch->command().size() > kLaunchBytesMax) {
    reader.mistake("command", "and files exceed 64 KiB: put large files into an archive");
  }
}

void check_built_in(TableReader& reader, const toml::table& table, const model::CompanionKind& kind) {
  if (kind.source.program.empty()) reader.mistake("program", "is missing: set its path in the archive or image");
  for (const auto& [key, value] : table) {
    if (re2::RE2::FullMatch(std::string(key.str()), "name|program|uri|sha256|image")) continue;
    reader.mistake(key.str(),
                   "cannot be set: " + kind.name + " is built in, and takes only program, uri, sha256 and image");
  }
}

/// The kinds of a file in kinds/, with the program and the folder that `reader` names. The first has the file's name.
std::vector<model::CompanionKind> read_shipped(std::string_view definition, const model::ProgramSource& source,
                                               TableReader& reader, std::vector<Mistake>& mistakes) {
  model::CompanionKind given;
  read_folder_root(reader, given);
  if (source.program.empty()) reader.mistake("program", "is missing: set the folder that has the distribution");
  const toml::table file = toml::parse(definition).table();
  bool lacks_folder = false;
  const auto read_kind = [&](TableReader& keys, const toml::table&, model::CompanionKind& kind) {
    read_own_kind(keys, kind, mistakes);
    kind.source = source;
    kind.command.insert(0, std::string(shipped_text("java.sh")) + file["common"].value_or(""));
    bool needs_folder = false;
    keys.flag("folder", needs_folder);
    if (needs_folder) kind.folder_root = given.folder_root;
    lacks_folder |= needs_folder && given.folder_root.empty();
  };
  auto kinds =
      read_named<model::CompanionKind>(file["companion"].as_array(), "companion.", kLabelPattern, mistakes, read_kind);
  if (lacks_folder) reader.mistake("folder_root", "is missing: set a folder for checkpoints that all agents share");
  return kinds;
}

/// The agents of the embedded Mesos are this machine, where this program need not be installed.
std::vector<model::CompanionKind> built_in_kinds_for(const MesosConfig& mesos) {
  std::vector<model::CompanionKind> kinds = companion::built_in_kinds();
  std::error_code unknown;
  const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe", unknown);
  if (mesos.embedded && !unknown)
    std::ranges::find(kinds, model::kIndexerKind, &model::CompanionKind::name)->source.program = own.string();
  return kinds;
}

}  // namespace

void read_companions(TableReader& top, const std::filesystem::path& directory, Config& config,
                     std::vector<Mistake>& mistakes) {
  config.kafkas =
      read_named<model::KafkaCluster>(top.tables("kafka"), "kafka.", kLabelPattern, mistakes,
                                      [&](TableReader& reader, const toml::table&, model::KafkaCluster& kafka) {
                                        read_kafka(reader, directory, kafka);
                                      });
  model::CompanionCatalogue built_in{.kinds = built_in_kinds_for(config.mesos)};
  const auto read_kind = [&](TableReader& reader, const toml::table& table, model::CompanionKind& kind) {
    if (kind.name == model::kHaproxyKind || kind.name == model::kKibanaKind) {
      reader.mistake("name", "is reserved: use [haproxy] or [[kibana]]");
    }
    const model::CompanionKind* known = model::find_companion_kind(&built_in, kind.name);
    if (known != nullptr) kind = *known;
    read_program_source(reader, kind.source);
    if (known != nullptr) return check_built_in(reader, table, kind);
    const std::string_view shipped = shipped_text(kind.name + ".toml");
    if (shipped.empty() || table.contains("command")) {
      read_folder_root(reader, kind);
      return read_own_kind(reader, kind, mistakes);
    }
    const std::vector<model::CompanionKind> kinds = read_shipped(shipped, kind.source, reader, mistakes);
    kind = kinds.front();
    built_in.kinds.insert(built_in.kinds.end(), kinds.begin() + 1, kinds.end());
  };
  model::CompanionCatalogue catalogue{.kafkas = config.kafkas};
  catalogue.kinds =
      read_named<model::CompanionKind>(top.tables("companion"), "companion.", kLabelPattern, mistakes, read_kind);
  for (const model::CompanionKind& kind : built_in.kinds) {
    if (kind.source.program.empty() || model::find_companion_kind(&catalogue, kind.name) != nullptr) continue;
    catalogue.kinds.push_back(kind);
  }
  std::ranges::sort(catalogue.kinds, {}, &model::CompanionKind::name);
  config.companions = std::make_shared<const model::CompanionCatalogue>(std::move(catalogue));
}

void read_kafka_access(TableReader& reader, const std::filesystem::path& directory, model::KafkaCluster& kafka) {
  reader.texts("brokers", kafka.brokers);
  if (kafka.brokers.empty() || !all_match(kafka.brokers, R"(([\w.-]+|\[[0-9a-fA-F:]+\]):\d{1,5})")) {
    reader.mistake("brokers", "must list at least one broker, each as HOST:PORT");
  }
  kafka.security_protocol =
      read_choice(reader, "security_protocol", {"plaintext", "ssl", "sasl_plaintext", "sasl_ssl"});
  kafka.sasl_mechanism = read_choice(reader, "sasl_mechanism", {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"});
  reader.text("sasl_username", kafka.sasl_username);
  std::filesystem::path ca_file, password_file, certificate_file;
  reader.path("certificate_file", certificate_file, directory);
  reader.path("ca_file", ca_file, directory);
  reader.path("password_file", password_file, directory);
  kafka.ca_file = ca_file.string();
  kafka.password_file = password_file.string();
  if (!kafka.uses_tls() && !ca_file.empty()) reader.mistake("ca_file", "needs the security_protocol ssl or sasl_ssl");
  kafka.certificate_file = certificate_file.string();
  if (!kafka.uses_tls() && !certificate_file.empty())
    reader.mistake("certificate_file", "needs the security_protocol ssl or sasl_ssl");
  const char* detail =
      kafka.uses_sasl() ? "is missing: SASL needs it" : "needs the security_protocol sasl_plaintext or sasl_ssl";
  if (kafka.uses_sasl() == kafka.sasl_username.empty()) reader.mistake("sasl_username", detail);
  if (kafka.uses_sasl() == password_file.empty()) reader.mistake("password_file", detail);
}

}  // namespace esaas::api::config
