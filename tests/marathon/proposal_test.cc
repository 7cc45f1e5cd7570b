#include <gmock/gmock.h>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "api/marathon/report.h"
#include "core/base/proto_json.h"
#include "tests/core/story.h"
#include "tests/support/source_dir.h"

namespace esaas::marathon {
namespace {

namespace json = boost::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

json::value parsed(std::string_view text) { return parse_json(text).value(); }

json::value fixture(const std::string& name) {
  std::ifstream file(test::source_dir() + "/tests/marathon/data/" + name + ".json");
  return parsed(std::string{std::istreambuf_iterator<char>(file), {}});
}

void expect_accepted(const Proposal& proposal) {
  test::Story story;
  command::CreateTenant tenant;
  tenant.name = proposal.create.tenant();
  story.accept(tenant);
  story.accept(test::submit(proposal.create));
  for (const CompanionRequest& companion : proposal.companions) {
    if (companion.body.contains("kind")) continue;  // needs an installation's catalogue
    story.finish_active(proposal.create.name());
    command::SubmitOperation operation;
    operation.cluster = proposal.create.name();
    EXPECT_TRUE(companion.group == "proxy" ? from_json(companion.body, *operation.request.mutable_proxies())
                                           : from_json(companion.body, *operation.request.mutable_install_kibana()));
    story.accept(operation);
  }
}

/// Every proposal without blockers must pass `decide`, and none may show a planted secret.
Result<Import> imported(const json::value& value, const Choices& choices = {}) {
  ESAAS_TRY(const Export exported, read_export(value));
  ESAAS_TRY(Import result, propose(exported, choices));
  std::string all = report_text(result.left_out);
  for (const Proposal& proposal : result.clusters) {
    if (proposal.blockers.empty()) expect_accepted(proposal);
    all += report_text(proposal) + json::serialize(report_json(proposal));
  }
  EXPECT_THAT(all, Not(HasSubstr("PLANTED")));
  if (!choices.only.empty()) return result;
  for (const App& app : exported.apps) EXPECT_THAT(all, HasSubstr(app.id + "\n"));
  return result;
}

void expect_lines(const std::string& report, std::initializer_list<const char*> lines) {
  for (const char* line : lines) EXPECT_THAT(report, HasSubstr(line));
}

TEST(MarathonImport, MapsTheClassicGroup) {
  const Proposal logs = imported(fixture("groups-1.1")).value().clusters.at(0);
  EXPECT_THAT(logs.blockers, ElementsAre());
  expect_lines(report_text(logs),
               {"Cluster shop-logs of tenant shop, Elasticsearch 2.3.3", "group master, 3 x (0.5 CPU, 2048 MiB",
                "group data, 4 x (4 CPU, 16384 MiB, 512000 MiB disk)", "maps        constraint rack:GROUP_BY:2",
                "index.refresh_interval=30s, threadpool.bulk.queue_size=500: settings", "maps        label owner",
                "not mapped  constraint hostname:LIKE", "not mapped  setting http.port", "env HARMLESS",
                "not mapped  container.volumes at /backup", "not mapped  2 instances", "offsets in ZooKeeper",
                "address graphite.example:2003", "index access: parameter"});
  ASSERT_EQ(logs.companions.size(), 4U);
  EXPECT_EQ(logs.companions[0].path, "/proxies");
  EXPECT_EQ(logs.companions[3].body.at("kafka"), parsed(R"({"topics": ["access"], "group": "es"})"));
}

TEST(MarathonImport, TellsSeveralClustersApart) {
  const Import both = imported(fixture("apps-1.5")).value();
  ASSERT_EQ(both.clusters.size(), 2U);
  expect_lines(report_text(both.clusters[0]),
               {"Cluster audit of tenant hotel, Elasticsearch 5.6.16", "companion proxy", "group master gets 3 nodes",
                "no Kafka topic", "cluster follower switch audit"});
  expect_lines(report_text(both.clusters[1]),
               {"Cluster rooms of tenant hotel, Elasticsearch 6.8.23", "data (master-eligible), 3", "coordinating, 2",
                "mount disk", "maps        constraint @region:IS", "http.compression=True: settings", "companion proxy",
                "not mapped  gpus", "persistent.maxSize", "cluster follower switch rooms"});
  EXPECT_THAT(report_text(both.clusters[1]), HasSubstr("not mapped  setting xpack.notification"));
  EXPECT_THAT(report_text(both.clusters[1]), Not(HasSubstr("env xpack")));
  expect_lines(report_text(both.left_out), {"no single cluster", "is suspended", "is not recognised"});
  EXPECT_EQ(imported(fixture("apps-1.5"), {.name = "x"}).error().rule, "one_cluster");
  EXPECT_EQ(imported(fixture("apps-1.5"), {.name = "x", .only = "rooms"})->clusters.at(0).create.name(), "x");
}

TEST(MarathonImport, ReadsEveryShapeOfAnswer) {
  const std::string app = R"({"id": "/a/b/elasticsearch", "disk": 999})";
  const std::string relative =
      R"({"id": "a", "groups": [{"id": "b", "apps": [{"id": "elasticsearch", "disk": "999"}]}]})";
  for (const std::string& text :
       {app, "[" + app + "]", R"({"app":)" + app + "}", R"({"apps":[)" + app + "]}", relative})
    expect_lines(report_text(imported(parsed(text), {.version = "2.3.3"})->clusters.at(0)),
                 {"b of tenant a", "999 MiB"});
  EXPECT_EQ(imported(parsed(R"({"id": "/", "pods": [{"id": "/p"}]})"))->left_out.at(0).app, "/p");
}

TEST(MarathonImport, FlatAndRepeatedNamesGiveDistinctClusters) {
  const auto all = imported(parsed(R"([{"id": "a-es-master"}, {"id": "a-es-datanode"}, {"id": "b-es-datanode"},
      {"id": "b-kibana"}, {"id": "/x/es/elasticsearch"}, {"id": "/y/es/elasticsearch"}])"));
  std::vector<std::string> names;
  for (const Proposal& one : all->clusters) names.push_back(one.create.name());
  ASSERT_THAT(names, ElementsAre("a", "b", "x-es", "y-es"));
  EXPECT_EQ(all->clusters[1].companions.size(), 1U);
  EXPECT_THAT(all->clusters[0].blockers, ElementsAre(HasSubstr("--tenant"), HasSubstr("--version"), HasSubstr("disk")));
}

TEST(MarathonImport, AFarNewerVersionTakesTheDataButNoSettings) {
  const Proposal logs = imported(fixture("groups-1.1"), {.version = "8.19.0"})->clusters.at(0);
  EXPECT_TRUE(logs.create.spec().node_groups(0).settings().empty());
  expect_lines(report_text(logs), {"another major version", "esaas cluster follower create"});
  EXPECT_EQ(std::ranges::count(logs.companions, "kibana", &CompanionRequest::group), 1);
}

TEST(MarathonImport, NamesWhatIsMalformed) {
  const auto refusal = [](const char* text) { return imported(parsed(text)).error().detail; };
  EXPECT_EQ(refusal(R"({"id": "a", "mem": "2g"})"), "/a: mem: must be a number that is not negative");
  EXPECT_EQ(refusal(R"({"id": "a", "env": "PLANTED"})"), "/a: env: must be an object");
  EXPECT_THAT(refusal(R"({"id": "a", "constraints": [["x"]]})"), HasSubstr("/a: constraints"));
  EXPECT_THAT(refusal(R"([{"id": "a"}, {"id": "/a"}])"), HasSubstr("twice"));
  EXPECT_THAT(refusal(R"({"message": "Not found"})"), HasSubstr("expected Marathon's apps"));
}

void for_each_part(json::value& value, const std::function<void(json::value&)>& visit) {
  visit(value);
  if (auto* array = value.if_array()) {
    for (json::value& item : *array) for_each_part(item, visit);
  } else if (auto* object = value.if_object()) {
    for (auto& member : *object) for_each_part(member.value(), visit);
  }
}

TEST(MarathonImport, AnyOddValueIsRefusedOrGivesAValidProposal) {
  const json::array odd = parsed(R"([null, "", 99999999999, "'$ -Ea.b -Ec \\", []])").as_array();
  json::value file = fixture("groups-1.1");
  std::size_t turn = 0;
  for_each_part(file, [&](json::value& part) {
    json::value kept = std::exchange(part, odd[turn++ % odd.size()]);
    std::ignore = imported(file);
    part = std::move(kept);
  });
}

TEST(MarathonImport, ASchedulerIsNoNodeAndAMissingDiskCanBeGiven) {
  const json::value apps = parsed(R"([
    {"id": "/berlin/search/elasticsearch", "instances": 1, "cpus": 0.2, "mem": 512, "disk": 2048,
     "container": {"docker": {"image": "mesos/elasticsearch-scheduler"}}, "args": ["--elasticsearchNodes", "5"]},
    {"id": "/berlin/logs/es", "instances": 1, "cpus": 1, "mem": 1024,
     "container": {"docker": {"image": "elasticsearch:2.3.3"}}}])");
  const Import without = imported(apps).value();
  ASSERT_EQ(without.clusters.size(), 1U);
  EXPECT_THAT(without.left_out.at(0).detail, HasSubstr("scheduler of a Mesos framework"));
  EXPECT_THAT(without.clusters[0].blockers, ElementsAre(HasSubstr("--disk-mib")));
  const Proposal with = imported(apps, {.disk_mib = 4096}).value().clusters.at(0);
  EXPECT_TRUE(with.blockers.empty());
  EXPECT_EQ(with.create.spec().node_groups(0).resources().disk_mib(), 4096U);
}

}  // namespace
}  // namespace esaas::marathon
