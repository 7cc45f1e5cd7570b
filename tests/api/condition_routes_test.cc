// The list of conditions, and that every view of it says the same.

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>
#include <boost/json/serialize.hpp>

#include "api/messages/recognise.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class ConditionRoutes : public testing::Test {
 protected:
  ConditionRoutes() {
    add_cluster("search", "shop");
    add_cluster("secret", "other");
    api_.ahead = std::chrono::seconds{10};
  }

  void add_cluster(const std::string& name, const std::string& tenant) {
    api_.finish(name, api_.create_cluster(name, tenant).operation_id, model::OPERATION_STATUS_SUCCEEDED);
    happen(name, "cluster_bootstrapped {}");
    happen(name, "cluster_health_changed { after { status: HEALTH_STATUS_GREEN } }");
  }
  void happen(const std::string& cluster, const std::string& text) {
    event::Event event;
    ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString(text, &event)) << text;
    event.set_cluster(cluster);
    if (!cluster.empty()) event.set_tenant(api_.front.cluster(cluster)->tenant());
    api_.front.append(event);
  }
  std::string pause_a_campaign() {
    command::StartCampaign start;
    start.plan.mutable_request()->mutable_restart();
    for (const char* name : {"search", "secret"}) start.plan.mutable_selector()->add_clusters(name);
    const std::string id = api_.front.must(start).operation_id;
    happen("", "operation_id: '" + id + "' campaign_paused { why: 'secret is red' }");
    return id;
  }
  void freeze(const std::string& subject) {
    const auto answer = client_->request("POST", "/v1/freezes", "{" + subject + R"(,"lasts_s":600,"reason":"sale"})");
    ASSERT_EQ(answer.status, 202U) << answer.body;
  }
  TestResponse get(const std::string& target) {
    TestResponse answer = client_->request("GET", target);
    EXPECT_EQ(answer.status, 200U) << target << answer.body;
    return answer;
  }
  json::value at(const std::string& target, const char* pointer) {
    return json::value(get(target).json()).at_pointer(pointer);
  }
  /// As "type subject", without the checks of the set-up.
  std::vector<std::string> listed(const std::string& target) {
    std::vector<std::string> found;
    const json::value items = at(target, "/items");
    for (const json::value& one : items.as_array()) {
      if (one.at("type") != "unsafe_setup")
        found.push_back(text(one.at("type")) + " " + text(one.at_pointer("/subject/name")));
    }
    return found;
  }
  static std::string text(const json::value& value) { return std::string(value.as_string()); }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(ConditionRoutes, AllViewsAgreeOnWhatIsWrongWithACluster) {
  const auto hold = [](const std::string& rule) {
    return "hold_began { rule: '" + rule + "' why: 'No node responds.' }";
  };
  const std::vector<std::pair<std::string, std::string>> faults{
      {"red", "cluster_health_changed { after { status: HEALTH_STATUS_RED } indices { names: 'orders' count: 3 } }"},
      {"yellow", "cluster_health_changed { after { status: HEALTH_STATUS_YELLOW } }"},
      {"silent", "cluster_health_changed { after { status: HEALTH_STATUS_UNKNOWN } }"},
      {"alert", "alert_fired { alert { fingerprint: 'f' name: 'CpuHigh' } }"},
      {"transfer_stalled", "transfers_measured { transfers { shards { stalled: true left_bytes: 9 } } }"},
      {"blocked", hold("waits_for_offer")},
      {"set_aside", hold("planning_failed")},
      {"keys_unusable", hold("keys_are_missing")},
      {"snapshot_failed", hold("policy_snapshots")},
      {"drill_failed", hold("policy_drill")},
      {"content_drift", hold("policy_content_drift")},
      {"policy_violated", hold("policy_lifecycle")}};
  EXPECT_THAT(listed("/v1/conditions"), IsEmpty());
  char letter = 'a';
  for (const auto& [type, event] : faults) {
    SCOPED_TRACE(type);
    const std::string name = std::string("case-") + letter++;
    const std::string why = "/v1/clusters/" + name + "/why";
    add_cluster(name, "shop");
    EXPECT_THAT(text(at(why, "/answer")), HasSubstr("nothing is blocked"));
    happen(name, event);
    const json::value condition = at("/v1/conditions?cluster=" + name, "/items/0");
    const std::string message = text(condition.at("message"));
    EXPECT_EQ(text(condition.at("type")), type);
    EXPECT_EQ(at("/v1/conditions?type=" + type, "/items/0"), condition);
    EXPECT_EQ(at(why, "/conditions/0"), condition);
    EXPECT_THAT(text(at(why, "/answer")), HasSubstr(message));
    EXPECT_EQ(text(at("/v1/fleet?text=" + name, "/attention/0/attention/text")), message);
    const std::string labels = "type=\"" + type + "\",severity=\"" + text(condition.at("severity")) + "\"";
    EXPECT_THAT(get("/v1/clusters/" + name + "/metrics").body, HasSubstr(labels));
    EXPECT_THAT(get("/metrics").body, HasSubstr("esaas_conditions{" + labels + ",subject=\"cluster\"} 1"));
    json::object messages;
    EXPECT_TRUE(recognise(message, messages) && recognise(text(condition.at("remedy")), messages));
  }
  EXPECT_EQ(listed("/v1/conditions").size(), faults.size());
  EXPECT_EQ(listed("/v1/installation/findings?all=true"), listed("/v1/conditions?severity=warning"));
  EXPECT_EQ(at("/v1/fleet", "/attention_count"), faults.size());
  EXPECT_EQ(at("/v1/alerts", "/firing"), at("/v1/conditions?type=alert", "/counts/warning"));
  EXPECT_THAT(get("/v1/conditions?severity=critical").body, HasSubstr("Affected indices: orders and 2 more."));
}

TEST_F(ConditionRoutes, APausedCampaignIsToldUntilItIsCancelled) {
  const std::string id = pause_a_campaign();
  EXPECT_THAT(listed("/v1/conditions"), ElementsAre("campaign_paused " + id, "planned search", "planned secret"));
  EXPECT_EQ(at("/v1/installation/findings?all=true", "/items/0/problem"), "The campaign is paused: secret is red");
  EXPECT_THAT(listed("/v1/installation/findings"), IsEmpty()) << "a released `doctor` would exit with 1";
  EXPECT_THAT(get("/metrics").body, HasSubstr(R"({type="campaign_paused",severity="warning",subject="campaign"} 1)"));
  EXPECT_THAT(text(at("/v1/clusters/search/why", "/answer")), HasSubstr(id + ", which is paused: restart"));
  EXPECT_EQ(at("/v1/fleet", "/items/0/is_planned"), true);
  ASSERT_EQ(client_->request("POST", "/v1/campaigns/" + id + "/cancel").status, 202U);
  EXPECT_THAT(listed("/v1/conditions"), IsEmpty());
  EXPECT_THAT(get("/metrics").body, Not(HasSubstr("campaign_paused")));
}

TEST_F(ConditionRoutes, AFreezeIsOneConditionThatReachesEachOfItsClusters) {
  freeze(R"("tenant":"shop")");
  EXPECT_THAT(listed("/v1/conditions"), ElementsAre("frozen shop"));
  EXPECT_THAT(listed("/v1/conditions?cluster=search"), ElementsAre("frozen shop"));
  EXPECT_THAT(listed("/v1/conditions?cluster=secret"), IsEmpty());
  EXPECT_THAT(text(at("/v1/clusters/search/why", "/answer")), HasSubstr("Changes are frozen"));
  for (const std::string list : {"/v1/fleet", "/v1/clusters"}) {
    EXPECT_EQ(at(list + "?tenant=shop", "/items/0/is_frozen"), true);
    EXPECT_THAT(get(list + "?tenant=other").body, Not(HasSubstr("is_frozen")));
  }
  api_.ahead = std::chrono::minutes{11};
  EXPECT_THAT(listed("/v1/conditions"), IsEmpty());
}

TEST_F(ConditionRoutes, ATenantLearnsNothingOfOthersOrOfTheInstallation) {
  pause_a_campaign();
  freeze(R"("tenant":"other")");
  freeze(R"("fleet":true)");
  happen("secret", "cluster_health_changed { after { status: HEALTH_STATUS_RED } }");
  happen("", "evacuation_began { agent_id: 'a' hostname: 'secret-host' cause: EVACUATION_CAUSE_DRAINED }");
  happen("", "alert_fired { alert { fingerprint: 'f' name: 'secret-alert' } }");
  happen("", "sink_configured { after { name: 'secret-sink' } }");
  happen("", "sink_stalled { name: 'secret-sink' why: 'refused' }");
  happen("", "budget_alerted { tenant: 'other' month: '2016-10' percent: 100 }");
  api_.front.liveness.mesos_connected = false;
  api_.front.liveness.mesos_problem = "secret-problem";
  api_.front.liveness.platforms = {{"mesos"}, {"secret-platform"}};
  EXPECT_EQ(listed("/v1/conditions").size(), 12U);
  client_ = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "shop"));
  EXPECT_THAT(listed("/v1/conditions"), ElementsAre("platform_disconnected mesos", "frozen ", "planned search"));
  EXPECT_EQ(json::serialize(at("/v1/conditions", "/counts")), R"({"critical":1,"warning":0,"info":2})");
  for (const std::string& view :
       std::vector<std::string>{"/v1/conditions", "/v1/conditions?cluster=search", "/v1/clusters/search/why",
                                "/v1/fleet", "/v1/clusters/search/metrics", "/v1/alerts",
                                "/v1/conditions?at=" + std::to_string(api_.front.log.last_seq())})
    EXPECT_THAT(get(view).body, Not(testing::ContainsRegex("secret|\"other\"|unsafe_setup"))) << view;
  for (const char* view : {"/v1/conditions?cluster=secret", "/v1/conditions?tenant=other"})
    EXPECT_EQ(client_->request("GET", view).status, 404U) << view;
}

TEST_F(ConditionRoutes, WhyKnowsWhatDoctorKnowsOfThePlatformButNotForThePast) {
  const std::string id = text(client_->request("POST", "/v1/clusters/search/restart", "{}").json().at("operation_id"));
  api_.front.liveness.mesos_connected = false;
  EXPECT_EQ(at("/v1/installation/findings", "/items/0/check"), "mesos");
  EXPECT_THAT(text(at("/v1/clusters/search/why", "/answer")), HasSubstr("not subscribed"));
  EXPECT_THAT(text(at("/v1/operations/" + id + "/why", "/answer")), HasSubstr("not subscribed"));
  EXPECT_THAT(listed("/v1/conditions?at=" + std::to_string(api_.front.log.last_seq())), IsEmpty());
}

TEST_F(ConditionRoutes, PagesHaveEachOnceAndWorstFirst) {
  add_cluster("search-2", "shop");
  for (const char* cluster : {"search", "search-2"}) {
    for (const std::string rule :
         {"waits_for_offer", "ledger_differs", "waits_after_failure", "frozen", "planning_hung"}) {
      for (const char* node : {"", "data-1", "data-10"})
        happen(cluster, "hold_began { rule: '" + rule + "' node: '" + node + "' }");
    }
  }
  json::array paged;
  for (json::object page = get("/v1/conditions?limit=1").json();;) {
    paged.push_back(page.at("items").at(0));
    if (!page.contains("next_cursor")) break;
    page = get("/v1/conditions?limit=1&cursor=" + text(page.at("next_cursor"))).json();
  }
  EXPECT_EQ(paged, at("/v1/conditions", "/items").as_array());
  EXPECT_EQ(paged.front().at("severity"), "critical");
  EXPECT_EQ(paged.back().at("severity"), "info");
  EXPECT_THAT(client_->request("GET", "/v1/conditions?type=rde").body, HasSubstr("campaign_paused"));
  EXPECT_EQ(client_->request("GET", "/v1/conditions?severity=bad").status, 400U);
}

TEST_F(ConditionRoutes, TheStatusSaysWhatAClusterIsAndThePhaseWhatItShouldBe) {
  api_.create_cluster("new");
  EXPECT_EQ(at("/v1/clusters/new", "/phase"), "running");
  EXPECT_EQ(at("/v1/clusters/new", "/status"), "pending");
  EXPECT_EQ(at("/v1/clusters/search", "/status"), "running");
  const auto deleted = client_->request("DELETE", "/v1/clusters/search", R"({"confirm":"search","keep_s":3600})");
  ASSERT_EQ(deleted.status, 202U) << deleted.body;
  EXPECT_EQ(at("/v1/clusters/search", "/status"), "deleted");
  EXPECT_THAT(listed("/v1/conditions"), ElementsAre("not_formed new", "deleted search"));
}

}  // namespace
}  // namespace esaas::api
