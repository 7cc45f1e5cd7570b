// How Elasticsearch 8 and 9 are started: native data tiers, and security that is on unless it is turned off.

#include "reconcilers/engines/launch/launch_dialect_v5.h"

namespace esaas::es {
namespace {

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
    if (!input.secure) settings.emplace_back("xpack.security.enabled", "false");
    settings.emplace_back("xpack.security.autoconfiguration.enabled", "false");
    return settings;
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
