// What a command does not name stays, and it says what it has changed.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <iomanip>
#include <random>
#include <sstream>

#include "api/cli/output.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "tests/api/cli_files.h"
#include "tests/api/whole_cluster.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;
using ::testing::HasSubstr;

constexpr const char* kDefinitionPath = "/v1/clusters/search/definition";
/// No value is a default, so that a command which resets one is noticed.
constexpr const char* kAllPolicies = R"({"replicas_min": 1, "shards_per_node_max": 500, "correct": true,
    "node_start_s": 900, "node_stop_s": 90,
    "snapshots": {"repository": "nightly", "every_s": 43200, "keep": 90, "drill_every_s": 604800}})";
constexpr const char* kOtherValues = R"({
  "spec": {"node_groups": {"data": {"disk_type": "path"}}},
  "proxies": {"count": 3, "resources": {"cpus_milli": 300, "mem_mib": 300, "disk_mib": 300},
              "access": {"users": {"old": {"password": "long enough"}},
                         "limits": {"users": {"app": {"concurrent": 5}, "": {"requests_per_s": 9}}}}},
  "lifecycle": {"logs": {"rollover_after_s": 3600, "rollover_mib": 512, "delete_after_s": 864000, "total_mib": 9000,
                         "repository": "nightly"}},
  "companions": {"stats": {"count": 2, "preemptible": true, "parameters": {"indices": "true"},
                           "constraints": [{"attribute": "rack", "operator": "unique"}]}},
  "autoscaling": {"data": {"mode": "act", "disk_percent": 60, "rejections_per_minute": 5, "time_zone": "Asia/Tokyo",
                           "budget": "900", "out_after_s": 120, "in_after_s": 7200}}})";

/// An option, the one field that it changes, and that field's new value as JSON. Null removes all below the field.
struct OneOption {
  std::string words, field, value;
};
struct MergingCommand {
  std::string words, prefix;
  std::vector<OneOption> options;
};

std::vector<OneOption> with_resources(std::vector<OneOption> options) {
  options.insert(options.end(), {{"--cpus-milli 700", "resources.cpus_milli", "700"},
                                 {"--mem-mib 2GiB", "resources.mem_mib", "2048"},
                                 {"--disk-mib 3GiB", "resources.disk_mib", "3072"}});
  return options;
}

const std::vector<OneOption> kPolicyOptions{{"--replicas-min 2", "replicas_min", "2"},
                                            {"--shards-per-node-max 100", "shards_per_node_max", "100"},
                                            {"--snapshots-to other", "snapshots.repository", "\"other\""},
                                            {"--every 6h", "snapshots.every_s", "21600"},
                                            {"--keep 30", "snapshots.keep", "30"},
                                            {"--drill-every 3d", "snapshots.drill_every_s", "259200"},
                                            {"--node-start 1h", "node_start_s", "3600"},
                                            {"--node-stop 120s", "node_stop_s", "120"},
                                            {"--remove correct", "correct", "false"},
                                            {"--correct", "correct", "true"},
                                            {"--remove replicas-min", "replicas_min", "null"},
                                            {"--remove shards-per-node-max", "shards_per_node_max", "null"},
                                            {"--remove node-start", "node_start_s", "null"},
                                            {"--remove node-stop", "node_stop_s", "null"},
                                            {"--remove drills", "snapshots.drill_every_s", "null"},
                                            {"--remove snapshots", "snapshots", "null"}};

const std::vector<MergingCommand> kMergingCommands{
    {"cluster label search", "labels.", {{"team=maps", "team", "\"maps\""}, {"stage=", "stage", "null"}}},
    {"cluster",
     "",
     {{"unprotect search", "is_protected", "false"},
      {"protect search", "is_protected", "true"},
      {"suspend search", "is_suspended", "true"},
      {"resume search", "is_suspended", "false"},
      {"kibana remove search", "kibana", "null"}}},
    {"cluster scale search", "spec.node_groups.", {{"5 --group master", "master.count", "5"}}},
    {"cluster resize search", "spec.node_groups.data.", with_resources({{"--count 4", "count", "4"}})},
    {"cluster group set search master", "spec.node_groups.master.", with_resources({})},
    {"cluster group set search data",
     "spec.node_groups.data.",
     {{"--count 5", "count", "5"},
      {"--disk-type mount", "disk_type", "\"mount\""},
      {"--constraint 'row unique'", "constraints", R"([{"attribute":"row","operator":"unique","value":""}])"},
      {"--no-disk-type", "disk_type", "null"},
      {"--no-constraints", "constraints", "null"}}},
    {"cluster configure search",
     "spec.node_groups.data.settings.",
     {{"a.b=1", "a.b", "\"1\""}, {"some.flag=", "some.flag", "null"}}},
    {"cluster plugin",
     "spec.plugins.",
     {{"install search delete-by-query", "delete-by-query", "{}"},
      {"remove search analysis-icu", "analysis-icu", "null"}}},
    {"cluster policies search", "spec.policies.", kPolicyOptions},
    {"cluster proxies search", "proxies.",
     with_resources({{"--count 4", "count", "4"},
                     {"--allow 127.0.0.0/8", "access.allowed", R"(["127.0.0.0/8"])"},
                     {"--add-user new:FOLDER/password", "access.users.new", "{}"},
                     {"--remove-user old", "access.users.old", "null"},
                     {"--user app", "access.users.new", "null"},
                     {"--any-network", "access.allowed", "null"}})},
    {"cluster limit search",
     "proxies.access.limits.users.",
     {{"app --rate 7", "app.requests_per_s", "7"},
      {"app --concurrent 8", "app.concurrent", "8"},
      {"--concurrent 2", ".concurrent", "2"},
      {"app --remove", "app", "null"}}},
    {"cluster lifecycle set search logs --confirm search --merge",
     "lifecycle.logs.",
     {{"--rollover-after 2h", "rollover_after_s", "7200"},
      {"--rollover-size 1GiB", "rollover_mib", "1024"},
      {"--merge-after 2d", "merge_after_s", "172800"},
      {"--delete-after 20d", "delete_after_s", "1728000"},
      {"--total-size 10GiB", "total_mib", "10240"},
      {"--snapshot-to other", "repository", "\"other\""}}},
    {"cluster companion set search stats --merge", "companions.stats.",
     with_resources(
         {{"--count 3", "count", "3"},
          {"--parameter indices=false", "parameters.indices", "\"false\""},
          {"--constraint 'row unique'", "constraints", R"([{"attribute":"row","operator":"unique","value":""}])"},
          {"--preemptible=false", "preemptible", "null"}})},
    {"autoscale set search data --merge",
     "autoscaling.data.",
     {{"--min 2", "count_min", "2"},
      {"--max 9", "count_max", "9"},
      {"--cpu-percent 50", "cpu_percent", "50"},
      {"--disk-percent 50", "disk_percent", "50"},
      {"--rejections-per-minute 9", "rejections_per_minute", "9"},
      {"--out-after 1h", "out_after_s", "3600"},
      {"--in-after 1d", "in_after_s", "86400"},
      {"--quiet-hours 08:00-10:00", "quiet_hours", R"([{"from":"08:00","until":"10:00"}])"},
      {"--time-zone Europe/Rome", "time_zone", "\"Europe/Rome\""},
      {"--budget 800", "budget", "\"800\""},
      {"--act=false", "mode", "\"advise\""},
      {"--act", "mode", "\"act\""}}},
    {"window set --cluster search 'sun 01:00-03:00'",
     "windows.",
     {{"", "items", R"([{"days":["sun"],"from":"01:00","until":"03:00"}])"},
      {"--time-zone Europe/Rome", "time_zone", "\"Europe/Rome\""}}},
    {"window set --tenant shop 'sun 01:00-03:00'",
     "tenant_windows.",
     {{"", "items", R"([{"days":["sun"],"from":"01:00","until":"03:00"}])"},
      {"--time-zone Europe/Rome", "time_zone", "\"Europe/Rome\""}}},
    {"sink set hook --webhook http://127.0.0.1:9/in",
     "hook.",
     {{"--format cloudevents-batch", "webhook.format", "\"cloudevents-batch\""},
      {"--cluster other", "cluster", "\"other\""},
      {"--kind sink_removed", "kinds", R"(["sink_removed"])"},
      {"--remove format", "webhook.format", "\"\""},
      {"--remove kind", "kinds", "[]"},
      {"--remove cluster", "cluster", "\"\""},
      {"--remove tenant", "tenant", "\"\""}}},
    {"sink set",
     "bus.",
     {{"bus --kafka 127.0.0.1:9 --topic other", "kafka.topic", "\"other\""},
      {"bus --kafka 127.0.0.1:9 --topic other --sasl-username new", "kafka.sasl_username", "\"new\""},
      {"bus --cluster other", "cluster", "\"other\""}}},
    {"tenant budget set shop 20 --currency EUR",
     "budget.",
     {{"", "monthly_minor", "2000"}, {"--alert 60", "alert_percents", "[60]"}}},
    {"tenant policies shop", "tenant_policies.", kPolicyOptions},
    {"tenant quota set shop --merge",
     "quota.",
     {{"--guarantee-cpus-milli 2000", "guarantee.cpus_milli", "2000"},
      {"--guarantee-mem-mib 2GiB", "guarantee.mem_mib", "2048"},
      {"--guarantee-disk-mib 2GiB", "guarantee.disk_mib", "2048"},
      {"--limit-cpus-milli 800000", "limit.cpus_milli", "800000"},
      {"--limit-mem-mib 800000", "limit.mem_mib", "800000"},
      {"--limit-disk-mib 800000", "limit.disk_mib", "800000"}}}};

using FieldValues = std::map<std::string, json::value>;

void add_field_values(const std::string& prefix, const json::object& object, FieldValues& fields) {
  for (const auto& [name, value] : object) {
    if (object_at(value).empty()) fields[prefix + std::string(name)] = value;
    add_field_values(prefix + std::string(name) + ".", object_at(value), fields);
  }
}

class CliPatches : public CliFiles {
 protected:
  void SetUp() override {
    send("PUT", kDefinitionPath, kEverything);
    send("PATCH", kDefinitionPath + std::string("?confirm=search"), kOtherValues);
    for (const char* path : {"/v1/clusters/search/policies", "/v1/tenants/shop/policies"})
      send("PUT", path, std::string(R"({"policies": )") + kAllPolicies + "}");
    send("PUT", "/v1/tenants/shop/windows",
         R"({"items": [{"from": "02:00", "until": "04:00"}], "time_zone": "Asia/Tokyo"})");
    send("PUT", "/v1/tenants/shop/quota", R"({"guarantee": {"cpus_milli": 1000, "mem_mib": 1000, "disk_mib": 1000},
        "limit": {"cpus_milli": 900000, "mem_mib": 900000, "disk_mib": 900000}})");
    send("PUT", "/v1/tenants/shop/budget", R"({"currency": "EUR", "monthly": "10", "alert_percents": [50, 90]})");
    send("PUT", "/v1/sinks/hook", R"({"tenant": "shop", "cluster": "search", "kinds": ["agent_ready"], "webhook": {
        "url": "http://127.0.0.1:9/in", "format": "cloudevents", "secret": "planted-secret-42", "secret_use": "bearer"}})");
    send("PUT", "/v1/sinks/bus", R"({"tenant": "shop", "kafka": {"brokers": "127.0.0.1:9", "topic": "events",
        "security_protocol": "sasl_ssl", "sasl_mechanism": "PLAIN", "sasl_username": "old", "sasl_password": "secret"}})");
    write("password", "long enough\n");
  }

  void send(const char* method, const std::string& path, const std::string& body) {
    const auto answer = api_.connect()->request(method, path, body);
    ASSERT_EQ(answer.status, 202U) << answer.body;
    finish_open_operations(api_);
  }
  json::object get(const std::string& path) { return api_.connect()->request("GET", path).json(); }

  Ran type(std::string line) {
    if (const auto at = line.find("FOLDER"); at != std::string::npos) line.replace(at, 6, folder_.string());
    std::istringstream stream(line);
    std::vector<std::string> words;
    for (std::string word; stream >> std::quoted(word, '\'');) words.push_back(word);
    return esaas(words);
  }

  FieldValues fields() {
    FieldValues all;
    const auto tenant = api_.front.tenant("shop");
    add_field_values("", get(kDefinitionPath), all);
    add_field_values("tenant_policies.", to_json(tenant->policies()), all);
    add_field_values("tenant_windows.", to_json(tenant->calendar().windows()), all);
    add_field_values("quota.", to_json(tenant->quota_intended()), all);
    add_field_values("budget.", to_json(tenant->budget()), all);
    const auto head = api_.front.head();
    for (const auto& one : head->sinks()) add_field_values(one.sink().name() + ".", to_json(one.sink()), all);
    return all;
  }

  void expect_one_change(const MergingCommand& command, const OneOption& option) {
    const std::string line = command.words + " " + option.words;
    const std::string field = command.prefix + option.field;
    FieldValues expected = fields();
    std::erase_if(expected, [&](const auto& one) { return one.first == field || one.first.starts_with(field + "."); });
    if (option.value != "null") expected[field] = json::parse(option.value);
    const Ran ran = type(line);
    EXPECT_EQ(ran.code, kSuccess) << line << ": " << ran.err;
    EXPECT_THAT(ran.err,
                testing::ContainsRegex(" from .+ to |is (added|removed|installed|.*protected|suspended|resumed)"))
        << line;
    FieldValues found = fields();
    for (const auto& [name, value] : expected) EXPECT_EQ(found[name], value) << line << ": " << name;
    EXPECT_EQ(found.size(), expected.size()) << line;
  }

  void expect_round_trip() {
    const std::uint64_t seq = api_.front.log.last_seq();
    EXPECT_EQ(api_.connect()->request("PUT", kDefinitionPath, json::serialize(get(kDefinitionPath))).status, 200U);
    EXPECT_THAT(apply(type("cluster show search -o yaml").out).err, HasSubstr("No differences."));
    EXPECT_EQ(api_.front.log.last_seq(), seq);
  }
};

class CliPatchesInAnyOrder : public CliPatches, public ::testing::WithParamInterface<unsigned> {};

TEST_P(CliPatchesInAnyOrder, EachOptionChangesOnlyItsOwnField) {
  std::mt19937 random(GetParam());
  std::vector<MergingCommand> commands = kMergingCommands;
  std::ranges::shuffle(commands, random);
  for (const MergingCommand& command : commands) {
    for (const OneOption& option : command.options) {
      // The others meet running and queued operations.
      if (random() % 3 == 0) finish_open_operations(api_);
      expect_one_change(command, option);
    }
    expect_round_trip();
  }
  const FieldValues promised = fields();
  finish_open_operations(api_);
  EXPECT_EQ(fields(), promised);
  EXPECT_EQ(api_.front.cluster("search")->spec().access().users(0).secret_version(), 1U);
}
INSTANTIATE_TEST_SUITE_P(Seeds, CliPatchesInAnyOrder, ::testing::Range(0U, 3U));

TEST_F(CliPatches, EachOptionOfTiersChangesOnlyItsOwnField) {
  send("PATCH", kDefinitionPath, R"({"spec": {"node_groups": {"warm": {"roles": ["warm"], "count": 2},
                                                             "cold": {"roles": ["cold"], "count": 2}}}})");
  const MergingCommand rule{"cluster lifecycle set search logs --confirm search --merge", "lifecycle.logs.", {}};
  expect_one_change(rule, {"--warm-after 2d", "warm_after_s", "172800"});
  expect_one_change(rule, {"--cold-after 4d", "cold_after_s", "345600"});
  expect_one_change(rule, {"--warm-after 3d", "warm_after_s", "259200"});
}

TEST_F(CliPatches, TheLagOfAnIndexerChangesOnlyItsOwnField) {
  event::Event added;
  added.set_cluster("search");
  ASSERT_TRUE(from_json(json::parse(R"({"name": "indexer", "roles": ["companion"], "count": 1, "companion":
      {"kind": "indexer", "kafka": {"name": "main", "topics": ["logs"], "group": "since-2020"}}})"),
                        *added.mutable_node_group_added()->mutable_group()));
  api_.front.append(added);
  ASSERT_EQ(type("autoscale set search indexer --min 1 --max 3 --lag 100 --in-after 2h --act").code, kSuccess);
  const MergingCommand policy{"autoscale set search indexer --merge", "autoscaling.indexer.", {}};
  expect_one_change(policy, {"--lag 500", "lag", "500"});
  expect_one_change(policy, {"--max 4", "count_max", "4"});
}

TEST_F(CliPatches, EachOptionOfAUserChangesOnlyItsOwnField) {
  send("PATCH", kDefinitionPath, R"({"proxies": {"access": null}})");
  event::Event secured;
  secured.set_cluster("search");
  secured.mutable_security_changed()->set_enabled(true);
  api_.front.append(secured);
  send("PATCH", kDefinitionPath, R"({"users": {"app": {"role": "writer", "password": "planted-password"},
                                               "board": {"role": "reader", "password": "planted-password"}}})");
  expect_one_change({"cluster user set search app", "users.app.", {}}, {"--role admin", "role", "\"admin\""});
  const FieldValues before = fields();
  EXPECT_EQ(type("cluster user set search app --password-file FOLDER/password").err,
            "user app is given a new password\n");
  EXPECT_EQ(fields(), before);
}

/// Kibana is not changed in place. The next one starts from the resources of the last.
TEST_F(CliPatches, EachOptionOfKibanaChangesOnlyItsOwnField) {
  FieldValues expected = fields();
  std::vector<OneOption> options = with_resources({});
  options.push_back({"--preemptible", "preemptible", "true"});
  for (const OneOption& option : options) {
    send("PATCH", kDefinitionPath, R"({"kibana": null})");
    const Ran ran = type("cluster kibana set search --version 4.5.4 " + option.words);
    ASSERT_EQ(ran.code, kSuccess) << ran.err;
    finish_open_operations(api_);
    expected["kibana." + option.field] = json::parse(option.value);
    EXPECT_EQ(fields(), expected) << option.words;
    EXPECT_EQ(type("cluster kibana set search --mem-mib 3GiB").code, kRefused);
    EXPECT_EQ(fields(), expected) << option.words;
  }
}

TEST_F(CliPatches, EachOptionOfARepositoryChangesOnlyItsOwnField) {
  const std::string set = "cluster repository set search nightly ";
  ASSERT_EQ(type(set + "bucket/a --type s3 --client cold --read-only").code, kSuccess);
  EXPECT_EQ(type(set + "--client warm").err, "client from cold to warm\n");
  EXPECT_EQ(type(set + "bucket/b").err, "location from bucket/a to bucket/b\n");
  EXPECT_EQ(type(set + "--read-only=false").err, "read_only from true to false\n");
  EXPECT_EQ(type("cluster snapshot register search nightly").err,
            "location from bucket/b to none; type from s3 to none; client from warm to none\n");
}

TEST_F(CliPatches, CreateTakesItsDefaultsFromTheServer) {
  ASSERT_EQ(type("cluster create plain --tenant shop").code, kSuccess);
  const json::object defaults = object_at(get("/v1/catalogue"), {"defaults"});
  const json::object spec = object_at(get("/v1/clusters/plain/definition"), {"spec"});
  EXPECT_EQ(spec.at("version"), defaults.at("version"));
  EXPECT_EQ(json_at(spec, {"node_groups", "data", "count"}), defaults.at("nodes"));
  EXPECT_EQ(type("tenant retention shop 2d").err, "keep_s from 0s to 2d\n");
}

TEST_F(CliPatches, ASinkDropsWhatItsNewFormCannotHave) {
  EXPECT_THAT(type("sink set hook --remove bearer").err, HasSubstr("signed from false to true"));
  EXPECT_THAT(type("sink set hook --remove bearer").err, HasSubstr("--remove bearer has no effect"));
  EXPECT_EQ(type("sink set hook --webhook http://127.0.0.1:9/in --bearer").code, kSuccess);
  EXPECT_THAT(type("sink set hook --webhook http://127.0.0.1:9/in --no-secret").err,
              HasSubstr("sends_token from true to false"));
  EXPECT_THAT(type("sink set bus --kafka 127.0.0.1:9 --topic events --security-protocol ssl").err,
              HasSubstr("sasl_username from old to none"));
  EXPECT_THAT(type("sink set bus --webhook http://127.0.0.1:9/in").err, HasSubstr("topic from events to none"));
  EXPECT_EQ(fields()["bus.tenant"], "shop");
}

TEST_F(CliPatches, ACommandThatReplacesNamesWhatItDrops) {
  EXPECT_THAT(type("autoscale set search data --min 3 --max 6 --cpu-percent 70").err,
              testing::AllOf(HasSubstr("mode from act to advise"), HasSubstr("budget from 900 to none")));
  EXPECT_THAT(type("tenant quota set shop --limit-mem-mib 900000").err,
              HasSubstr("limit.cpus_milli from 900000 to none"));
  EXPECT_THAT(type("cluster lifecycle set search logs --merge-after 1d").err,
              HasSubstr("delete_after_s from 10d to none"));
  EXPECT_THAT(type("cluster companion set search stats --kind exporter").err,
              HasSubstr("preemptible from true to false"));
  EXPECT_EQ(fields()["companions.stats.count"], 2);
  EXPECT_THAT(type("cluster policies search --none --replicas-min 1").err, HasSubstr("snapshots.keep from 90 to none"));
  EXPECT_THAT(type("cluster proxies search --open").err, HasSubstr("no password is required any more"));
  EXPECT_EQ(type("autoscale set search data --max 7").code, kUsage);
}

TEST_F(CliPatches, ANewRuleOrPolicyIsRepeatedWithItsValues) {
  EXPECT_THAT(type("cluster lifecycle set search app --delete-after 90m --confirm search").err,
              HasSubstr("app is added; app has delete_after_s from none to 90m"));
  EXPECT_THAT(type("autoscale off search data").err, HasSubstr("count_max from 6 to none"));
  EXPECT_THAT(type("autoscale set search data --min 3 --max 5 --cpu-percent 50").err,
              HasSubstr("in_after_s from none to 6h"));
}

TEST_F(CliPatches, NameTheOptionThatIsMissingOrOverridden) {
  EXPECT_THAT(type("cluster policies search --remove node-stop --node-stop 2h").err,
              HasSubstr("--remove node-stop has no effect"));
  EXPECT_THAT(type("cluster configure search a.b=1 --group hot").err, HasSubstr("name one with --group"));
  EXPECT_THAT(type("cluster indices settings search logs").err, HasSubstr("--refresh-interval or --routing"));
}

TEST_F(CliPatches, TheFirstOwnPoliciesAndWindowsStartFromTheTenants) {
  send("PATCH", kDefinitionPath, R"({"spec": {"policies": null}, "windows": null})");
  EXPECT_EQ(type("cluster policies search --every 1h").err,
            "policies are set in place of those of its tenant: snapshots.every_s from 12h to 1h\n");
  EXPECT_EQ(fields()["spec.policies.snapshots.keep"], 90);
  EXPECT_THAT(type("window set --cluster search 'sun 01:00-03:00'").err, HasSubstr("to sun 01:00-03:00 (Asia/Tokyo)"));
}

TEST_F(CliPatches, AnswerAsTheRoutesOfOperationsDo) {
  const std::string scale =
      "--json cluster scale search 4 --if-match " + std::to_string(api_.front.cluster("search")->revision());
  const json::value preview = json::parse(type(scale + " --dry-run").out);
  for (const char* member : {"dry_run", "events", "next", "holds", "nodes", "cost", "fit"})
    EXPECT_TRUE(preview.as_object().contains(member)) << member;
  for (const bool is_repeated : {false, true}) {
    const json::value answer = json::parse(type(scale + " --idempotency-key once").out);
    EXPECT_EQ(text_at(answer, {"operation_id"}), api_.front.cluster("search")->active_operation());
    EXPECT_EQ(is_true(answer, {"replayed"}), is_repeated);
    for (const char* member : {"cluster", "seq", "revision"})
      EXPECT_TRUE(answer.as_object().contains(member)) << member;
  }
  EXPECT_THAT(type(scale).err, HasSubstr("revision_matches"));
  for (const char* line :
       {"cluster scale search 4", "cluster scale search 4 --group dta", "cluster plugin remove search none",
        "cluster proxies search --remove-user app --remove-user old"})
    EXPECT_EQ(type(line).code, kRefused) << line;
  EXPECT_THAT(type("cluster label search team=web").out, testing::StartsWith("op-"));
  EXPECT_EQ(type("cluster scale search 3 --group stats").err, "companion stats is changed: count from 2 to 3\n");
}

TEST_F(CliPatches, AGroupIsAddedWithTheServersDefaultsAndRemoved) {
  const FieldValues before = fields();
  EXPECT_THAT(type("cluster group set search more --count 2").err, HasSubstr("not more; a new group needs --role"));
  const Ran added = type("cluster group set search more --role data --count 2");
  ASSERT_EQ(added.code, kSuccess) << added.err;
  EXPECT_EQ(fields()["spec.node_groups.more.resources.mem_mib"], 1024);
  finish_open_operations(api_);
  EXPECT_EQ(type("cluster group remove search more").code, kRefused);
  EXPECT_EQ(type("cluster group remove search more --confirm search").code, kSuccess);
  EXPECT_EQ(fields(), before);
}

TEST_F(CliPatches, CreateObeysOrReportsEachOptionBesideAFile) {
  write("one.yaml",
        "labels: {a: old, c: d}\nspec: {version: 2.4.6, node_groups: [{name: data, roles: [master, data], count: 1}]}");
  const Ran ran = type("cluster create one -f FOLDER/one.yaml --tenant shop --nodes 3 --version 2.3.3 --label a=b");
  EXPECT_EQ(ran.err, "esaas: --nodes has no effect: the file defines the node groups\n");
  type("cluster create two --tenant shop --nodes 1 --version 2.3.3 --label a=b c=d");
  for (const char* part : {"spec", "labels"})
    EXPECT_EQ(get("/v1/clusters/one/definition").at(part), get("/v1/clusters/two/definition").at(part));
}

TEST_F(CliPatches, ContentIsReadAlikeEverywhere) {
  const std::string items =
      "[{kind: file, name: words.txt, body: {from: words.txt}}, "
      "{kind: template, name: logs, body: {template: a, mappings: {boost: 1.0, id: '1.0'}}}]";
  write("content.yaml", "items: " + items);
  for (const auto& [text, why] :
       std::map<std::string, std::string>{{"a, b\n\xcb\xd1\xcb\xf7\n", "words.txt: line 2: is not valid UTF-8"},
                                          {std::string(300 << 10, 'a'), "words.txt has 300"}}) {
    write("words.txt", text);
    EXPECT_THAT(type("cluster content set search -f FOLDER/content.yaml").err, HasSubstr(why));
    EXPECT_THAT(apply("name: search\ncontent: " + items).err, HasSubstr(why));
  }
  write("words.txt", std::string(256 << 10, 'a'));
  EXPECT_THAT(type("cluster content set search -f FOLDER/content.yaml").err,
              testing::AllOf(HasSubstr("256 KiB"), testing::Not(HasSubstr("mistakes"))));
  write("words.txt", "a, b\n");
  EXPECT_THAT(type("cluster content set search -f FOLDER/content.yaml").err, HasSubstr("template from logs-* to a"));
  finish_open_operations(api_);
  EXPECT_EQ(fields()["content.template/logs.mappings.boost"], 1.0);
  EXPECT_EQ(fields()["content.template/logs.mappings.id"], "1.0");
  EXPECT_EQ(apply("name: search\ncontent: " + items).err, "No differences.\n");
  expect_round_trip();
  const Ran campaign =
      type(R"(campaign start '{"content":{"items":[{"kind":"template","name":"t","body":{}}]}}' --all -n)");
  EXPECT_EQ(campaign.code, kSuccess) << campaign.err;
}

TEST_F(CliPatches, ApplyReportsDrift) {
  api_.front.observation.emplace().definitions["/_template/logs"] = "{}";
  EXPECT_THAT(apply(type("cluster show search -o yaml").out).err,
              testing::AllOf(HasSubstr("template logs has drifted in the engine: is missing"),
                             testing::Not(HasSubstr("No differences"))));
}

TEST_F(CliPatches, AFreezeTakesLocalTimesAndIsShown) {
  const Ran frozen =
      type("freeze add --tenant shop --from '2016-10-12 09:00:00' --until '2016-10-13 09:00' --reason later");
  EXPECT_EQ(frozen.code, kSuccess) << frozen.err;
  ASSERT_EQ(type("freeze add --tenant shop --for 1h --reason sales").code, kSuccess);
  EXPECT_THAT(type("cluster show search").out, HasSubstr("\n  frozen ("));
  EXPECT_THAT(type("cluster list -o wide").out, HasSubstr("IS FROZEN"));
}

TEST_F(CliPatches, APipeGetsTheReleasedColumns) {
  EXPECT_THAT(type("cluster list").out, HasSubstr("  LABELS\n"));
  EXPECT_THAT(type("cluster list -o csv").out, HasSubstr(",LABELS\r\n"));
  EXPECT_THAT(type("cluster show search -o csv").out, testing::Not(HasSubstr(",status,")));
  EXPECT_THAT(type("cluster show search").out, testing::Not(HasSubstr("\nstatus: ")));
}

TEST_F(CliPatches, ReplicasAreSetLikeOtherSettingsOfIndices) {
  for (const char* line : {"cluster index set search logs --replicas 2", "cluster index set --replicas 2 search logs",
                           "cluster replicas search 2 logs"}) {
    const Ran ran = type(std::string(line) + " -o json");
    ASSERT_EQ(ran.code, kSuccess) << line << ": " << ran.err;
    const json::value answer = json::parse(ran.out);
    const json::object request = to_json(api_.front.operation(text_at(answer, {"operation_id"}))->request());
    EXPECT_EQ(number_at(request, {"replicas", "replicas"}), 2) << line;
    EXPECT_EQ(text_at(request, {"replicas", "indices"}), R"(["logs"])") << line;
    finish_open_operations(api_);
  }
  EXPECT_EQ(type("cluster index set search logs --replicas 2 --refresh-interval 5s").code, kUsage);
}

}  // namespace
}  // namespace esaas::api::cli
