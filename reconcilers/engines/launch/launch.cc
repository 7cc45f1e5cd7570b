#include "reconcilers/engines/launch/launch.h"

#include <algorithm>
#include <array>

#include "core/base/hash.h"
#include "core/base/paths.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/java.h"
#include "reconcilers/engines/launch/launch_dialect.h"
#include "reconcilers/engines/launch/node_files.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

constexpr std::uint32_t kHeapMibMin = 64;
constexpr std::uint32_t kHeapMibMax = 31 * 1024;

bool is_zip(const Artifact& artifact) { return artifact.uri.ends_with(".zip"); }

/// The name that a fetched archive gets when it is checked before it is unpacked.
std::string archive_name(const Artifact& artifact) {
  return is_zip(artifact) ? "elasticsearch.zip" : "elasticsearch.tar.gz";
}

std::string option(std::string_view prefix, std::string_view key, std::string_view value) {
  std::string text = " " + std::string(prefix) + std::string(key) + "=";
  for (const std::string_view variable : {kSandbox, kVolume}) {
    if (!value.starts_with(variable)) continue;
    text += "\"" + std::string(variable) + "\"";
    value.remove_prefix(variable.size());
    if (value.empty()) return text;
  }
  return text + shell_word(value);
}

/// The agent unpacks by itself unless the archive is to be checked first.
std::string unpack(const Artifact& artifact) {
  if (artifact.sha256.empty()) return {};
  const std::string archive = archive_name(artifact);
  return "echo " + shell_word(artifact.sha256 + "  " + archive) + " | sha256sum --check --quiet - && " +
         (is_zip(artifact) ? "unzip -q -o " + archive : "tar --extract --gzip --no-same-owner --file " + archive) +
         " && ";
}

struct Spoken {
  model::Engines by;
  const LaunchDialect& (*dialect)();
};
constexpr std::array kDialects{
    Spoken{{{{2}, {3}}}, launch_dialect_v2},  Spoken{{{{5}, {6}}}, launch_dialect_v5},
    Spoken{{{{6}, {7}}}, launch_dialect_v6},  Spoken{{{{7}, {8}}}, launch_dialect_v7},
    Spoken{{{{8}, {10}}}, launch_dialect_v8}, Spoken{{{}, {{1}, {4}}}, launch_dialect_opensearch},
};

const LaunchDialect* dialect_of(std::string_view version) {
  const auto found = std::ranges::find_if(kDialects, [&](const Spoken& one) { return one.by.contains(version); });
  return found == kDialects.end() ? nullptr : &found->dialect();
}

std::string home_of(const std::string& version, const Artifact& artifact) {
  if (!artifact.directory.empty()) return artifact.directory;
  const std::string product(model::engine_product(version));
  return artifact.image.empty() ? product + "-" + std::string(model::engine_number(version)) : "/usr/share/" + product;
}

/// One plugin and where its archive is.
struct PluginSource {
  std::string name;
  std::string uri;  ///< empty: the tool knows one of this name
  std::string sha256;
  /// A checked archive is fetched by the agent under this name. What is not checked is left to the tool, whose words
  /// then say what is wrong with the address.
  std::string file;
  bool is_fetched_by_task = false;
};

bool is_plain(std::string_view text, std::string_view besides) {
  return std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || besides.contains(c);
  });
}

/// kInvalidArgument: the tool of 2.x gives its arguments to the shell once more.
Result<std::vector<PluginSource>> plugin_sources(const LaunchInput& input, const Artifact& artifact) {
  std::vector<PluginSource> sources;
  for (const model::Plugin& plugin : input.plugins) {
    PluginSource source{plugin.name(), plugin.uri(), plugin.sha256(), {}};
    if (const auto known = artifact.plugins.find(plugin.name());
        source.uri.empty() && known != artifact.plugins.end()) {
      source.uri = known->second.uri;
      source.sha256 = known->second.sha256;
    }
    if (source.name.empty() || !is_plain(source.name, "._-") || !is_plain(source.uri, "._-~:/?#@!&=+,%") ||
        !is_plain(source.sha256, "")) {
      return fail(ErrorCode::kInvalidArgument,
                  "Plugin \"" + source.name + "\" has invalid characters in its name or address.");
    }
    if (source.uri.empty()) source.sha256.clear();
    if (source.uri.starts_with('/')) source.uri.insert(0, "file://");
    // A container does not see the agent's files.
    const bool is_out_of_reach = !artifact.image.empty() && source.uri.starts_with("file:");
    if (!source.sha256.empty() || is_out_of_reach) source.file = "plugin-" + std::to_string(sources.size()) + ".zip";
    source.is_fetched_by_task =
        input.is_confined && artifact.image.empty() && !source.file.empty() && !plugin.uri().empty();
    sources.push_back(std::move(source));
  }
  return sources;
}

/// A failure shows when the archive is checked.
std::string fetch_command(const PluginSource& plugin) {
  const std::string path = local_path_of(plugin.uri);
  const std::string fetch = path.empty() ? "curl --fail --silent --show-error --location --max-time 300 --url " +
                                               shell_word(plugin.uri) + " --output"
                                         : "cp " + shell_word(path);
  return "{ " + fetch + " " + plugin.file + " || :; } && ";
}

/// A shell function `plugin NAME SOURCE SHA256` that installs one, and never fails: what went wrong first becomes an
/// attribute of the node. An archive that holds another plugin than it should is not kept.
constexpr std::string_view kInstallPlugin =
    R"(failed= && plugin() { before=$(echo @FOLDER@/*); )"
    R"(words='ERROR: The archive does not have the SHA-256 that it should have.'; )"
    R"(if [ -z "$3" ] || echo "$3  $2" | sha256sum --check --status -; then )"
    R"(words=$(timeout 300 @TOOL@ "${3:+file://$PWD/}$2" 2>&1 </dev/null) && [ -d @FOLDER@/"$1" ] && return 0; fi; )"
    R"(for other in @FOLDER@/*; do if [ -d "$other" ]; then case " $before " in *" $other "*) ;; )"
    R"(*) rm -rf "$other" && words="ERROR: The archive holds plugin ${other##*/}.";; esac; fi; done; )"
    R"(echo "Plugin $1 is not installed: $words" >&2; [ -z "$failed" ] || return 0; failed=yes; )"
    R"(line=$(printf '%s\n' "$words" | grep -m 1 -E '^ERROR|Exception' || printf '%s\n' "$words" | tail -n 1); )"
    R"(line=$(printf '%s' "$line" | tr -c 'A-Za-z0-9 ._:/()[]-' ' ' | tr -s ' ' | cut -c 1-200); )"
    R"(echo "@ATTRIBUTE@: \"$1: $line\"" >> conf/@PRODUCT@.yml; } && )";

/// EKS sets the variable in the Pods of a service account that has a role.
constexpr std::string_view kLinkWebIdentity =
    R"({ [ -z "$AWS_WEB_IDENTITY_TOKEN_FILE" ] || { mkdir -p conf/repository-s3 && )"
    R"(ln -sf "$AWS_WEB_IDENTITY_TOKEN_FILE" conf/repository-s3/aws-web-identity-token-file; }; } && )";

/// A Pod cannot raise the limit, and with less the engine refuses to start.
constexpr std::string_view kAvoidMmap =
    R"sh({ [ "$(cat /proc/sys/vm/max_map_count)" -ge 262144 ] || { )sh"
    R"(echo "WARNING: vm.max_map_count is below 262144 on this machine, so indices are read without mmap." >&2 && )"
    R"(echo "node.store.allow_mmap: false" >> conf/@PRODUCT@.yml; }; } && )";

/// Runs what is in brackets before it as `$node`, and looks for a socket of that process, or of its child (8.x on),
/// that listens on the HTTP port: neighbours on other addresses of the machine may have the same one. /proc needs no
/// tool that an agent could lack.
constexpr std::string_view kJudge =
    R"( & node=$!; port=$(printf %04X @PORT@); while kill -0 $node 2>/dev/null; do )"
    R"(for socket in $(sed -n "s/^ *[0-9]*: [0-9A-F]*:$port 0*:0000 0A [^ ]* [^ ]* [^ ]* *[0-9]* *[0-9]* \([0-9]*\) .*/\1/p" )"
    R"(/proc/net/tcp /proc/net/tcp6 2>/dev/null); do )"
    R"(for pid in $node $(grep -ls "^PPid:.$node\$" /proc/[0-9]*/status | cut -d/ -f3); do )"
    R"(if ls -l /proc/$pid/fd 2>/dev/null | grep -q -F "socket:[$socket]"; then kill -9 $node $pid; exit 0; fi; done; done; )"
    R"(sleep 0.1; done; wait $node; status=$?; [ $status != 0 ] || status=1; exit $status)";

/// What the agent fetches: the archive or the image, and plugins that are checked.
void add_sources(const LaunchInput& input, const Artifact& artifact, const std::vector<PluginSource>& plugins,
                 model::LaunchSpec& spec) {
  if (artifact.image.empty()) {
    model::LaunchUri& uri = *spec.add_uris();
    uri.set_uri(artifact.uri);
    uri.set_extract(artifact.sha256.empty());
    if (!artifact.sha256.empty()) uri.set_output_file(archive_name(artifact));
    uri.set_cache(true);
  } else {
    spec.mutable_container()->set_image(artifact.image);
    spec.mutable_command()->insert(0, "cd \"$MESOS_SANDBOX\" || exit 1; ");
    if (!artifact.repository_root.empty()) {
      model::EnvironmentVariable& mounted = *spec.add_environment();
      mounted.set_name("ESAAS_REPOSITORIES");
      mounted.set_value(artifact.repository_root + "/" + input.tenant);
    }
  }
  for (const PluginSource& plugin : plugins) {
    if (plugin.file.empty() || plugin.is_fetched_by_task) continue;
    model::LaunchUri& archive = *spec.add_uris();
    archive.set_uri(plugin.uri);
    archive.set_output_file(plugin.file);
    archive.set_cache(true);
  }
}

/// The group's own settings win over ours. Elasticsearch 5 and later take no setting twice.
void drop_overridden(NodeSettings& settings, const std::vector<model::Setting>& by) {
  std::erase_if(settings, [&](const auto& own) {
    return std::ranges::any_of(by, [&](const model::Setting& one) { return one.key() == own.first; });
  });
}

}  // namespace

std::uint32_t heap_mib(const model::Resources& resources) {
  return std::clamp(resources.mem_mib() / 2, kHeapMibMin, kHeapMibMax);
}

std::uint32_t awaited_data_nodes(const LaunchInput& input) {
  const auto& engines = input.is_full_restart ? can::kPromoteByVersion : can::kPromoteStaleCopies;
  const bool waits = input.master_eligible && input.nodes_with_shards > 1 && engines.contains(input.version);
  return waits ? input.nodes_with_shards : 0;
}

NodeSettings LaunchDialect::common_settings(const LaunchInput& input, const Artifact& artifact) {
  NodeSettings settings{{"cluster.name", input.cluster},
                        {"node.name", input.node},
                        {"network.host", model::bound_address_of(input.place)},
                        {"http.port", std::to_string(input.place.http_port())},
                        {"path.data", std::string(kVolume)},
                        {"path.logs", std::string(kSandbox) + "/logs"}};
  if (model::platform_kind(input.place).isolates_tasks)
    settings.emplace_back("network.publish_host", model::address_of(input.place));
  // Elasticsearch takes no repository outside of it: what other tenants have kept there is none of its business.
  if (!artifact.repository_root.empty()) {
    settings.emplace_back("path.repo", artifact.repository_root + "/" + input.tenant);
  }
  return settings;
}

std::string_view LaunchDialect::flag(bool value) { return value ? "true" : "false"; }

NodeSettings LaunchDialect::attribute_settings(const LaunchInput& input) const {
  NodeSettings settings;
  if (!input.tier.empty()) settings.emplace_back(std::string(attribute_prefix()) + "tier", input.tier);
  if (input.place.zone().empty()) return settings;
  settings.emplace_back(std::string(attribute_prefix()) + "zone", input.place.zone());
  if (input.zone_aware) settings.emplace_back("cluster.routing.allocation.awareness.attributes", "zone");
  return settings;
}

Result<model::LaunchSpec> LaunchDialect::render(const LaunchInput& input, const Artifact& artifact) const {
  const std::string home = home_of(input.version, artifact);
  const std::string product(model::engine_product(input.version));
  ESAAS_TRY(const std::vector<PluginSource> plugins, plugin_sources(input, artifact));
  model::LaunchSpec spec;
  std::string& command = *spec.mutable_command();
  // The agent may link the volume, and an unpacked archive that tasks share, into the sandbox. The Java security
  // manager goes by real paths, so the node is told those.
  if (refuses_root()) {
    command = "if [ \"$(id -u)\" = 0 ]; then echo " +
              shell_word(model::engine_title(input.version) + " never runs as root: set task_user to another user.") +
              " >&2; exit 1; fi && ";
  }
  command += unpack(artifact) + (input.place.transient() ? "mkdir -p data && " : "") +
             "volume=$(readlink -f data) && home=$(readlink -f " + shell_word(home) + ") && " +
             choose_java(input.version, artifact) + prepare(input, artifact);
  if (!plugins.empty()) {
    std::string function = replaced(std::string(kInstallPlugin), "@FOLDER@", plugin_folder());
    function = replaced(function, "@TOOL@", plugin_tool());
    function = replaced(function, "@PRODUCT@", product);
    command += replaced(function, "@ATTRIBUTE@", std::string(attribute_prefix()) + kPluginFailure);
  }
  for (const PluginSource& plugin : plugins) {
    const std::string& from = !plugin.file.empty() ? plugin.file : plugin.uri.empty() ? plugin.name : plugin.uri;
    const char* folder = !plugin.file.empty() && plugin.sha256.empty() ? R"("file://$PWD/")" : "";
    if (plugin.is_fetched_by_task) command += fetch_command(plugin);
    command += "plugin " + shell_word(plugin.name) + " " + folder + shell_word(from) + " " + shell_word(plugin.sha256) +
               " && ";
  }
  if (input.is_rehearsal && !plugins.empty()) command += "[ -z \"$failed\" ] && ";
  command += security(input);
  command += node_files_command(input);
  if (model::platform_kind(input.place).isolates_tasks && can::kLinkedWebIdentity.contains(input.version))
    command += kLinkWebIdentity;
  if (model::platform_kind(input.place).isolates_tasks && can::kDoWithoutMmap.contains(input.version))
    command += replaced(std::string(kAvoidMmap), "@PRODUCT@", product);
  command += before_start();
  // A killed node acknowledges nothing more, and its synced translog has what it acknowledged before.
  const bool is_killed_outright = can::kLoseWritesInShutdown.contains(input.version);
  if (is_killed_outright) command += "trap '' TERM && ";
  command += "exec \"$home\"/bin/" + product;
  NodeSettings own = settings(input, artifact);
  // It elects nobody, and so nobody is waited for.
  if (input.is_rehearsal) own.emplace_back("discovery.initial_state_timeout", "0s");
  if (input.secure) keep_own_access(input, own);
  drop_overridden(own, input.settings);
  for (const model::Setting& setting : input.settings) {
    command += " " + std::string(option_prefix()) + shell_word(setting.key() + "=" + setting.value());
  }
  for (const auto& [key, value] : own) command += option(option_prefix(), key, value);
  if (input.is_rehearsal) {
    command = "(" + command + ")" + replaced(std::string(kJudge), "@PORT@", std::to_string(input.place.http_port()));
  }
  for (const auto& [name, value] : environment(input, artifact)) {
    model::EnvironmentVariable& variable = *spec.add_environment();
    variable.set_name(name);
    variable.set_value(value);
  }
  add_sources(input, artifact, plugins, spec);
  spec.set_kill_grace_ms(is_killed_outright ? 0 : input.stop_s.value_or(60) * 1000);
  return spec;
}

std::string program_of(const Catalogue& catalogue, std::string_view version) {
  constexpr std::size_t kDigits = 16;
  const Artifact* artifact = catalogue.find(version);
  if (artifact == nullptr) return {};
  std::string text;
  for (const std::string& part : {artifact->uri, artifact->sha256, artifact->directory, artifact->java_home}) {
    text += part + '\n';
  }
  text += artifact->profile == Profile::kSmall ? "small" : "production";
  text += artifact->image + artifact->java_sha256;
  return to_hex(to_bytes(blake2b_256(text))).substr(0, kDigits);
}

Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Catalogue& catalogue) {
  const Artifact* artifact = catalogue.find(input.version);
  if (artifact == nullptr) {
    return fail(ErrorCode::kNotFound, "The artifact catalogue has no " + model::engine_title(input.version) + ".");
  }
  const LaunchDialect* dialect = dialect_of(input.version);
  if (dialect == nullptr) {
    return fail(ErrorCode::kUnsupportedVersion,
                "Starting " + model::engine_title(input.version) + " is not supported.");
  }
  std::optional<Artifact> without_folder;
  if (!input.has_snapshot_folder) {
    artifact = &without_folder.emplace(*artifact);
    without_folder->repository_root.clear();
  }
  if (!input.secure) return dialect->render(input, *artifact);
  if (!artifact->has_security || !can::kSecurity.contains(input.version)) {
    return fail(ErrorCode::kUnsupportedVersion,
                "The catalogue's " + model::engine_title(input.version) + " has no security module.");
  }
  LaunchInput secured = input;
  if (artifact->plugins.contains(kSecurityPlugin) &&
      std::ranges::count(input.plugins, kSecurityPlugin, &model::Plugin::name) == 0) {
    secured.plugins.emplace_back().set_name(kSecurityPlugin);
  }
  return dialect->render(secured, *artifact);
}

}  // namespace esaas::es
