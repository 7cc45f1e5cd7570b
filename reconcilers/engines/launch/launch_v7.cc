// How Elasticsearch 7.x differs from 5.x and 6.x: a cluster that has never had a master is told once who elects it, and
// nobody counts masters any more.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reconcilers/engines/launch/launch_dialect_v5.h"

namespace esaas::es {

NodeSettings LaunchDialectV7::discovery_settings(const LaunchInput& input, const Artifact&) const {
  NodeSettings settings{{"discovery.seed_hosts", fmt::format("{}", fmt::join(input.seed_hosts, ","))}};
  if (!input.initial_master_nodes.empty()) {
    settings.emplace_back("cluster.initial_master_nodes",
                          fmt::format("{}", fmt::join(input.initial_master_nodes, ",")));
  }
  return settings;
}

NodeSettings LaunchDialectV7::environment(const LaunchInput& input, const Artifact& artifact) const {
  NodeSettings environment = LaunchDialectV6::environment(input, artifact);
  // Wins over the Java that the distribution brings along.
  if (!artifact.java_home.empty()) environment.emplace_back("ES_JAVA_HOME", artifact.java_home);
  return environment;
}

NodeSettings LaunchDialectAfter7::role_settings(const LaunchInput& input) const {
  // Nodes before had these two by default.
  std::vector<std::string> all{"ingest", "remote_cluster_client"};
  for (std::string& role : roles(input)) all.push_back(std::move(role));
  return {{"node.roles", fmt::format("{}", fmt::join(all, ","))}};
}

std::string LaunchDialectAfter7::prepare(const LaunchInput& input, const Artifact& artifact) const {
  // Heap, collector and paths are ours. Properties, modules, agents and the files of bundled plugins are the release's
  // own, as is the tuning of G1 that keeps the circuit breaker from tripping early. An image may name its home in the
  // environment, which would hide a node's own plugins.
  const char* tools =
      artifact.profile == Profile::kSmall
          ? "export CLI_JAVA_OPTS=-XX:TieredStopAtLevel=1 OPENSEARCH_JAVA_OPTS=-XX:TieredStopAtLevel=1 && "
          : "";
  return LaunchDialectV7::prepare(input, artifact) + tools +
         R"sh(unset OPENSEARCH_HOME && sed -E -n '/tmpdir/d; /^([0-9-]+:)?-(D|-add-|javaagent|XX:CompileCommand|)sh"
         R"sh(XX:G1ReservePercent|XX:InitiatingHeapOccupancyPercent)/p' )sh"
         R"sh("$home"/config/jvm.options >> conf/jvm.options && )sh"
         R"sh(for part in "$home"/config/*; do case "${part##*/}" in *.yml|jvm.options*|log4j2.properties|*.keystore) ;; )sh"
         R"sh(*) cp -R "$part" conf/ || :;; esac; done && chmod -R u+w conf && )sh";
}

const LaunchDialect& launch_dialect_v7() {
  static const LaunchDialectV7 dialect;
  return dialect;
}

}  // namespace esaas::es
