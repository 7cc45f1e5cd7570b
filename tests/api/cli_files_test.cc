// Files that people write for the command line: clusters as they are to be, settings, policies and operations.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <filesystem>
#include <fstream>

#include "api/cli/clusters/settings_text.h"
#include "api/cli/data_file.h"
#include "api/cli/output.h"
#include "api/config/yaml_text.h"
#include "tests/api/cli_files.h"
#include "tests/store/temp_directory.h"

namespace esaas::api::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

namespace json = boost::json;

std::string as_json(const std::string& yaml) {
  const auto value = config::parse_yaml(yaml);
  return value ? json::serialize(*value) : value.error().detail;
}

TEST(YamlText, IsTheValueThatItStandsFor) {
  EXPECT_EQ(as_json("a: 1\nb: [x, 'true', true, ~, 0.5]\r\nc: {d: -3}\n"),
            R"({"a":1,"b":["x","true",true,null,5E-1],"c":{"d":-3}})");
  EXPECT_EQ(as_json("\xef\xbb\xbfname: \xe6\x90\x9c\n"), "{\"name\":\"\xe6\x90\x9c\"}");
  EXPECT_EQ(as_json("---\na: 1\n---\nb: 2\n"), R"([{"a":1},{"b":2}])");
  EXPECT_EQ(as_json("version: 7.17.28\nsize: 1.10\nzip: 007\nday: 2026-12-22\n"),
            R"({"version":"7.17.28","size":"1.10","zip":"007","day":"2026-12-22"})");
}

TEST(YamlText, NamesWhatIsWrongAndWhere) {
  EXPECT_THAT(as_json("a: 1\na: 2\n"), HasSubstr("line 2, column 1: \"a\" is given twice"));
  EXPECT_THAT(as_json("a:\n\tb: 1\n"), HasSubstr("indented with tabs"));
  EXPECT_THAT(as_json("a:\u00a0x\nb: 1\n"), HasSubstr("no-break spaces"));
  EXPECT_THAT(as_json("a: [1, 2\n"), HasSubstr("line "));
  EXPECT_THAT(as_json("name: caf\xe9\n"), HasSubstr("UTF-8"));
  EXPECT_THAT(as_json(std::string(40, '[') + std::string(40, ']')), HasSubstr("32 levels"));
  std::string aliases = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
  for (int level = 1; level < 9; ++level) {
    const std::string before = "*a" + std::to_string(level - 1);
    aliases += "a" + std::to_string(level) + ": &a" + std::to_string(level) + " [";
    for (int i = 0; i < 10; ++i) aliases += (i == 0 ? "" : ", ") + before;
    aliases += "]\n";
  }
  EXPECT_THAT(as_json(aliases), HasSubstr("1,000,000 values"));
  std::string copies = "s: &s " + std::string(200'000, 'x') + "\nl: [*s";
  for (int i = 0; i < 20'000; ++i) copies += ",*s";
  EXPECT_THAT(as_json(copies + "]"), HasSubstr("more than 64 MiB"));
  EXPECT_THAT(as_json("a: &a {<<: *a}"), HasSubstr("32 levels"));
  EXPECT_THAT(as_json("a: {<<: 1}"), HasSubstr("line 1, column 9: << merges only mappings"));
}

TEST(YamlText, MergesBelowAMappingsOwnKeysAndTheFirstBeforeTheSecond) {
  EXPECT_EQ(as_json("- &a {x: 1, y: 1}\n- &b {y: 2, z: 2}\n- {<<: [*a, *b], x: 3, '<<': 4}"),
            R"([{"x":1,"y":1},{"y":2,"z":2},{"x":3,"<<":4,"y":1,"z":2}])");
}

TEST(DataFile, TakesAnyLineEndAndNamesWhatItCannotTake) {
  const store::testing::TempDirectory directory;
  const auto read = [path = (directory.path() / "f").string()](const std::string& text) {
    std::ofstream(path) << text;
    const auto value = read_data_file(path);
    return value ? json::serialize(*value) : value.error().detail;
  };
  EXPECT_EQ(read("a: 1\rb: 2\r\nc: 3\r"), R"({"a":1,"b":2,"c":3})");
  using namespace std::string_literals;
  EXPECT_EQ(read("\xff\xfe"
                 "a\0:\0 \0\x1c\x64\r\0\n\0"s),
            "{\"a\":\"\xe6\x90\x9c\"}")
      << "as PowerShell saves it";
  EXPECT_EQ(read("\0[\0"
                 "1\0]"s),
            "[1]");
  EXPECT_THAT(read("a: 1\nb: caf\xe9\n"), HasSubstr("line 2: is not valid UTF-8"));
  EXPECT_THAT(read_data_file("/dev/zero").error().detail, HasSubstr("larger than 64 MiB"));
  EXPECT_THAT(read(" \n"), HasSubstr("is empty"));
  EXPECT_THAT(read("// prices\n{}"), HasSubstr("comments"));
}

TEST(SettingsText, TakesSettingsAsElasticsearchWritesThem) {
  const auto value =
      config::parse_yaml("cluster.routing: {allocation: {enable: all}}\nindices.cache: 1.10\nhosts: [a, b]\nold: ~\n");
  ASSERT_TRUE(value);
  const auto settings = settings_of(*value);
  ASSERT_TRUE(settings);
  EXPECT_EQ(json::serialize(*settings),
            R"([{"key":"cluster.routing.allocation.enable","value":"all"},{"key":"indices.cache","value":"1.10"},)"
            R"({"key":"hosts","value":"a,b"},{"key":"old","unset":true}])");
}

constexpr const char* kClusters = R"(clusters:
  - name: search
    tenant: shop
    labels: {team: web}
    spec:
      version: 2.3.3
      node_groups:
        - {name: data, roles: [master, data], count: 3, resources: {cpus_milli: 500, mem_mib: 512, disk_mib: 1024}}
)";

std::string with(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

TEST_F(CliFiles, ApplyCreatesShowsWhatDiffersAndChangesOnlyThat) {
  const Ran looked = apply(kClusters, {"--dry-run"});
  EXPECT_EQ(looked.code, kSuccess) << looked.err;
  EXPECT_THAT(looked.out, HasSubstr("search: is created with Elasticsearch 2.3.3\n"));
  EXPECT_EQ(esaas({"cluster", "list"}).out, "none\n") << "a look changes nothing";

  const Ran created = apply(kClusters);
  ASSERT_EQ(created.code, kSuccess) << created.err;
  EXPECT_THAT(created.out, HasSubstr("accepted for search"));
  const std::string operation =
      created.out.substr(created.out.find("op-"), created.out.find(" accepted") - created.out.find("op-"));
  api_.finish("search", operation, model::OPERATION_STATUS_SUCCEEDED);

  const Ran again = apply(kClusters);
  EXPECT_EQ(again.code, kSuccess);
  EXPECT_EQ(again.out, "");
  EXPECT_EQ(again.err, "No differences.\n");

  const std::string upgraded = with(kClusters, "version: 2.3.3", "version: 5.6.16");
  const Ran unconfirmed = apply(upgraded);
  EXPECT_EQ(unconfirmed.code, kRefused) << "--yes agrees to no full restart";
  EXPECT_THAT(unconfirmed.err, HasSubstr("repeat the cluster's name"));
  EXPECT_EQ(apply(upgraded, {"--dry-run", "--confirm", "search"}).code, kSuccess);

  const Ran scaled = apply(with(with(kClusters, "count: 3", "count: 4"), "team: web", "team: maps"), {"--dry-run"});
  EXPECT_EQ(scaled.code, kSuccess) << scaled.err;
  EXPECT_THAT(scaled.out, HasSubstr("search: data: count from 3 to 4\n"));
  EXPECT_THAT(scaled.out, HasSubstr("search: labels: team from web to maps\n"));
  const Ran asked = apply(with(kClusters, "count: 3", "count: 4"));
  EXPECT_EQ(asked.code, kSuccess) << asked.err;
  EXPECT_THAT(esaas({"--json", "operation", "list"}).out, HasSubstr(R"("scale":{"group":"data","count":4})"));
}

TEST_F(CliFiles, ApplyRefusesWhatNoOperationChangesAndSendsNothing) {
  const auto created = apply(kClusters);
  ASSERT_EQ(created.code, kSuccess) << created.err;
  for (const auto& [from, to, why] :
       {std::array<const char*, 3>{"tenant: shop", "tenant: other", "belongs to tenant shop"},
        {"[master, data]", "[data]", "cannot be changed after creation"},
        {"name: data", "name: more", "confirm"},
        {"count: 3", "cuont: 3", "count"}}) {
    const Ran refused = apply(with(kClusters, from, to));
    EXPECT_EQ(refused.code, kRefused) << to;
    EXPECT_THAT(refused.err, HasSubstr("search: ")) << to;
    EXPECT_THAT(refused.err, HasSubstr(why)) << to;
    EXPECT_EQ(refused.out, "") << to;
  }
  EXPECT_THAT(apply("clusters: 7\n").err, HasSubstr("no clusters"));
  EXPECT_THAT(apply("- tenant: shop\n").err, HasSubstr("clusters.yaml:1: a cluster needs a name"));
}

TEST_F(CliFiles, SettingsPoliciesAndOperationsComeFromFiles) {
  const auto created = api_.create_cluster("search");
  api_.finish("search", created.operation_id, model::OPERATION_STATUS_SUCCEEDED);
  const auto settings = write("settings.yml", "persistent:\n  indices.recovery.max_bytes_per_sec: 40mb\n");
  EXPECT_EQ(esaas({"cluster", "settings", "search", "-f", settings}).code, kSuccess);
  const auto policies = write("policies.json", R"({"replicas_min": 1})");
  EXPECT_EQ(esaas({"cluster", "policies", "search", "-f", policies}).code, kSuccess);
  const auto node = write("elasticsearch.yml", "indices.fielddata.cache.size: 40%\n");
  EXPECT_EQ(esaas({"cluster", "configure", "search", "-f", node}).code, kSuccess);
  const auto batch =
      write("batch.yaml", "- {cluster: search, request: {restart: {}}}\n- {cluster: none, request: {restart: {}}}\n");
  const Ran sent = esaas({"operation", "submit", "-f", batch});
  EXPECT_EQ(sent.code, kRefused) << "one of them is";
  EXPECT_THAT(sent.out, HasSubstr("accepted for search"));
  EXPECT_THAT(sent.err, HasSubstr("none"));
  const std::string asked = esaas({"--json", "operation", "list"}).out;
  EXPECT_THAT(asked, HasSubstr(R"({"key":"indices.recovery.max_bytes_per_sec","value":"40mb")"));
  EXPECT_THAT(asked, HasSubstr(R"("replicas_min":1)"));
  EXPECT_THAT(asked, HasSubstr(R"({"key":"indices.fielddata.cache.size","value":"40%")"));
  const Ran wrong = esaas({"cluster", "settings", "search", "-f", write("s.yml", "persistant: {a: 1}\n")});
  EXPECT_THAT(wrong.err, HasSubstr("persistant is neither persistent nor transient"));
}

TEST_F(CliFiles, ListsComeAsTablesCsvJsonOrWide) {
  api_.create_cluster("search");
  EXPECT_THAT(esaas({"cluster", "list", "-o", "csv"}).out, HasSubstr("NAME,TENANT,VERSION,PHASE,HEALTH"));
  EXPECT_THAT(esaas({"cluster", "list", "-o", "csv"}).out, HasSubstr("\r\nsearch,shop,2.3.3,running,unknown,"));
  EXPECT_TRUE(json::parse(esaas({"cluster", "list", "-o", "json"}).out).is_array());
  const std::string wide = esaas({"cluster", "list", "-o", "wide"}).out;
  EXPECT_THAT(wide, HasSubstr("CREATED AT"));
  EXPECT_THAT(esaas({"cluster", "list"}).out, Not(HasSubstr("CREATED AT")));
  EXPECT_EQ(esaas({"cluster", "list", "-o", "xml"}).code, kUsage);
  EXPECT_THAT(esaas({"catalogue"}).out, HasSubstr("elasticsearch  7.17.28  analysis-icu"));
  EXPECT_EQ(esaas({"audit", "--since", "7d"}).code, kSuccess);
}

TEST(Output, ColoursAreOnlyForWhoAsksForThem) {
  const json::array items{json::object{{"health", "red"}}, json::object{{"health", "green"}}};
  EXPECT_EQ(table(items, {{"HEALTH", "health"}}), "HEALTH\nred\ngreen\n");
  EXPECT_EQ(table(items, {{"HEALTH", "health"}}, true), "HEALTH\n\x1b[31mred\x1b[0m\n\x1b[32mgreen\x1b[0m\n");
  EXPECT_EQ(csv({json::object{{"name", "=1+1"}}}, {{"NAME", "name"}}), "NAME\r\n'=1+1\r\n");
}

}  // namespace
}  // namespace esaas::api::cli
