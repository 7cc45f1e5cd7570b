#include "reconcilers/companions/kibana/launch.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/upgrade_path.h"
#include "reconcilers/companions/launch.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::kibana {
namespace {

constexpr std::uint32_t kKillGraceMs = 10'000;
/// Below this the first start, which bundles the pages, does not get through.
constexpr std::uint32_t kHeapMibMin = 256;

constexpr char kSettingsFile[] = R"(server.host: "{{host}}"
server.port: {{port}}
server.basePath: "{{base_path}}"
{{#rewrites}}server.rewriteBasePath: false
{{/rewrites}}{{^hosts}}elasticsearch.url: "{{url}}"{{/hosts}}{{#hosts}}{{engine}}.hosts: ["{{url}}"]{{/hosts}}
path.data: "data"
{{#quiet}}logging.quiet: true{{/quiet}}{{^quiet}}logging.root.level: warn{{/quiet}}
{{#user}}server.ssl.enabled: true
server.ssl.certificate: "{{server_pem_file}}"
server.ssl.key: "{{server_pem_file}}"
{{engine}}.ssl.certificateAuthorities: ["{{ca_file}}"]
{{engine}}.username: "{{user}}"
{{engine}}.password: "{{password}}"
{{/user}}{{#x_pack}}status.allowAnonymous: true
xpack.security.encryptionKey: "{{password}}"
{{/x_pack}}{{#plugin}}opensearch_security.auth.unauthenticated_routes: ["/api/status"]
opensearch_security.multitenancy.enabled: false
opensearch_security.cookie.secure: true
opensearch_security.cookie.password: "{{password}}"
{{/plugin}})";

void add_security(const std::string& user, bool is_plugin, companion::Values& values) {
  const bool is_secured = !user.empty();
  values["user"] = companion::Value::text(user);
  values["x_pack"] = companion::Value::flag(is_secured && !is_plugin);
  values["plugin"] = companion::Value::flag(is_secured && is_plugin);
  values["password"] = companion::secret_if(is_secured, companion::kPasswordVariable);
  values["ca"] = companion::secret_if(is_secured, companion::kCaVariable);
  values["ca_file"] = companion::Value::text(is_secured ? "ca.crt" : "");
  values["server_pem"] = companion::secret_if(is_secured, companion::kServerPemVariable);
  values["server_pem_file"] = companion::Value::text(is_secured ? "server.pem" : "");
}

/// Commands that set $home.
std::string find_home(const Artifact& artifact, const std::string& program) {
  const std::string& given = artifact.directory;
  if (!artifact.image.empty()) return "home=" + es::shell_word(given.empty() ? "/usr/share/" + program : given) + "\n";
  // The archives before Kibana 8 add their platform to the folder's name.
  const std::string usual = es::shell_word(program + "-" + std::string(model::engine_number(artifact.version)));
  const std::string folders = given.empty() ? usual + " " + usual + "-linux-*" : es::shell_word(given);
  // An unpacked archive may be shared by tasks, and Kibana writes its bundles into it: each has a copy.
  return "for home in " + folders +
         "; do [ ! -d \"$home\" ] || break; done\nhome=$(readlink -f \"$home\")\n"
         "if [ ! -w \"$home\" ]; then cp -r \"$home\" own && chmod -R u+w own && home=\"$PWD/own\"; fi\n";
}

}  // namespace

const Artifact* choose(const Catalogue& catalogue, const std::string& version, const std::string& cluster_version) {
  if (!version.empty()) return catalogue.find(version);
  const auto found = std::ranges::find_if(
      catalogue.artifacts, [&](const auto& entry) { return entry.second.elasticsearch == cluster_version; });
  return found == catalogue.artifacts.end() ? nullptr : &found->second;
}

Result<model::LaunchSpec> render_launch(const LaunchInput& input, const Catalogue& catalogue) {
  const Artifact* artifact = choose(catalogue, input.version, input.cluster_version);
  if (artifact == nullptr) {
    return fail(ErrorCode::kNotFound, input.version.empty() ? "The configuration has no Kibana for Elasticsearch " +
                                                                  input.cluster_version + "."
                                                            : "The configuration has no Kibana " + input.version + ".");
  }
  if (!model::kibana_works_with(artifact->version, input.cluster_version)) {
    return fail(ErrorCode::kConflict,
                "Kibana " + artifact->version + " does not work with Elasticsearch " + input.cluster_version + ".");
  }
  const std::string& version = artifact->version;
  const std::string engine(model::engine_product(version));
  const std::string program = engine == "opensearch" ? "opensearch-dashboards" : "kibana";
  model::CompanionKind kind{.source = {.uri = artifact->uri, .sha256 = artifact->sha256, .image = artifact->image},
                            .files = {{"kibana.yml", kSettingsFile}},
                            .kill_grace_ms = kKillGraceMs};
  std::string& command = kind.command;
  command = "mkdir -p data\n" + find_home(*artifact, program);
  // Without security the bundled plugin would guard the status, and show a login that cannot succeed. It refuses its
  // own setting where it is not installed.
  if (engine == "opensearch" && input.user.empty()) {
    command +=
        "if [ -d \"$home\"/plugins/securityDashboards ]; then echo 'opensearch_security.enabled: false' >> kibana.yml; "
        "fi\n";
  }
  const std::uint32_t heap = std::max(input.resources.mem_mib() * 3 / 4, kHeapMibMin);
  if (artifact->node.empty()) {
    command += fmt::format("NODE_OPTIONS=--max-old-space-size={}\nexport NODE_OPTIONS\n", heap) +
               "exec \"$home\"/bin/" + program + " --config \"$PWD/kibana.yml\"\n";
  } else {
    const bool is_within = !artifact->node.starts_with('/');
    const std::string node = is_within ? "\"$home\"/" + es::shell_word(artifact->node) : es::shell_word(artifact->node);
    // Later releases have their entry point in that folder as dist.js.
    command += "cli=$home/src/cli\nif [ -f \"$cli\"/dist.js ]; then cli=$cli/dist.js; fi\n";
    command += fmt::format("exec {} --max-old-space-size={} --no-warnings \"$cli\" --config \"$PWD/kibana.yml\"\n",
                           node, heap);
  }
  companion::Values values;
  values["host"] = companion::Value::text(model::bound_address_of(input.place));
  values["port"] = companion::Value::text(std::to_string(input.place.http_port()));
  values["base_path"] = companion::Value::text(input.base_path);
  values["url"] = companion::Value::text((input.user.empty() ? "http://" : "https://") + input.elasticsearch_address);
  values["engine"] = companion::Value::text(engine);
  values["hosts"] = companion::Value::flag(can::kKibanaHosts.contains(version));
  values["rewrites"] = companion::Value::flag(can::kKibanaRewritesBasePath.contains(version));
  values["quiet"] = companion::Value::flag(can::kKibanaQuietLogging.contains(version));
  add_security(input.user, engine == "opensearch", values);
  return companion::render_launch(kind, values);
}

}  // namespace esaas::kibana
