#include "reconcilers/engines/launch/launch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/reconcilers/embedded/temporary_folder.h"

namespace esaas::es {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

constexpr const char* kSha = "76594f9a9b8e4e9cc5d2b5b1c0b2e8f3a1d4c6b8e0f2a4c6d8eaf0b2c4d6e8f0";

LaunchInput input() {
  LaunchInput made;
  made.cluster = "search";
  made.node = "data-0";
  made.version = "2.3.3";
  made.master_eligible = true;
  made.holds_data = true;
  made.resources.set_mem_mib(512);
  made.place.set_hostname("127.0.1.1");
  made.place.set_http_port(31000);
  made.place.set_transport_port(31001);
  made.seed_hosts = {"127.0.1.1:31001", "127.0.1.2:31001", "127.0.1.3:31001"};
  made.minimum_master_nodes = 2;
  return made;
}

Catalogue catalogue() {
  Catalogue made;
  made.artifacts["2.3.3"].uri = "file:///cache/elasticsearch-2.3.3.tar.gz";
  made.artifacts["5.6.16"].uri = "file:///cache/elasticsearch-5.6.16.tar.gz";
  made.artifacts["6.8.23"].uri = "file:///cache/elasticsearch-6.8.23.tar.gz";
  made.artifacts["7.17.28"].uri = "file:///cache/elasticsearch-7.17.28.tar.gz";
  made.artifacts["99.0.0"].uri = "file:///cache/elasticsearch-99.0.0.tar.gz";
  return made;
}

std::string environment_of(const model::LaunchSpec& spec, std::string_view name) {
  for (const auto& variable : spec.environment()) {
    if (variable.name() == name) return variable.value();
  }
  return "(not set)";
}

TEST(LaunchText, SaysEverythingThatANodeOf2xNeeds) {
  const auto spec = render_launch(input(), catalogue());
  ASSERT_TRUE(spec.has_value());
  EXPECT_EQ(spec->command(),
            "volume=$(readlink -f data) && home=$(readlink -f 'elasticsearch-2.3.3') && "
            "mkdir -p conf logs plugins tmp && sed -e 's/dailyRollingFile/rollingFile/' "
            R"(-e 's/^\( *\)datePattern:.*/\1maxFileSize: 32MB\n\1maxBackupIndex: 3/' )"
            "\"$home\"/config/logging.yml > conf/logging.yml && "
            ": > conf/elasticsearch.yml && export ES_JAVA_OPTS=\"$ES_JAVA_OPTS "
            "-XX:+IgnoreUnrecognizedVMOptions -XX:+ExitOnOutOfMemoryError -XX:-HeapDumpOnOutOfMemoryError "
            "-Djava.io.tmpdir=$PWD/tmp\" && "
            "trap '' TERM && exec \"$home\"/bin/elasticsearch"
            " -Des.cluster.name='search' -Des.node.name='data-0' -Des.network.host='127.0.1.1'"
            " -Des.http.port='31000' -Des.path.data=\"$volume\" -Des.path.logs=\"$PWD\"'/logs'"
            " -Des.path.conf=\"$PWD\"'/conf' -Des.path.plugins=\"$PWD\"'/plugins' -Des.transport.tcp.port='31001' "
            "-Des.node.master='true'"
            " -Des.node.data='true' -Des.node.max_local_storage_nodes='1'"
            " -Des.discovery.zen.ping.multicast.enabled='false'"
            " -Des.discovery.zen.ping.unicast.hosts='127.0.1.1:31001,127.0.1.2:31001,127.0.1.3:31001'"
            " -Des.discovery.zen.minimum_master_nodes='2'");
  EXPECT_EQ(environment_of(*spec, "ES_HEAP_SIZE"), "256m");
  EXPECT_EQ(environment_of(*spec, "ES_GC_OPTS"), "-XX:+UseG1GC");
  ASSERT_EQ(spec->uris_size(), 1);
  EXPECT_TRUE(spec->uris(0).extract());
  EXPECT_EQ(spec->kill_grace_ms(), 0U) << "2.x loses acknowledged writes when it stops in good order";
}

TEST(LaunchText, NamesTheZoneAndGoesByZonesWhenAllNodesHaveOne) {
  LaunchInput in_a_zone = input();
  in_a_zone.place.set_zone("it's east");
  auto spec = render_launch(in_a_zone, catalogue());
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(), HasSubstr(" -Des.node.zone='it'\\''s east'"));
  EXPECT_THAT(spec->command(), Not(HasSubstr("awareness")));
  in_a_zone.zone_aware = true;
  spec = render_launch(in_a_zone, catalogue());
  EXPECT_THAT(spec->command(), HasSubstr(" -Des.cluster.routing.allocation.awareness.attributes='zone'"));
  in_a_zone.place.clear_zone();
  spec = render_launch(in_a_zone, catalogue());
  EXPECT_THAT(spec->command(), Not(HasSubstr("zone")));
}

TEST(LaunchText, FollowsTheRolesOfTheGroup) {
  LaunchInput dedicated = input();
  dedicated.holds_data = false;
  const auto spec = render_launch(dedicated, catalogue());
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(), HasSubstr("-Des.node.master='true' -Des.node.data='false'"));
}

TEST(LaunchText, TunesSmallNodesByProfile) {
  Catalogue small = catalogue();
  small.artifacts["2.3.3"].profile = Profile::kSmall;
  small.artifacts["2.3.3"].java_home = "/usr/lib/jvm/java-17";
  const auto spec = render_launch(input(), small);
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(), HasSubstr("-Des.discovery.zen.ping_timeout='500ms'"));
  EXPECT_EQ(environment_of(*spec, "ES_GC_OPTS"), "-XX:+UseSerialGC");
  EXPECT_EQ(environment_of(*spec, "ES_JAVA_OPTS"), "-XX:TieredStopAtLevel=1");
  EXPECT_EQ(environment_of(*spec, "JAVA_HOME"), "/usr/lib/jvm/java-17");
}

TEST(LaunchText, NeverAllowsRootUnlessTheCatalogueDoes) {
  Catalogue root = catalogue();
  EXPECT_THAT(render_launch(input(), root)->command(), Not(HasSubstr("allow.root")));
  root.artifacts["2.3.3"].allow_root = true;
  EXPECT_THAT(render_launch(input(), root)->command(), HasSubstr("-Des.insecure.allow.root='true'"));
}

TEST(LaunchText, ChecksTheArchiveBeforeItIsUnpackedWhenTheCatalogueKnowsItsHash) {
  Catalogue checked = catalogue();
  checked.artifacts["2.3.3"].sha256 = kSha;
  const auto spec = render_launch(input(), checked);
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(), StartsWith(std::string("echo '") + kSha + "  elasticsearch.tar.gz' | sha256sum "));
  EXPECT_FALSE(spec->uris(0).extract());
  EXPECT_EQ(spec->uris(0).output_file(), "elasticsearch.tar.gz");
}

TEST(LaunchText, QuotesWhatComesFromOutside) {
  LaunchInput hostile = input();
  hostile.place.set_hostname("a'; $(touch x) `b`");
  const auto spec = render_launch(hostile, catalogue());
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(), HasSubstr("-Des.network.host='a'\\''; $(touch x) `b`'"));
}

TEST(LaunchText, RefusesVersionsThatCanNotBeStarted) {
  LaunchInput other = input();
  other.version = "2.4.6";
  EXPECT_EQ(render_launch(other, catalogue()).error().code, ErrorCode::kNotFound);
  other.version = "99.0.0";
  EXPECT_EQ(render_launch(other, catalogue()).error().code, ErrorCode::kUnsupportedVersion);
}

std::string command_of(LaunchInput made, const std::string& version, const Catalogue& from = catalogue()) {
  made.version = version;
  const auto spec = render_launch(made, from);
  EXPECT_TRUE(spec.has_value()) << spec.error().detail;
  return spec ? spec->command() : "";
}

/// What stands behind `exec`.
std::string options_of(const std::string& command) { return command.substr(command.rfind("exec \"$home\"")); }

TEST(LaunchText, SaysEverythingThatANodeOf5xNeeds) {
  const std::string command = command_of(input(), "5.6.16");
  EXPECT_THAT(command, StartsWith("if [ \"$(id -u)\" = 0 ]; then echo 'Elasticsearch 5.6.16 never runs as root: "));
  EXPECT_THAT(command, HasSubstr("printf '%s\\n' '-Xms256m' '-Xmx256m' '-XX:+UseG1GC' "));
  EXPECT_THAT(command, HasSubstr("'--add-opens=java.base/java.nio=ALL-UNNAMED'"));
  EXPECT_THAT(command, HasSubstr("export ES_JVM_OPTIONS=\"$PWD\"/conf/jvm.options"));
  EXPECT_EQ(options_of(command),
            "exec \"$home\"/bin/elasticsearch -Ecluster.name='search' -Enode.name='data-0' "
            "-Enetwork.host='127.0.1.1' -Ehttp.port='31000' -Epath.data=\"$volume\" -Epath.logs=\"$PWD\"'/logs' "
            "-Enode.master='true' -Enode.data='true' -Epath.conf=\"$PWD\"'/conf' "
            "-Enode.max_local_storage_nodes='1' "
            "-Ediscovery.zen.ping.unicast.hosts='127.0.1.1:31001,127.0.1.2:31001,127.0.1.3:31001' "
            "-Ediscovery.zen.minimum_master_nodes='2' -Etransport.tcp.port='31001'");
}

TEST(LaunchText, Tells6xByTheEnvironmentWhereItsConfigurationIs) {
  const std::string command = command_of(input(), "6.8.23");
  EXPECT_THAT(command, HasSubstr("export ES_PATH_CONF=\"$PWD\"/conf"));
  EXPECT_THAT(options_of(command), Not(HasSubstr("path.conf")));
  EXPECT_THAT(options_of(command), HasSubstr("-Ediscovery.zen.minimum_master_nodes='2'"));
}

TEST(LaunchText, Tells7xWhoElectsTheFirstMasterOnlyWhenThereWasNone) {
  LaunchInput seven = input();
  EXPECT_EQ(options_of(command_of(seven, "7.17.28")),
            "exec \"$home\"/bin/elasticsearch -Ecluster.name='search' -Enode.name='data-0' "
            "-Enetwork.host='127.0.1.1' -Ehttp.port='31000' -Epath.data=\"$volume\" -Epath.logs=\"$PWD\"'/logs' "
            "-Enode.master='true' -Enode.data='true' "
            "-Ediscovery.seed_hosts='127.0.1.1:31001,127.0.1.2:31001,127.0.1.3:31001' -Etransport.port='31001' "
            "-Ehttp.tcp.keep_idle='60' -Ehttp.tcp.keep_interval='10' -Ehttp.tcp.keep_count='6'");
  seven.initial_master_nodes = {"data-0", "data-1", "data-2"};
  EXPECT_THAT(command_of(seven, "7.17.28"), HasSubstr(" -Ecluster.initial_master_nodes='data-0,data-1,data-2'"));
  EXPECT_THAT(command_of(seven, "6.8.23"), Not(HasSubstr("initial_master_nodes")));
}

TEST(LaunchText, SetsKeepAliveTimesOnlyWhereTheEngineKnowsThem) {
  Catalogue known = catalogue();
  for (const char* version : {"7.3.2", "7.4.0", "opensearch-1.3.20"}) known.artifacts[version].uri = "file:///a.tar.gz";
  for (const char* version : {"2.3.3", "6.8.23", "7.3.2"})
    EXPECT_THAT(command_of(input(), version, known), Not(HasSubstr("http.tcp."))) << version;
  for (const char* version : {"7.4.0", "opensearch-1.3.20"})
    EXPECT_THAT(command_of(input(), version, known), HasSubstr("-Ehttp.tcp.keep_idle='60'")) << version;
}

TEST(LaunchText, TakesTheSerialCollectorOnlyWhereTheBootstrapChecksDoNotLook) {
  Catalogue small = catalogue();
  small.artifacts["7.17.28"].profile = Profile::kSmall;
  EXPECT_THAT(command_of(input(), "7.17.28", small), HasSubstr("'-XX:+UseSerialGC'"));
  LaunchInput outside = input();
  outside.place.set_hostname("10.0.0.7");
  EXPECT_THAT(command_of(outside, "7.17.28", small), Not(HasSubstr("UseSerialGC")));
}

TEST(LaunchText, TheBreakerIgnoresTheGarbageOfTheSerialCollector) {
  Catalogue small = catalogue();
  for (const char* version : {"6.8.23", "7.17.28"}) small.artifacts[version].profile = Profile::kSmall;
  EXPECT_THAT(command_of(input(), "7.17.28", small), HasSubstr("use_real_memory: false"));
  EXPECT_THAT(command_of(input(), "6.8.23", small), Not(HasSubstr("use_real_memory"))) << "it has no such setting";
  EXPECT_THAT(command_of(input(), "7.17.28"), Not(HasSubstr("use_real_memory")));
}

class EachVersion : public testing::TestWithParam<const char*> {};

TEST_P(EachVersion, PutsTheGroupsSettingsInPlaceOfOurs) {
  LaunchInput with = input();
  with.place.set_zone("a");
  model::Setting& own = with.settings.emplace_back();
  own.set_key("http.port");
  own.set_value("$volume's");
  const std::string options = options_of(command_of(with, GetParam()));
  EXPECT_THAT(options, HasSubstr("'http.port=$volume'\\''s' "));
  EXPECT_THAT(options, Not(HasSubstr("31000")));
}

TEST_P(EachVersion, ExitsWithoutMemoryAndGetsItsClustersTimeToStop) {
  LaunchInput slow = input();
  slow.version = GetParam();
  slow.stop_s = 900;
  const auto spec = render_launch(slow, catalogue());
  EXPECT_THAT(spec->command(), HasSubstr("-XX:+ExitOnOutOfMemoryError"));
  const bool is_killed = slow.version < "6.7";
  EXPECT_EQ(spec->kill_grace_ms(), is_killed ? 0U : 900'000U);
  EXPECT_EQ(spec->command().contains("trap '' TERM && exec"), is_killed);
}

TEST_P(EachVersion, NeverEndsInWhatWouldPutItIntoTheBackground) {
  LaunchInput with = input();
  with.place.set_zone("zone-d");
  model::Setting& own = with.settings.emplace_back();
  own.set_key("x");
  own.set_value("-d");
  with.cluster = "search-d";
  EXPECT_THAT(options_of(command_of(with, GetParam())), testing::EndsWith("'"));
  EXPECT_THAT(options_of(command_of(with, GetParam())), Not(testing::EndsWith("-d'")));
}

TEST_P(EachVersion, NamesTheFolderOfTheTenantsRepositories) {
  LaunchInput of_shop = input();
  of_shop.tenant = "shop";
  Catalogue with = catalogue();
  EXPECT_THAT(command_of(of_shop, GetParam(), with), Not(HasSubstr("path.repo")));
  with.artifacts[GetParam()].repository_root = "/snapshots";
  EXPECT_THAT(command_of(of_shop, GetParam(), with), HasSubstr("path.repo='/snapshots/shop'"));
}

TEST_P(EachVersion, InstallsPluginsBeforeItStarts) {
  LaunchInput with = input();
  with.version = GetParam();
  with.plugins.emplace_back().set_name("known");
  with.plugins.emplace_back().set_name("official");
  model::Plugin& checked = with.plugins.emplace_back();
  checked.set_name("own");
  checked.set_uri("/archives/own.zip");
  checked.set_sha256(kSha);
  Catalogue from = catalogue();
  from.artifacts[GetParam()].plugins["known"].uri = "http://archives/known.zip";
  const auto spec = render_launch(with, from);
  ASSERT_TRUE(spec.has_value());
  EXPECT_THAT(spec->command(),
              HasSubstr(" && plugin 'known' 'http://archives/known.zip' '' && plugin 'official' 'official' '' && "
                        "plugin 'own' 'plugin-2.zip' '" +
                        std::string(kSha) + "' && " + (std::string_view(GetParam()) < "6.7" ? "trap '' TERM && " : "") +
                        "exec "));
  ASSERT_EQ(spec->uris_size(), 2);
  EXPECT_EQ(spec->uris(1).uri(), "file:///archives/own.zip");
  EXPECT_EQ(spec->uris(1).output_file(), "plugin-2.zip");
  EXPECT_FALSE(spec->uris(1).extract());
}

TEST_P(EachVersion, GivesNoToolWhatAShellWouldRun) {
  LaunchInput with = input();
  with.version = GetParam();
  model::Plugin& plugin = with.plugins.emplace_back();
  plugin.set_name("$(touch x)");
  EXPECT_EQ(render_launch(with, catalogue()).error().code, ErrorCode::kInvalidArgument);
  plugin.set_name("x");
  plugin.set_uri("file:///a b");
  EXPECT_EQ(render_launch(with, catalogue()).error().code, ErrorCode::kInvalidArgument);
}

INSTANTIATE_TEST_SUITE_P(Versions, EachVersion, testing::Values("2.3.3", "5.6.16", "6.8.23", "7.17.28"),
                         [](const auto& tested) {
                           std::string name = tested.param;
                           std::ranges::replace(name, '.', '_');
                           return name;
                         });

TEST(LaunchText, UnpacksACheckedZip) {
  Catalogue zipped = catalogue();
  zipped.artifacts["6.8.23"].uri = "file:///cache/elasticsearch-6.8.23.zip";
  zipped.artifacts["6.8.23"].sha256 = kSha;
  EXPECT_THAT(command_of(input(), "6.8.23", zipped),
              HasSubstr("sha256sum --check --quiet - && unzip -q -o elasticsearch.zip && "));
}

/// A sandbox with a program that only says that it was started, and a volume of cluster "search". `rm`, `mv` and
/// `rmdir` are ours: they can kill the shell that runs them.
class Sandbox {
 public:
  Sandbox() {
    write("elasticsearch-6.8.23/config/log4j2.properties", "pattern = %marker%m%n\n");
    write("elasticsearch-6.8.23/plugins/.keep", "");
    write_program("elasticsearch-6.8.23/bin/elasticsearch", "echo started > started");
    for (const std::string tool : {"rm", "mv", "rmdir"}) {
      write_program("tools/" + tool,
                    "step=$(($(cat step) + 1)); echo $step > step\n"
                    "[ $step != \"$KILL_BEFORE\" ] || { /bin/rm -f data/nodes/0/node.lock; kill -9 $PPID; exit; }\n"
                    "/bin/" +
                        tool +
                        " \"$@\"; status=$?\n"
                        "[ $step != \"$KILL_AFTER\" ] || kill -9 $PPID\nexit $status");
    }
  }

  void write(const std::string& path, const std::string& text) const {
    std::filesystem::create_directories((root() / path).parent_path());
    std::ofstream(root() / path) << text;
  }
  [[nodiscard]] std::string read(const std::string& path) const {
    std::ifstream file(root() / path);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  [[nodiscard]] bool has(const std::string& path) const { return std::filesystem::exists(root() / path); }

  /// Runs the command of 6.8.23, without its question who runs it. True: the program was started. `environment` says at
  /// which step the shell is killed.
  [[nodiscard]] bool start(const std::string& environment = {}) const {
    std::string command = command_of(input(), "6.8.23");
    write("command", command.substr(command.find("volume=")));
    write("step", "0");
    std::filesystem::remove(root() / "started");
    const std::string run =
        "cd '" + root().string() + "' && PATH=\"$PWD/tools:$PATH\" " + environment + " /bin/sh command > output 2>&1";
    return std::system(run.c_str()) == 0 && has("started");  // NOLINT(concurrency-mt-unsafe)
  }

 private:
  [[nodiscard]] std::filesystem::path root() const { return folder_.path(); }
  void write_program(const std::string& path, const std::string& text) const {
    write(path, "#!/bin/sh\n" + text + "\n");
    std::filesystem::permissions(root() / path, std::filesystem::perms::owner_all);
  }

  embedded::testing::TemporaryFolder folder_;
};

constexpr const char* kOldShard = "data/search/nodes/0/indices/logs/0/index/_0.cfs";
constexpr const char* kShard = "data/nodes/0/indices/logs/0/index/_0.cfs";

/// As 2.x wrote it, with what a start of 6.x that was refused has left beside it.
void make_old_volume(const Sandbox& sandbox, bool was_refused) {
  sandbox.write(kOldShard, "documents");
  sandbox.write("data/search/nodes/0/_state/global-2.st", "state");
  if (!was_refused) return;
  sandbox.write("data/nodes/0/node.lock", "");
  sandbox.write("data/nodes/0/_state/node-0.st", "id");
}

TEST(Volume, OfA2xNodeIsArrangedFor6xHoweverOftenThatIsInterrupted) {
  for (const bool was_refused : {false, true}) {
    int kills = 0;
    for (const std::string when : {"KILL_BEFORE=", "KILL_AFTER="}) {
      for (int step = 1; step <= 4; ++step) {
        const Sandbox sandbox;
        make_old_volume(sandbox, was_refused);
        if (!sandbox.start(when + std::to_string(step))) ++kills;
        EXPECT_EQ(sandbox.read(kOldShard) + sandbox.read(kShard), "documents") << when << step;
        EXPECT_TRUE(sandbox.start()) << when << step << sandbox.read("output");
        EXPECT_EQ(sandbox.read(kShard), "documents") << when << step;
        EXPECT_EQ(sandbox.read("data/nodes/0/_state/global-2.st"), "state") << when << step;
        EXPECT_FALSE(sandbox.has("data/search"));
        EXPECT_TRUE(sandbox.start()) << "and later ones change nothing";
        EXPECT_EQ(sandbox.read("step"), "0");
      }
    }
    EXPECT_EQ(kills, was_refused ? 8 : 6) << "the steps were met";
  }
}

TEST(Volume, WithDataInBothPlacesIsLeftAsItIs) {
  const Sandbox sandbox;
  make_old_volume(sandbox, true);
  sandbox.write(kShard, "others");
  EXPECT_FALSE(sandbox.start());
  EXPECT_THAT(sandbox.read("output"), HasSubstr("data/search/nodes and "));
  EXPECT_THAT(sandbox.read("output"), HasSubstr(" hold data of Elasticsearch. Nothing was changed"));
  EXPECT_EQ(sandbox.read(kOldShard), "documents");
  EXPECT_EQ(sandbox.read(kShard), "others");
}

TEST(Volume, ThatIsEmptyOrNewIsLeftAlone) {
  const Sandbox sandbox;
  sandbox.write("data/x", "");
  EXPECT_TRUE(sandbox.start()) << sandbox.read("output");
  sandbox.write(kShard, "documents");
  EXPECT_TRUE(sandbox.start()) << sandbox.read("output");
  EXPECT_EQ(sandbox.read(kShard), "documents");
  EXPECT_EQ(sandbox.read("conf/log4j2.properties"), "pattern = %marker%m{nolookups}%n\n");
}

TEST(LaunchText, LooksNothingUpInWhatIsLogged) {
  Catalogue with = catalogue();
  with.artifacts["5.0.2"].uri = "file:///cache/elasticsearch-5.0.2.tar.gz";
  for (const char* version : {"5.0.2", "5.6.16", "6.8.23", "7.17.28"}) {
    EXPECT_THAT(command_of(input(), version, with), HasSubstr("sed 's/m%n/m{nolookups}%n/'")) << version;
  }
  EXPECT_THAT(command_of(input(), "5.0.2", with), HasSubstr("-Xbootclasspath/a:$PWD/conf/first"));
  EXPECT_THAT(command_of(input(), "5.6.16", with), Not(HasSubstr("bootclasspath")));
}

struct HeapCase {
  std::uint32_t mem_mib;
  std::uint32_t heap_mib;
};
class HeapSize : public testing::TestWithParam<HeapCase> {};
TEST_P(HeapSize, IsHalfOfTheMemoryWithinBounds) {
  model::Resources resources;
  resources.set_mem_mib(GetParam().mem_mib);
  EXPECT_EQ(heap_mib(resources), GetParam().heap_mib);
}
INSTANTIATE_TEST_SUITE_P(Sizes, HeapSize,
                         testing::Values(HeapCase{1, 64}, HeapCase{128, 64}, HeapCase{130, 65}, HeapCase{512, 256},
                                         HeapCase{62 * 1024, 31 * 1024}, HeapCase{256 * 1024, 31 * 1024}));

TEST(Catalogue, NamesItsVersions) {
  EXPECT_THAT(catalogue().versions(), testing::ElementsAre("2.3.3", "5.6.16", "6.8.23", "7.17.28", "99.0.0"));
  EXPECT_EQ(catalogue().find("1.7.6"), nullptr);
}

}  // namespace
}  // namespace esaas::es
