// X-Pack security, from Elasticsearch 6.8 on. The controller is in the file realm, which works without a master and
// without the security index.

#include <fmt/format.h>

#include "reconcilers/engines/launch/launch_dialect_v5.h"
#include "reconcilers/engines/launch/secured.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

constexpr std::string_view kRolesFile = R"(esaas_reader:
  cluster: [monitor, "cluster:admin/analyze"]
  indices: [{names: ["*"], privileges: [read, view_index_metadata, monitor, "indices:admin/analyze*"]}]
  applications: [{application: "kibana-.kibana", privileges: [read], resources: ["*"]}]
esaas_writer:
  cluster: [monitor, manage_index_templates, manage_pipeline, manage_ilm, "cluster:admin/script/*",
            "cluster:admin/analyze", "cluster:admin/tasks/cancel"]
  indices: [{names: ["*"], privileges: [all]}]
  applications: [{application: "kibana-.kibana", privileges: [all], resources: ["*"]}]
esaas_admin:
  cluster: [all]
  indices: [{names: ["*"], privileges: [all], allow_restricted_indices: true}]
  applications: [{application: "*", privileges: ["*"], resources: ["*"]}])";

}  // namespace

NodeSettings LaunchDialectV6::security_settings() const {
  NodeSettings settings{{"xpack.security.enabled", "true"}};
  // Its password would be a seed in the node's keystore.
  settings.emplace_back("xpack.security.authc.reserved_realm.enabled", "false");
  for (const std::string_view layer : {"http", "transport"}) {
    const std::string prefix = fmt::format("xpack.security.{}.ssl.", layer);
    settings.insert(settings.end(), {{prefix + "enabled", "true"},
                                     {prefix + "key", "node.key"},
                                     {prefix + "certificate", "node.crt"},
                                     {prefix + "certificate_authorities", "ca.crt"}});
  }
  return settings;
}

std::string LaunchDialectV6::security(const LaunchInput& input) const {
  if (!input.secure) return {};
  // Each node resolves roles itself, and the old nodes of an adopted cluster know only the built-in ones.
  return fmt::format(
             R"(echo "{0}:${1}" > conf/users && printf '%s:{0}\n' esaas_admin superuser > conf/users_roles && )",
             kControllerName, kControllerHashVariable) +
         write_file("conf/roles.yml", kRolesFile) + write_credentials();
}

}  // namespace esaas::es
