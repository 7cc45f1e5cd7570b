// How Elasticsearch 8 and 9 are started: native data tiers, and X-Pack security with the controller in the file realm,
// which works without a master and without the security index.

#include <fmt/format.h>

#include "reconcilers/effects/elasticsearch/launch_dialect_v5.h"
#include "reconcilers/effects/elasticsearch/security.h"
#include "reconcilers/effects/elasticsearch/shell_text.h"

namespace esaas::es {
namespace {

constexpr std::string_view kRolesFile = R"(esaas_reader:
  cluster: [monitor]
  indices: [{names: ["*"], privileges: [read, view_index_metadata, monitor]}]
esaas_writer:
  cluster: [monitor, manage_index_templates, manage_pipeline, manage_ilm]
  indices: [{names: ["*"], privileges: [all]}]
esaas_admin:
  cluster: [all]
  indices: [{names: ["*"], privileges: [all], allow_restricted_indices: true}])";

class LaunchDialectV8 final : public LaunchDialectAfter7 {
 protected:
  std::vector<std::string> roles(const LaunchInput& input) const override {
    std::vector<std::string> roles;
    if (input.master_eligible) roles.emplace_back("master");
    if (input.holds_data) roles.push_back(input.tier.empty() ? "data" : "data_" + input.tier);
    if (input.holds_data) roles.emplace_back("transform");
    if (input.tier == "hot") roles.emplace_back("data_content");
    return roles;
  }

  NodeSettings settings(const LaunchInput& input, const Artifact& artifact) const override {
    NodeSettings settings = LaunchDialectAfter7::settings(input, artifact);
    settings.emplace_back("xpack.security.enabled", flag(input.secure));
    settings.emplace_back("xpack.security.autoconfiguration.enabled", "false");
    if (!input.secure) return settings;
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

  std::string security(const LaunchInput& input) const override {
    if (!input.secure) return {};
    return fmt::format(R"(echo "{0}:${1}" > conf/users && echo esaas_admin:{0} > conf/users_roles && )",
                       kControllerName, kControllerHashVariable) +
           write_file("conf/roles.yml", kRolesFile) + write_credentials();
  }

  /// It ignores JAVA_HOME.
  std::string prepare(const LaunchInput& input, const Artifact& artifact) const override {
    return R"({ [ -d "$home"/jdk ] || export ES_JAVA_HOME="${ES_JAVA_HOME:-$JAVA_HOME}"; } && )" +
           LaunchDialectAfter7::prepare(input, artifact);
  }
};

}  // namespace

const LaunchDialect& launch_dialect_v8() {
  static const LaunchDialectV8 dialect;
  return dialect;
}

}  // namespace esaas::es
