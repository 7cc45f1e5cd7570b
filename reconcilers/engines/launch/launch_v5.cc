#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "reconcilers/engines/launch/launch_dialect_v5.h"

namespace esaas::es {
namespace {

/// In place of the class that looks names up in directories: one of that name that can do nothing. Log4j leaves it out,
/// and says so on stderr.
constexpr std::string_view kNoDirectoryLookup =
    R"(mkdir -p conf/first/org/apache/logging/log4j/core/lookup && )"
    R"(printf '\312\376\272\276\000\000\000\062\000\005\001\000\057org/apache/logging/log4j/core/lookup/JndiLookup)"
    R"(\007\000\001\001\000\020java/lang/Object\007\000\003\000\041\000\002\000\004\000\000\000\000\000\000\000\000' )"
    R"(> conf/first/org/apache/logging/log4j/core/lookup/JndiLookup.class && )"
    R"(export ES_JAVA_OPTS="-Xbootclasspath/a:$PWD/conf/first $ES_JAVA_OPTS" && )";

/// Each log file rolls over by size and keeps three predecessors. The distributions keep gigabytes of each, or every
/// day for ever. An audit log, which only an owner turns on, keeps its own configuration.
constexpr std::string_view kBoundLogs =
    R"(sed -i -E -e /audit_rolling/b -e '/^appender\.\w+\.(policies\.(time|size)|strategy\.(type|max|fileIndex))/d' )"
    R"(-e 's/%d\{yyyy-MM-dd\}(-%i)?\./%i./' -e 's/^(appender\.\w+\.)type *= *RollingFile.*/&)"
    R"(\n\1policies.size.type=SizeBasedTriggeringPolicy\n\1policies.size.size=32MB)"
    R"(\n\1strategy.type=DefaultRolloverStrategy\n\1strategy.max=3/' conf/log4j2.properties && )";

/// Log4j writes what comes from outside and looks nothing up in it. From 2.10 on there is a property for that, from 2.7
/// on a word in the pattern; 5.1 to 6.3 have 2.7 to 2.9, and 5.0 has neither.
std::string copy_logging(std::string_view version) {
  std::string text = R"(sed 's/m%n/m{nolookups}%n/' "$home"/config/log4j2.properties > conf/log4j2.properties && )";
  text += kBoundLogs;
  if (can::kAlwaysLookUpInLogs.contains(version)) text += kNoDirectoryLookup;
  return text;
}

/// Until 5.x a volume may hold CLUSTER/nodes, which 6.x refuses to start on. It becomes `nodes` in one step, so that an
/// end at any point leaves either the one or the other. A start of 6.x that was refused has left a `nodes` behind that
/// holds nothing but its lock and its id; whatever else is there is kept, and nobody starts. @FROM@: CLUSTER.
constexpr std::string_view kMoveNodesUp =
    R"(if [ -d "$volume"/@FROM@/nodes ] && ! rmdir "$volume"/@FROM@/nodes 2>/dev/null; then if [ -e "$volume"/nodes ]; then )"
    R"sh(if [ -n "$(find "$volume"/nodes ! -type d ! -name node.lock ! -name 'node-*.st' )sh"
    R"sh(2>&1 | head -n 1)" ]; then )sh"
    R"(echo "ERROR: Both $volume/@FROM@/nodes and $volume/nodes hold data of Elasticsearch. Nothing was changed: )"
    R"(move the one that is not wanted out of the volume." >&2; exit 1; fi; rm -rf "$volume"/nodes || exit 1; fi; )"
    R"(mv -T "$volume"/@FROM@/nodes "$volume"/nodes || exit 1; fi && )"
    R"(if [ -d "$volume"/@FROM@ ]; then rmdir "$volume"/@FROM@ || exit 1; fi && )";

/// Off loopback Elasticsearch holds a node against its bootstrap checks, which take no serial collector.
bool is_loopback(std::string_view host) { return host.starts_with("127.") || host == "localhost" || host == "::1"; }

}  // namespace

NodeSettings LaunchDialectV5::settings(const LaunchInput& input, const Artifact& artifact) const {
  NodeSettings settings = common_settings(input, artifact);
  const NodeSettings attributes = attribute_settings(input);
  settings.insert(settings.end(), attributes.begin(), attributes.end());
  const NodeSettings roles = role_settings(input);
  settings.insert(settings.end(), roles.begin(), roles.end());
  const NodeSettings configuration = configuration_settings();
  settings.insert(settings.end(), configuration.begin(), configuration.end());
  const NodeSettings discovery = discovery_settings(input, artifact);
  settings.insert(settings.end(), discovery.begin(), discovery.end());
  settings.emplace_back(transport_port_key(), std::to_string(input.place.transport_port()));
  // With the kernel's defaults, a client on a dead machine counts as connected for over two hours, and so long a former
  // source would not follow. These end its connection after two minutes.
  if (can::kTuneKeepAlive.contains(input.version)) {
    settings.insert(settings.end(),
                    {{"http.tcp.keep_idle", "60"}, {"http.tcp.keep_interval", "10"}, {"http.tcp.keep_count", "6"}});
  }
  if (const std::uint32_t awaited = awaited_data_nodes(input); awaited != 0)
    settings.emplace_back("gateway.recover_after_data_nodes", std::to_string(awaited));
  const NodeSettings secured = input.secure ? security_settings() : NodeSettings();
  settings.insert(settings.end(), secured.begin(), secured.end());
  return settings;
}

NodeSettings LaunchDialectV5::role_settings(const LaunchInput& input) const {
  return {{"node.master", std::string(flag(input.master_eligible))},
          {"node.data", std::string(flag(input.holds_data))}};
}

NodeSettings LaunchDialectV5::configuration_settings() const {
  return {{"path.conf", std::string(kSandbox) + "/conf"}};
}

NodeSettings LaunchDialectV5::discovery_settings(const LaunchInput& input, const Artifact& artifact) const {
  NodeSettings settings{// A second process on the same volume would start with an empty folder of its own and look
                        // like a node that lost its data; this makes it refuse to start.
                        {"node.max_local_storage_nodes", "1"},
                        {"discovery.zen.ping.unicast.hosts", fmt::format("{}", fmt::join(input.seed_hosts, ","))},
                        {"discovery.zen.minimum_master_nodes", std::to_string(input.minimum_master_nodes)}};
  // As in 2.x: that no two masters are elected does not rest on this.
  if (artifact.profile == Profile::kSmall) settings.emplace_back("discovery.zen.ping_timeout", "500ms");
  return settings;
}

std::vector<std::string> LaunchDialectV5::own_jvm_options() const {
  // What early 5.x reaches into is closed from Java 16 on; Java 8 knows no such option and is told to bear it.
  return {"-XX:+IgnoreUnrecognizedVMOptions", "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED", "-Djdk.io.permissionsUseCanonicalPath=true"};
}

std::string LaunchDialectV5::arrange_volume(const LaunchInput&) const { return {}; }

std::string LaunchDialectV6::arrange_volume(const LaunchInput& input) const {
  // 6.x never runs a cluster of that name, and 5.x keeps what it makes anew in `nodes`.
  if (input.cluster == "nodes") return {};
  std::string text(kMoveNodesUp);
  constexpr std::string_view kFrom = "@FROM@";
  for (auto at = text.find(kFrom); at != std::string::npos; at = text.find(kFrom, at)) {
    text.replace(at, kFrom.size(), input.cluster);  // it has no character that the shell reads
  }
  return text;
}

std::string_view LaunchDialectV5::exports() const {
  return R"( ES_JVM_OPTIONS="$PWD"/conf/jvm.options CONF_DIR="$PWD"/conf)";
}

std::vector<std::string> LaunchDialectV6::own_jvm_options() const {
  // From Java 9 on dates are written in another way unless it is asked for the old one.
  return {"9-:-Djava.locale.providers=COMPAT", "-Dlog4j2.formatMsgNoLookups=true"};
}

std::string_view LaunchDialectV6::exports() const { return R"( ES_PATH_CONF="$PWD"/conf ES_TMPDIR="$PWD"/tmp)"; }

std::string LaunchDialectV5::prepare(const LaunchInput& input, const Artifact& artifact) const {
  const bool small = artifact.profile == Profile::kSmall;
  std::vector<std::string> options{fmt::format("-Xms{}m", heap_mib(input.resources)),
                                   fmt::format("-Xmx{}m", heap_mib(input.resources))};
  const bool is_serial = small && is_loopback(model::bound_address_of(input.place));
  options.emplace_back(is_serial ? "-XX:+UseSerialGC" : "-XX:+UseG1GC");
  if (small) {
    options.insert(options.end(), {"-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"});
  } else {
    options.emplace_back("-XX:+AlwaysPreTouch");
  }
  options.insert(options.end(), {"-Xss1m", "-Djava.awt.headless=true", "-Dfile.encoding=UTF-8", "-Djna.nosys=true",
                                 "-Dio.netty.noUnsafe=true", "-Dio.netty.noKeySetOptimization=true",
                                 "-Dio.netty.recycler.maxCapacityPerThread=0", "-Dlog4j.shutdownHookEnabled=false",
                                 "-Dlog4j2.disable.jmx=true", "-XX:+ExitOnOutOfMemoryError"});
  const auto own = own_jvm_options();
  options.insert(options.end(), own.begin(), own.end());
  // The bootstrap checks ask for as many files as the agent allows at the most.
  std::string text = arrange_volume(input) + R"sh(ulimit -S -n "$(ulimit -H -n)" && mkdir -p conf logs tmp && )sh" +
                     copy_logging(input.version) +
                     fmt::format(": > conf/{}.yml && ", model::engine_product(input.version));
  // The serial collector lets garbage fill the heap, so the breaker would refuse requests of a healthy node.
  if (is_serial && can::kBreakOnRealMemory.contains(input.version)) {
    text += fmt::format("echo 'indices.breaker.total.use_real_memory: false' >> conf/{}.yml && ",
                        model::engine_product(input.version));
  }
  text +=
      fmt::format(R"(printf '%s\n' '{}' "-Djava.io.tmpdir=$PWD/tmp" "-Djna.tmpdir=$PWD/tmp" > conf/jvm.options && )",
                  fmt::join(options, "' '"));
  text += fmt::format("export{} && ", exports());
  std::string own_program =
      follows_links() ? R"(rm -rf program && mkdir program && for part in "$home"/*; do case "${part##*/}" in )"
                        R"(bin|plugins) cp -R "$part" program/;; *) ln -s "$part" program/;; esac; done && )"
                      : R"(rm -rf program && cp -R "$home" program && )";
  own_program += R"(mkdir -p program/plugins && chmod -R u+w program && home=$PWD/program)";
  if (!input.plugins.empty()) return text + own_program + " && ";
  // The engine would try to create the folder, and packages leave out what is empty.
  return text + R"(if [ ! -d "$home"/plugins ]; then )" + own_program + "; fi && ";
}

NodeSettings LaunchDialectV5::environment(const LaunchInput&, const Artifact& artifact) const {
  if (artifact.java_home.empty()) return {};
  return {{"JAVA_HOME", artifact.java_home}};
}

const LaunchDialect& launch_dialect_v5() {
  static const LaunchDialectV5 dialect;
  return dialect;
}

const LaunchDialect& launch_dialect_v6() {
  static const LaunchDialectV6 dialect;
  return dialect;
}

}  // namespace esaas::es
