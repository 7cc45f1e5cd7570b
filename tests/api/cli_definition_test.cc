// A cluster's definition goes out by `cluster show -o yaml`, and back in by `apply` and `cluster edit`.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include <cstdlib>

#include "api/cli/output.h"
#include "api/config/yaml_text.h"
#include "tests/api/cli_files.h"
#include "tests/api/whole_cluster.h"

namespace esaas::api::cli {
namespace {

using ::testing::HasSubstr;

constexpr const char* kDefinition = R"(name: search
tenant: shop
labels: {cost: "007", team: web}
spec:
  version: 2.3.3
  node_groups:
    - name: data
      roles: [master, data]
      count: 3
      resources: {cpus_milli: 500, mem_mib: 512, disk_mib: 1024}
      settings: {some.flag: true, some.text: "a: #b"}
  policies: {replicas_min: 1}
proxies: {count: 2, constraints: [{attribute: rack, operator: unique}]}
companions:
  - {name: stats, kind: exporter, parameters: {indices: true}}
autoscaling:
  data: {mode: advise, count_min: 3, count_max: 6, cpu_percent: 70}
)";

class CliDefinition : public CliFiles {
 protected:
  void SetUp() override {
    const Ran created = apply(kDefinition);
    ASSERT_EQ(created.code, kSuccess) << created.err;
    settle();
  }
  void settle() { finish_open_operations(api_); }
  Ran edit(const std::string& editor) {
    ::unsetenv("VISUAL");                    // NOLINT(concurrency-mt-unsafe): the server reads no variables
    ::setenv("EDITOR", editor.c_str(), 1);   // NOLINT(concurrency-mt-unsafe)
    ::setenv("TMPDIR", folder_.c_str(), 1);  // NOLINT(concurrency-mt-unsafe)
    const Ran ran = esaas({"cluster", "edit", "search", "--yes"});
    ::unsetenv("TMPDIR");  // NOLINT(concurrency-mt-unsafe)
    return ran;
  }
  std::string shown() { return esaas({"cluster", "show", "search", "-o", "yaml"}).out; }
};

TEST(YamlText, IsReadBackAsItWasWritten) {
  const auto value =
      boost::json::parse(R"({"a":["1","1.0","true","no","null","~",""," x","a: b","#","2.3.3","\n\u001b"],
      "<<":{},"1":[],"n":[1,-2,0.5,true,null],"deep":[{"x":[{"y":"\u641c"}]}]})");
  EXPECT_EQ(config::parse_yaml(config::to_yaml(value)).value(), value) << config::to_yaml(value);
}

TEST_F(CliDefinition, WhatIsShownMakesNoDifference) {
  for (const char* part :
       {"proxies:\n  count: 2", "kind: exporter", "count_max: 6", "replicas_min: 1", "cost: \"007\""})
    EXPECT_THAT(shown(), HasSubstr(part));
  for (const std::string& text :
       {shown(), esaas({"cluster", "show", "search", "-o", "json"}).out, std::string("name: search")})
    EXPECT_EQ(apply(text).err, "No differences.\n") << text;
}

TEST_F(CliDefinition, ASectionChangesOnlyWhatItNames) {
  const Ran changed = apply(
      "name: search\nproxies: {count: 3}\ncompanions: [{name: stats, count: 2}]\nautoscaling: {data: {count_max: 9}}");
  ASSERT_EQ(changed.code, kSuccess) << changed.err;
  EXPECT_THAT(changed.out, HasSubstr("autoscaling of data is changed: count_max from 6 to 9\n"));
  const Ran repeated =
      apply("name: search\ncompanions: [{name: stats, count: 2}]", {"--yes", "--wait", "--timeout", "0"});
  EXPECT_THAT(repeated.err, testing::StartsWith("No differences.\nsearch: op-"));
  EXPECT_EQ(repeated.code, kWaitEnded) << "it is still queued";
  EXPECT_EQ(apply("name: search\ncompanions: [{name: stats, preemptible: true}]").code, kSuccess);
  settle();
  for (const char* part :
       {"proxies:\n  count: 3", "kind: exporter\n    count: 2", "indices: \"true\"", "count_max: 9", "cpu_percent: 70"})
    EXPECT_THAT(shown(), HasSubstr(part));
  EXPECT_EQ(apply("name: search\nproxies:\nkibana:\n").err, "No differences.\n");
  EXPECT_THAT(apply("name: search\nlabels:\nautoscaling: {data: {cpu_percent: ~, disk_percent: 80}}").out,
              testing::AllOf(HasSubstr("labels: cost from 007 to none; team from web to none"),
                             HasSubstr("cpu_percent from 70 to none")));
  const Ran removed = apply("name: search\nproxies: {count: 0}\ncompanions: []\nautoscaling: {}");
  ASSERT_EQ(removed.code, kSuccess) << removed.err;
  settle();
  EXPECT_THAT(shown(), testing::EndsWith("companions: []\nautoscaling: {}\n"));
  EXPECT_THAT(apply("name: search\nproxies: {}\n").err,
              HasSubstr("clusters.yaml:2: search: proxies.count: is required"));
}

TEST_F(CliFiles, ANewClustersSectionsAreCheckedBeforeItIsCreated) {
  const std::string cluster(kDefinition, std::string_view(kDefinition).find("proxies:"));
  const Ran ran =
      apply(cluster +
            "proxies: {count: 99}\nautoscaling: {dta: {mode: advise, count_min: 3, count_max: 6, cpu_percent: 70}}");
  EXPECT_THAT(ran.err, testing::AllOf(HasSubstr("clusters.yaml:13: search: proxies.count: 99"),
                                      HasSubstr("clusters.yaml:14: search: autoscaling: there is no group dta")));
  EXPECT_EQ(api_.front.cluster("search"), nullptr);
}

TEST_F(CliDefinition, EditAppliesWhatWasChangedAndKeepsAFileThatWasNot) {
  EXPECT_EQ(edit("true").err, "No differences.\n");
  EXPECT_THAT(edit("false").err, HasSubstr("the editor failed"));
  const Ran wrong = edit("sed -i 's/mem_mib: 512/mem_mib: 1/'");
  EXPECT_EQ(wrong.code, kRefused);
  EXPECT_THAT(wrong.err, HasSubstr("Your version is in " + folder_.string() + "/esaas-edit-"));
  EXPECT_EQ(edit("sed -i 's/team: web/team: app/'").code, kSuccess);
  EXPECT_THAT(shown(), HasSubstr("team: app"));
}

TEST_F(CliDefinition, AFileKeepsTheProtectionsThatItDoesNotName) {
  const Ran guarded = apply(
      "name: search\nis_protected: true\n"
      "proxies: {access: {allowed: [10.0.0.0/8], users: [{name: app, password: long enough}]}}");
  ASSERT_EQ(guarded.code, kSuccess) << guarded.err;
  settle();
  EXPECT_THAT(shown(), testing::AllOf(HasSubstr("is_protected: true"), HasSubstr("10.0.0.0/8")));
  for (const std::string& text : {shown(), std::string(kDefinition), std::string("name: search\nproxies: {access: ~}")})
    EXPECT_EQ(apply(text).err, "No differences.\n") << text;
}

TEST_F(CliDefinition, ADryRunNeedsNoConfirmation) {
  const std::string file = "name: search\nlifecycle: [{indices: logs, delete_after_s: 30d}]";
  EXPECT_THAT(apply(file, {"--dry-run"}).out, HasSubstr("lifecycle rules are changed: logs is added"));
  EXPECT_THAT(apply(file).err, HasSubstr("these rules delete indices"));
}

TEST_F(CliDefinition, ACampaignWithAnEmptySelectionChangesNothing) {
  EXPECT_THAT(esaas({"campaign", "restart", "--label", "team="}).err, HasSubstr("selects nothing"));
  EXPECT_THAT(esaas({"campaign", "restart", "--tenant", "shop", "--tenant", "blgo"}).err, HasSubstr("no tenant blgo"));
  const auto start = [&](const std::string& selector) {
    return api_.connect()->request("POST", "/v1/campaigns",
                                   R"({"request":{"restart":{}},"selector":)" + selector + "}");
  };
  EXPECT_EQ(start(R"({"clusters":[]})").problem_field(), "selector.clusters");
  EXPECT_EQ(start(R"({"tenants":["shop"],"clusters":[]})").problem_field(), "selector.clusters");
  EXPECT_EQ(start(R"({"tenants":[],"clusters":[],"labels":[],"engine":"","version":""})").status, 202U)
      << "--all of earlier versions";
  for (const std::vector<std::string>& selection : {std::vector<std::string>{"--all"}, {"--label", "team"}}) {
    std::vector<std::string> words{"campaign", "restart"};
    words.insert(words.end(), selection.begin(), selection.end());
    EXPECT_THAT(esaas(words).out, HasSubstr("accepted"));
  }
}

TEST_F(CliDefinition, EveryCommandThatAFreezeRefusesTakesAnEmergency) {
  ASSERT_EQ(esaas({"freeze", "add", "--tenant", "shop", "--for", "1h", "--reason", "sales"}).code, kSuccess);
  api_.create_cluster("plain");
  const std::string batch = write("batch.yaml", "- {cluster: search, request: {restart: {}}}");
  for (std::vector<std::string> words : std::vector<std::vector<std::string>>{
           {"cluster", "proxies", "search", "--count", "3"},
           {"autoscale", "set", "search", "data", "--min", "3", "--max", "6", "--cpu-percent", "70", "--act"},
           {"tenant", "policies", "shop", "--replicas-min", "2"},
           {"operation", "submit", "-f", batch}}) {
    EXPECT_THAT(esaas(words).err, HasSubstr("--emergency")) << words[1];
    words.insert(words.end(), {"--emergency", "the disks are full"});
    const Ran ran = esaas(words);
    EXPECT_EQ(ran.code, kSuccess) << words[1] << ran.err;
  }
}

}  // namespace
}  // namespace esaas::api::cli
