// Campaigns, definitions and tenants' policies have the preview of a single request, and add it up.

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>
#include <boost/json/serialize.hpp>

#include "core/base/json_reading.h"
#include "core/events/event.pb.h"
#include "reconcilers/clusters/policies/policy_snapshots.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using testing::HasSubstr;

class ImpactRoutes : public testing::Test {
 protected:
  static constexpr char kExpiry[] =
      R"({"lifecycle":{"rules":[{"indices":"logs","delete_after_s":86400}],"confirm":"a"}})";

  explicit ImpactRoutes(http::Limits limits = {}) : api_(limits) {
    for (const char* name : {"a", "b"}) add(name);
    reconcile::Observation& seen = api_.front.observation.emplace();
    seen.health.set_status(model::HEALTH_STATUS_GREEN);
    seen.engine_time = kTestNow;
    for (const char* name : {"logs-2010.01.01", "logs-2999.01.01"}) {
      seen.indices.push_back(
          {.name = name, .shards = 1, .auto_expand_replicas = {}, .created_version = 2'030'399, .created_at_us = 1});
      seen.uses[name] = {};
    }
  }

  void add(const std::string& name) {
    api_.finish(name, api_.create_cluster(name).operation_id, model::OPERATION_STATUS_SUCCEEDED);
  }
  void be_new_installation() {
    event::Event event;
    event.mutable_controller_started()->set_strict_input(true);
    api_.front.append(event);
  }
  json::object dry_run(const std::string& method, const std::string& path, const std::string& body) {
    const auto answer = api_.connect()->request(method, path + "?dry_run=true", body);
    EXPECT_EQ(answer.status, 200U) << answer.body;
    return answer.json();
  }
  json::object campaign(const std::string& request) {
    return dry_run("POST", "/v1/campaigns", R"({"selector":{"all":true},"request":)" + request + "}");
  }

  TestApi api_;
};

TEST_F(ImpactRoutes, ACampaignsRowIsTheClustersOwnPreview) {
  for (const std::string request : {+kExpiry, R"({"restart":{}})", R"({"upgrade":{"version":"2.4.6"}})",
                                    R"({"scale":{"group":"data","count":50}})"}) {
    const json::object alone = dry_run("POST", "/v1/operations", R"({"cluster":"a","request":)" + request + "}");
    const json::value row = campaign(request).at("items").at(0);
    for (const char* member : {"impact", "consequences", "nodes", "fit"})
      EXPECT_EQ(text_at(row, {member}), json::serialize(alone.at(member))) << request;
  }
  EXPECT_EQ(number_at(campaign(R"({"upgrade":{"version":"2.4.6","repository":"none"}})"), {"would_fail"}), 2);
}

TEST_F(ImpactRoutes, ACampaignAddsUpOutagesAndDeletions) {
  const json::object restart = campaign(R"({"restart":{}})");
  EXPECT_EQ(number_at(restart, {"impact", "restarts"}), 6);
  EXPECT_THAT(text_at(restart, {"consequences"}), HasSubstr("some indices become unavailable: 2 (a, b)"));
  EXPECT_EQ(api_.front.looks, 0U) << "the last answers tell enough";
  EXPECT_EQ(text_at(campaign(kExpiry), {"impact", "data_deleted"}),
            R"([{"kind":"index","name":"logs-2010.01.01","cluster":"a"},)"
            R"({"kind":"index","name":"logs-2010.01.01","cluster":"b"}])");
}

TEST_F(ImpactRoutes, DeletedContentIsNamedInSilenceAndConfirmedInNewInstallations) {
  api_.front.observation.reset();
  event::Event event;
  event.set_cluster("b");
  model::ContentItem& alias = *event.mutable_content_changed()->mutable_after()->add_items();
  alias.set_kind(model::CONTENT_KIND_ALIAS);
  alias.set_name("live");
  alias.set_body(R"({"indices":["logs-*"]})");
  api_.front.append(event);
  const std::string request =
      R"({"content":{"items":[{"kind":"template","name":"t","body":"{\"template\":\"x*\"}"}]}})";
  EXPECT_EQ(text_at(campaign(request), {"impact", "data_deleted"}),
            R"([{"kind":"alias","name":"live","cluster":"b"}])");
  EXPECT_FALSE(is_true(campaign(request), {"needs_confirmation"}));
  be_new_installation();
  EXPECT_TRUE(is_true(campaign(request), {"needs_confirmation"}));
}

TEST_F(ImpactRoutes, NewInstallationsGuessNeitherAllClustersNorTheSizeOfWaves) {
  const auto status = [&](const std::string& members) {
    return api_.connect()
        ->request("POST", "/v1/campaigns?dry_run=true", "{" + members + R"("request":{"restart":{}}})")
        .status;
  };
  const std::string no_waves = R"("selector":{"all":true},"waves":{"size_max":0},)";
  EXPECT_EQ(status(""), 200U);
  EXPECT_EQ(status(no_waves), 200U);
  EXPECT_EQ(status(R"("selector":{"all":false},)"), 400U);
  be_new_installation();
  EXPECT_EQ(status(""), 400U);
  EXPECT_EQ(status(no_waves), 400U);
  EXPECT_EQ(status(R"("selector":{"version":""},)"), 400U);
  EXPECT_EQ(status(R"("selector":{"tenants":[],"clusters":[],"labels":[],"engine":"","version":""},)"), 200U);
}

TEST_F(ImpactRoutes, ATenantsPoliciesNameTheSnapshotsThatGo) {
  const std::string old = reconcile::scheduled_name("b", kTestNow - std::chrono::hours{1});
  api_.front.observation->asked.snapshots.emplace_back("nas", "");
  api_.front.observation->snapshots.push_back({"nas", old, "SUCCESS", ""});
  const json::object preview = dry_run("PUT", "/v1/tenants/shop/policies",
                                       R"({"policies":{"snapshots":{"repository":"nas","every_s":3600,"keep":1}}})");
  EXPECT_EQ(text_at(preview, {"impact", "data_deleted"}),
            R"([{"kind":"snapshot","name":"nas/)" + old + R"(","cluster":"b"}])");
}

TEST_F(ImpactRoutes, AQueuedRestartCountsTheNodesThatItWillMeet) {
  ASSERT_EQ(api_.connect()->request("POST", "/v1/clusters/a/scale", R"({"group":"data","count":5})").status, 202U);
  EXPECT_EQ(number_at(dry_run("POST", "/v1/clusters/a/restart", "{}"), {"impact", "restarts"}), 5);
  EXPECT_EQ(api_.front.looks, 1U);
  ASSERT_EQ(api_.connect()->request("POST", "/v1/clusters/a/restart", "{}").status, 202U);
  ASSERT_EQ(api_.connect()->request("POST", "/v1/clusters/a/scale", R"({"group":"data","count":7})").status, 202U);
  EXPECT_EQ(number_at(campaign(R"({"restart":{}})").at("items").at(0), {"impact", "restarts"}), 7);
}

TEST_F(ImpactRoutes, ACampaignCountsTheClustersWhoseRoomIsNotKnown) {
  EXPECT_THAT(text_at(campaign(R"({"scale":{"group":"data","count":50}})"), {"consequences"}),
              HasSubstr("not known whether they fit: 2 (a, b)"));
}

TEST_F(ImpactRoutes, TheStepsOfADefinitionBuildOnEachOtherAfterOneLook) {
  const json::object preview =
      dry_run("PATCH", "/v1/clusters/a/definition",
              R"({"spec":{"version":"2.4.6","node_groups":{"data":{"count":5}}},)"
              R"("proxies":{"count":2},"windows":{"items":[{"from":"01:00","until":"05:00"}]}})");
  std::int64_t nodes = 3;
  for (const json::value& step : array_at(preview, {"steps"})) {
    EXPECT_FALSE(array_at(step, {"preview", "events"}).empty()) << text_at(step);
    if (object_at(step, {"request"}).contains("scale")) nodes = 5;
    if (!object_at(step, {"request"}).contains("upgrade")) continue;
    EXPECT_EQ(number_at(preview, {"impact", "restarts"}), nodes);
  }
  EXPECT_EQ(text_at(preview, {"impact", "reversible"}), "false");
  EXPECT_TRUE(is_true(preview, {"impact", "access_widened"}));
  EXPECT_EQ(api_.front.looks, 1U);
}

/// Both clusters have node data-N on agent-N. Index `solo` has its only copy on data-0, and `both` two elsewhere.
class ImpactOnNodes : public ImpactRoutes {
 protected:
  ImpactOnNodes() {
    api_.front.books.emplace();
    reconcile::Observation& seen = *api_.front.observation;
    seen.asked.stores = true;
    seen.indices = {{.name = "both", .shards = 1, .replicas = 1, .auto_expand_replicas = {}},
                    {.name = "solo", .shards = 1, .auto_expand_replicas = {}}};
    seen.shards = {{"both", 0, true, model::ShardState::kStarted, "data-1", ""},
                   {"both", 0, false, model::ShardState::kStarted, "data-2", ""},
                   {"solo", 0, true, model::ShardState::kStarted, "data-0", ""}};
    for (const std::string number : {"0", "1", "2"}) {
      reconcile::AgentStock& agent = api_.front.stock.agents.emplace_back();
      agent.room.agent_id = agent.room.hostname = "agent-" + number;
      seen.nodes.push_back("data-" + number);
      seen.stores.push_back({"data-" + number, {{number == "0" ? "solo" : "both", 1000}}});
      for (const char* cluster : {"a", "b"}) join(cluster, number);
    }
  }

  void happen(const std::string& cluster, const std::string& text) {
    event::Event event;
    ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(text, &event)) << text;
    event.set_cluster(cluster);
    event.set_tenant("shop");
    api_.front.append(event);
  }
  void join(const std::string& cluster, const std::string& number) {
    const std::string node = "node: 'data-" + number + "'";
    const std::string size = " resources { cpus_milli: 500 mem_mib: 512 disk_mib: 1024 }";
    const std::string agent = "'agent-" + number + "'";
    happen(cluster, "node_added { " + node + " group: 'data'" + size + " }");
    happen(cluster, "place_intended { " + node + " place { agent_id: " + agent + " hostname: " + agent + size + " } }");
    happen(cluster, "place_reserved { " + node + " }");
    happen(cluster, "task_launch_intended { " + node + " task_id: 't' agent_id: " + agent + " }");
    happen(cluster, "task_status_changed { " + node + " task_id: 't' state: TASK_STATE_RUNNING }");
    happen(cluster, "node_joined { " + node + " task_id: 't' }");
  }
  json::object loss_of(const std::string& number) {
    for (const char* cluster : {"a", "b"})
      happen(cluster, "task_status_changed { node: 'data-" + number + "' task_id: 't' state: TASK_STATE_UNREACHABLE }");
    return dry_run("POST", "/v1/agents/agent-" + number + "/lost", "{}");
  }
};

TEST_F(ImpactOnNodes, AnEvacuationMovesTheDataOfEveryCluster) {
  const json::object preview = dry_run("POST", "/v1/agents/agent-1/evacuate", "{}");
  EXPECT_EQ(number_at(preview, {"impact", "data_moved", "bytes_min"}), 2000);
  EXPECT_EQ(text_at(preview, {"impact", "outage"}), "none");
  EXPECT_TRUE(is_true(preview, {"impact", "address_changed"}));
  EXPECT_EQ(text_at(preview, {"impact", "unknown"}), "[]");
  api_.front.observation.reset();
  EXPECT_THAT(text_at(dry_run("POST", "/v1/agents/agent-1/evacuate", "{}"), {"impact", "unknown"}),
              HasSubstr("data_moved"));
}

TEST_F(ImpactOnNodes, ARebootMovesOnlyTheNodesWithALastCopy) {
  const json::object one = dry_run("POST", "/v1/agents/agent-0/reboot", R"({"deadline_s":600})");
  EXPECT_THAT(text_at(one, {"consequences"}), HasSubstr("b/data-0 moves first"));
  const json::object all = dry_run("POST", "/v1/campaigns", R"({"agents":{"reboot_s":600}})");
  EXPECT_EQ(number_at(all, {"impact", "restarts"}), 4);
  EXPECT_EQ(number_at(all, {"impact", "data_moved", "bytes_min"}), 2000);
  EXPECT_EQ(text_at(all, {"impact", "outage"}), "none");
  const json::object service = dry_run("POST", "/v1/campaigns", R"({"agents":{}})");
  EXPECT_EQ(number_at(service, {"impact", "restarts"}), 0);
  EXPECT_EQ(number_at(service, {"impact", "data_moved", "bytes_min"}), 6000);
  EXPECT_THAT(text_at(service, {"consequences"}), HasSubstr("address that ends or changes: 2 (a, b)"));
}

TEST_F(ImpactOnNodes, ALossNamesTheOnlyCopies) {
  EXPECT_EQ(text_at(loss_of("1"), {"impact", "data_deleted"}), "[]");
  const json::object preview = loss_of("0");
  EXPECT_EQ(text_at(preview, {"impact", "data_deleted"}),
            R"([{"kind":"shards","name":"solo","cluster":"a"},{"kind":"shards","name":"solo","cluster":"b"}])");
  EXPECT_EQ(text_at(preview, {"impact", "reversible"}), "false");
  EXPECT_THAT(text_at(preview, {"consequences"}), HasSubstr("Cluster a loses the only known copy"));
  EXPECT_EQ(array_at(dry_run("POST", "/v1/clusters/b/nodes/data-0/lost", "{}"), {"impact", "data_deleted"}).size(), 1U);
  api_.front.observation.reset();
  EXPECT_THAT(text_at(loss_of("0"), {"impact", "unknown"}), HasSubstr("data_deleted"));
}

TEST_F(ImpactOnNodes, ACampaignSaysWhichDrainCannotEnd) {
  const std::string request = R"({"scale":{"group":"data","count":2}})";
  EXPECT_THAT(text_at(campaign(request), {"items"}), testing::Not(HasSubstr("It would wait")));
  api_.front.observation->indices.front().replicas = 2;
  api_.front.observation->shards.push_back({"both", 0, false, model::ShardState::kStarted, "data-0", ""});
  const json::object preview = campaign(request);
  const json::value& row = preview.at("items").at(0);
  EXPECT_THAT(text_at(row, {"why"}), testing::StartsWith("It would wait. There is no room for all copies"));
  EXPECT_THAT(text_at(row, {"impact", "unknown"}), HasSubstr("seconds"));
  EXPECT_THAT(text_at(preview, {"consequences"}), HasSubstr("would wait for room: 2 (a, b)"));
}

TEST_F(ImpactOnNodes, ACampaignShowsTheConditionsOfItsWave) {
  command::StartCampaign start;
  start.plan.mutable_request()->mutable_restart();
  const std::string id = api_.front.must(start).operation_id;
  const auto shown = [&] { return api_.connect()->request("GET", "/v1/campaigns/" + id).json(); };
  for (const char* cluster : {"a", "b"}) {
    happen(cluster, "cluster_bootstrapped {}");
    happen(cluster, "cluster_health_changed { after { status: HEALTH_STATUS_RED } }");
  }
  EXPECT_FALSE(shown().contains("conditions"));
  happen("", "operation_id: '" + id + "' campaign_step_began { target: 'a' wave: 1 }");
  const json::array conditions = array_at(shown(), {"conditions"});
  ASSERT_FALSE(conditions.empty());
  const json::array listed = array_at(api_.connect()->request("GET", "/v1/conditions?cluster=a").json(), {"items"});
  EXPECT_THAT(conditions, testing::IsSubsetOf(listed));
  EXPECT_EQ(text_at(conditions.front(), {"type"}), "red");
}

class ImpactOfSlowClusters : public ImpactRoutes {
 protected:
  ImpactOfSlowClusters() : ImpactRoutes({.answer_timeout = std::chrono::seconds{2}}) {}
};

TEST_F(ImpactOfSlowClusters, APreviewSaysWhatItDoesNotKnow) {
  api_.front.slow_clusters.insert("a");
  const json::object preview =
      dry_run("POST", "/v1/operations", R"({"cluster":"a","request":{"scale":{"group":"data","count":50}}})");
  EXPECT_THAT(json::serialize(preview), HasSubstr("the request timed out"));
}

TEST_F(ImpactOfSlowClusters, IsUnknownAndHidesNoOther) {
  for (int i = 0; i < 2'000; ++i) add(*api_.front.slow_clusters.insert("slow-" + std::to_string(i)).first);
  api_.front.slow_clusters.insert("a");
  const std::string summary = text_at(campaign(kExpiry), {"consequences"});
  EXPECT_THAT(summary, HasSubstr("something is deleted: 1 (b)"));
  EXPECT_THAT(summary, HasSubstr("deletions are not known: 2001 (a, "));
  EXPECT_LE(api_.front.looks, 17U);
}

}  // namespace
}  // namespace esaas::api
