// How OpenSearch is started. Its security plugin fills its index from files at the first start, and knows the
// controller by its certificate, which works without that index.

#include <fmt/format.h>

#include <array>

#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/launch_dialect_v5.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

struct SecurityFile {
  std::string_view name;
  std::string_view type;
  std::string_view content = {};
};

/// A right that is added here needs an entry in role_additions (rest/security.h), for the clusters that exist.
constexpr std::array kSecurityFiles{
    SecurityFile{"config", "config", R"(config:
  dynamic:
    do_not_fail_on_forbidden: true
    authc:
      basic:
        http_enabled: true
        order: 0
        http_authenticator: {type: basic, challenge: true}
        authentication_backend: {type: intern})"},
    SecurityFile{"roles", "roles", R"(esaas_reader:
  tenant_permissions: [{tenant_patterns: [global_tenant], allowed_actions: [kibana_all_read]}]
  cluster_permissions: [cluster_composite_ops_ro, cluster_monitor, "indices:data/read/scroll*",
                        "indices:data/read/search/template*", "indices:data/read/msearch/template"]
  index_permissions:
  - index_patterns: ["*"]
    allowed_actions: [read, indices_monitor, "indices:admin/get", "indices:admin/mappings/get", "indices:admin/aliases/get",
                      "indices:admin/shards/search_shards", "indices:admin/validate/query*", "indices:admin/analyze*",
                      "indices:admin/data_stream/get"]
esaas_writer:
  tenant_permissions: [{tenant_patterns: [global_tenant], allowed_actions: [kibana_all_write]}]
  cluster_permissions: [cluster_composite_ops, cluster_monitor, "indices:data/read/scroll*",
                        "indices:data/read/search/template*", "indices:data/read/msearch/template",
                        "cluster:admin/script/*", "cluster:admin/scripts/painless/execute",
                        "cluster:admin/search/pipeline/*", "cluster:admin/tasks/cancel",
                        cluster_manage_index_templates, cluster_manage_pipelines]
  index_permissions: [{index_patterns: ["*"], allowed_actions: [indices_all]}]
esaas_admin:
  tenant_permissions: [{tenant_patterns: [global_tenant], allowed_actions: [kibana_all_write]}]
  cluster_permissions: ["*"]
  index_permissions: [{index_patterns: ["*"], allowed_actions: ["*"]}])"},
    SecurityFile{"roles_mapping", "rolesmapping"},
    SecurityFile{"internal_users", "internalusers"},
    SecurityFile{"action_groups", "actiongroups"},
    SecurityFile{"tenants", "tenants"},
    SecurityFile{"nodes_dn", "nodesdn"},
    SecurityFile{"allowlist", "allowlist", "config: {enabled: false}"},
    SecurityFile{"whitelist", "whitelist", "config: {enabled: false}"},
};

/// Where the plugins of OpenSearch keep their state and credentials. Only they and the controller get at them.
constexpr const char* kPluginsIndices =
    ".plugins-*,.opendistro-alerting-config,.opendistro-alerting-alert*,.opendistro-anomaly-*,.opendistro-reports-*,"
    ".opendistro-ism-config,.opendistro-asynchronous-search-response*,.opensearch-notifications-*,.opensearch-"
    "notebooks,"
    ".opensearch-observability,.opensearch-knn-models,.ql-datasources,.replication-metadata-store,.geospatial-ip2geo-"
    "data*";

class LaunchDialectOpenSearch final : public LaunchDialectAfter7 {
 protected:
  std::vector<std::string> roles(const LaunchInput& input) const override {
    std::vector<std::string> roles;
    if (input.master_eligible)
      roles.emplace_back(can::kClusterManager.contains(input.version) ? "cluster_manager" : "master");
    if (input.holds_data) roles.emplace_back("data");
    return roles;
  }

  NodeSettings settings(const LaunchInput& input, const Artifact& artifact) const override {
    NodeSettings settings = LaunchDialectAfter7::settings(input, artifact);
    for (auto& [key, value] : settings) {
      if (key == "cluster.initial_master_nodes" && can::kClusterManager.contains(input.version))
        key = "cluster.initial_cluster_manager_nodes";
    }
    return settings;
  }

  NodeSettings security_settings() const override {
    NodeSettings settings{{"plugins.security.system_indices.enabled", "true"},
                          {"plugins.security.system_indices.indices", kPluginsIndices}};
    for (const std::string_view layer : {"http", "transport"}) {
      const std::string prefix = fmt::format("plugins.security.ssl.{}.", layer);
      settings.insert(settings.end(), {{prefix + "pemkey_filepath", "node.key"},
                                       {prefix + "pemcert_filepath", "node.crt"},
                                       {prefix + "pemtrustedcas_filepath", "ca.crt"}});
    }
    settings.insert(settings.end(), {{"plugins.security.ssl.http.enabled", "true"},
                                     {"plugins.security.ssl.transport.resolve_hostname", "false"},
                                     {"plugins.security.nodes_dn", fmt::format("CN={}", kNodeName)},
                                     {"plugins.security.authcz.admin_dn", fmt::format("CN={}", kControllerName)},
                                     {"plugins.security.restapi.roles_enabled", "esaas_admin"},
                                     {"plugins.security.allow_default_init_securityindex", "true"}});
    return settings;
  }

  std::string security(const LaunchInput& input) const override {
    const std::string plugin = fmt::format(R"("$home"/plugins/{})", kSecurityPlugin);
    if (!input.secure)
      return "if [ -d " + plugin + " ]; then echo 'plugins.security.disabled: true' >> conf/opensearch.yml; fi && ";
    // The plugin's own files hold demo users with public passwords.
    std::string text = "if [ ! -d " + plugin +
                       " ]; then echo 'ERROR: The security plugin is missing: add opensearch-security to the plugins "
                       "of this version in the catalogue, or set security = false there.' >&2; exit 1; fi && "
                       "rm -rf conf/opensearch-security && mkdir conf/opensearch-security && ";
    for (const auto& [name, type, content] : kSecurityFiles) {
      text += write_file(fmt::format("conf/opensearch-security/{}.yml", name),
                         fmt::format("_meta: {{type: {}, config_version: 2}}\n{}", type, content));
    }
    return text + write_credentials();
  }

  NodeSettings environment(const LaunchInput&, const Artifact& artifact) const override {
    if (artifact.java_home.empty()) return {};
    return {{"JAVA_HOME", artifact.java_home}, {"OPENSEARCH_JAVA_HOME", artifact.java_home}};
  }
  std::string_view exports() const override {
    return R"( OPENSEARCH_PATH_CONF="$PWD"/conf OPENSEARCH_TMPDIR="$PWD"/tmp)";
  }
  /// As the vendor's own start script does. Without its native libraries, building a vector index ends the process.
  std::string_view before_start() const override {
    return R"(if [ -d "$home"/plugins/opensearch-knn/lib ]; then )"
           R"(export LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}$home/plugins/opensearch-knn/lib"; fi && )";
  }
  std::string_view plugin_tool() const override { return R"("$home"/bin/opensearch-plugin install --batch)"; }
};

}  // namespace

const LaunchDialect& launch_dialect_opensearch() {
  static const LaunchDialectOpenSearch dialect;
  return dialect;
}

}  // namespace esaas::es
