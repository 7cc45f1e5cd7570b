// All mistakes of a file are reported at once, each with its line.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "api/cli/output.h"
#include "tests/api/cli_files.h"

namespace esaas::api::cli {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::StartsWith;

/// Of standard error, without the file's folder.
std::vector<std::string> lines_about(const std::string& name, const Ran& ran) {
  std::vector<std::string> lines;
  std::istringstream text(ran.err);
  for (std::string line; std::getline(text, line);) {
    if (const auto at = line.find(name + ":"); at != std::string::npos) lines.push_back(line.substr(at + name.size()));
  }
  return lines;
}

constexpr const char* kWrongCluster = R"(name: search
tenant: shop
labels: {team: web}
spec:
  version: 2.3.3
  colour: blue
  node_groups:
    - name: Data
      roles: [master, data]
      count: 0
      resources:
        cpus_milli: much
        mem_mib: 1
        disk_mib: 1024
      settings:
        path.data: /data
        indices:
          cache: []
          good: 1
    - {name: more, roles: [data]}
)";

TEST_F(CliFiles, ApplyAndCreateListEveryMistakeOfACluster) {
  const auto all = ElementsAre(
      HasSubstr(":6: "), AllOf(StartsWith(":8: "), HasSubstr("spec.node_groups[0].name: ")), StartsWith(":10: "),
      StartsWith(":12: "), StartsWith(":13: "), AllOf(StartsWith(":16: "), HasSubstr("managed by the controller")),
      AllOf(StartsWith(":18: "), HasSubstr("settings.indices.cache: is missing")), StartsWith(":20: "));
  const Ran applied = apply(kWrongCluster);
  EXPECT_EQ(applied.code, kRefused);
  EXPECT_THAT(applied.err, StartsWith("esaas: 8 mistakes in "));
  EXPECT_THAT(lines_about("clusters.yaml", applied), all);
  EXPECT_THAT(lines_about("one.yaml", esaas({"cluster", "create", "search", "-f", write("one.yaml", kWrongCluster)})),
              all);
  EXPECT_EQ(esaas({"cluster", "list"}).out, "none\n");
}

TEST_F(CliFiles, ApplyListsTheMistakesOfExistingClustersInEveryDocument) {
  api_.create_cluster("one");
  api_.create_cluster("two");
  const Ran ran = apply(R"(clusters:
  - name: one
    spec:
      node_groups:
        - name: data
          count: 100000
          settings:
            a.good: 1
            http.port: 1
---
clsuters: []
clusters:
  - {name: two, tenant: bank}
)");
  EXPECT_THAT(lines_about("clusters.yaml", ran),
              ElementsAre(StartsWith(":11: clsuters is ignored"), StartsWith(":6: one: "),
                          AllOf(StartsWith(":9: one: "), HasSubstr("http.port")), StartsWith(":13: two: ")));
}

TEST_F(CliFiles, ApplyTakesMergeKeysAndSeveralDocuments) {
  const Ran ran = apply(R"(x-size: &size {cpus_milli: 500, mem_mib: 512, disk_mib: 1024}
clusters:
  - &base
    name: one
    tenant: shop
    spec: {version: 2.3.3, node_groups: [{name: data, roles: [master, data], count: 1, resources: *size}]}
  - {<<: *base, name: two}
---
clusters:
  - name: three
    tenant: shop
    spec:
      version: 2.3.3
      node_groups: [{name: data, roles: [master, data], count: 1, resources: {cpus_milli: 500, mem_mib: 512, disk_mib: 1024}}]
---
)");
  EXPECT_EQ(ran.code, kSuccess) << ran.err;
  EXPECT_EQ(ran.err, "");
  for (const char* name : {"one", "two", "three"}) EXPECT_NE(api_.front.cluster(name), nullptr) << name;
}

TEST_F(CliFiles, ConfigureSkipsWhatTheControllerManagesAndListsTheRest) {
  api_.finish("search", api_.create_cluster("search").operation_id, model::OPERATION_STATUS_SUCCEEDED);
  const std::string real =
      "cluster.name: old\npath:\n  data: /data\nindices.fielddata.cache.size: 20%\nnetwork.host: 0.0.0.0\n";
  const auto configure = [&](const std::string& text) {
    return esaas({"cluster", "configure", "search", "-f", write("elasticsearch.yml", text)});
  };
  const Ran refused = configure(real + "some.list: []\npidfile: /run/pid\n");
  EXPECT_EQ(refused.code, kRefused);
  EXPECT_THAT(lines_about("elasticsearch.yml", refused),
              ElementsAre(StartsWith(":1: skipped: cluster.name is managed"), StartsWith(":3: skipped: path.data"),
                          StartsWith(":5: skipped: network.host"), StartsWith(":6: some.list: is missing"),
                          StartsWith(":7: pidfile names a file")));
  const Ran taken = configure(real);
  ASSERT_EQ(taken.code, kSuccess) << taken.err;
  const auto cluster = api_.front.cluster("search");
  const auto operation = api_.front.operation(cluster->active_operation());
  ASSERT_EQ(operation->request().configure().settings_size(), 1);
  EXPECT_EQ(operation->request().configure().settings(0).value(), "20%");
  EXPECT_EQ(esaas({"cluster", "configure", "search", "cluster.name=new"}).code, kRefused)
      << "only a file's are skipped";
}

TEST_F(CliFiles, TermsInJsonAndBatchesHaveLinesToo) {
  const std::string terms = write("terms.json", "{\n \"discont\": 1,\n \"discount_percent\": 110,\n \"tax\": []\n}");
  EXPECT_THAT(lines_about("terms.json", esaas({"bill", "terms", "set", "shop", terms, "--reason", "test"})),
              ElementsAre(StartsWith(":2: "), StartsWith(":3: discount_percent: 110 is not"), StartsWith(":4: ")));
  api_.create_cluster("search");
  const std::uint64_t before = api_.front.log.last_seq();
  const Ran looked = esaas({"operation", "submit", "--dry-run", "-f", write("batch.yaml", R"(operations:
  - {cluster: search, request: {scale: {group: data, count: 4}}}
  - cluster: search
    request:
      proxies: {}
)")});
  EXPECT_EQ(looked.code, kRefused);
  EXPECT_THAT(looked.out, StartsWith("search: would be accepted\n"));
  EXPECT_THAT(lines_about("batch.yaml", looked), ElementsAre(StartsWith(":5: request.proxies.count: is required")));
  EXPECT_EQ(api_.front.log.last_seq(), before);
}

}  // namespace
}  // namespace esaas::api::cli
