// Alerts, silences, autoscaling and advice, as the API takes and shows them.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/runtime/monitor/alertmanager.h"
#include "reconcilers/runtime/monitor/failed_operations.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

namespace json = boost::json;
using testing::HasSubstr;

class MonitoringRoutes : public testing::Test {
 protected:
  MonitoringRoutes() {
    api_.finish("search", api_.create_cluster("search").operation_id, model::OPERATION_STATUS_SUCCEEDED);
  }

  static json::object alert(const char* status, const char* cluster = "search", const char* tenant = "shop") {
    return {{"status", status},
            {"labels",
             {{"alertname", "CpuHigh"},
              {"severity", "warning"},
              {"cluster", cluster},
              {"tenant", tenant},
              {"group", "data"}}},
            {"annotations", {{"summary", "CPU is at\n95%."}}},
            {"startsAt", "2016-10-09T13:58:00.123456789+02:00"}};
  }
  json::object notify(const std::vector<json::value>& alerts) {
    const json::object message{{"alerts", json::array(alerts.begin(), alerts.end())}};
    const auto answer = client_->request("POST", "/v1/alerts", json::serialize(message));
    EXPECT_EQ(answer.status, 200U) << answer.body;
    return answer.json();
  }
  TestResponse get(const std::string& path) { return client_->request("GET", path); }
  TestResponse send(std::string_view verb, const std::string& path, std::string_view body = {}) {
    return client_->request(verb, "/v1/clusters/search" + path, body);
  }
  TestResponse set_policy(const std::string& more) {
    return send("PUT", "/autoscaling/data", R"({"policy":{"count_min":3,"count_max":9)" + more + "}}");
  }
  void decide(model::ScalingOutcome outcome, std::uint32_t count) {
    event::ScalingDecided decision;
    decision.set_group("data");
    decision.set_outcome(outcome);
    decision.set_count_before(3);
    decision.set_count_after(count);
    decision.set_why("CPU is above its target.");
    api_.front.must(command::DecideScaling{"search", api_.front.cluster("search")->revision(), decision});
  }
  std::uint32_t count() { return api_.front.cluster("search")->spec().node_groups(0).count(); }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(MonitoringRoutes, AnAlertIsLoggedOnceAndShownEverywhere) {
  EXPECT_EQ(notify({alert("firing")}).at("logged"), 1);
  const std::string fired = std::to_string(api_.front.log.last_seq());
  EXPECT_EQ(notify({alert("firing")}).at("repeated"), 1);
  for (const char* path : {"/v1/alerts", "/v1/fleet", "/v1/clusters/search/why", "/v1/clusters/search/why?format=text"})
    EXPECT_THAT(get(path).body, HasSubstr("CPU is at 95%.")) << path;
  EXPECT_EQ(
      api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "other"))->request("GET", "/v1/alerts").json().at("firing"),
      0);
  json::object earlier = alert("resolved");
  earlier["startsAt"] = "2016-10-08T00:00:00Z";
  EXPECT_EQ(notify({earlier}).at("logged"), 0);
  EXPECT_EQ(notify({alert("resolved")}).at("logged"), 1);
  EXPECT_EQ(get("/v1/alerts").json().at("firing"), 0);
  EXPECT_EQ(get("/v1/alerts?at=" + fired).json().at("firing"), 1);
}

TEST_F(MonitoringRoutes, OneBadAlertDoesNotStopTheOthers) {
  json::object nameless = alert("firing");
  nameless["labels"].as_object().erase("alertname");
  const auto answer =
      notify({nameless, alert("firing", "gone"), alert("firing", "search", "other"), alert("firing", "prod", "")});
  EXPECT_EQ(answer.at("skipped").as_array().size(), 3U);
  EXPECT_EQ(api_.front.head()->monitoring().alerts_size(), 1) << "a foreign label `cluster` loses no alert";
  api_.front.refuse_all();
  EXPECT_EQ(client_->request("POST", "/v1/alerts", R"({"alerts":[)" + json::serialize(alert("firing")) + "]}").status,
            503U);
}

TEST_F(MonitoringRoutes, AlertsOfOneClusterAreBounded) {
  std::vector<json::value> flood;
  for (int i = 0; i < 205; ++i) flood.emplace_back(alert("firing")).as_object()["fingerprint"] = std::to_string(i);
  EXPECT_EQ(notify(flood).at("logged"), 200);
}

TEST_F(MonitoringRoutes, OnlyAlertmanagersViewerTokenMayReport) {
  for (const std::string service : {"alertmanager", "grafana"}) {
    const auto made = client_->request("POST", "/v1/tokens", R"({"role":"viewer","service":")" + service + "\"}");
    const auto viewer = api_.connect(std::string(made.json().at("token").as_string()));
    EXPECT_EQ(viewer->request("POST", "/v1/alerts", R"({"alerts":[]})").status, service == "grafana" ? 403U : 200U);
  }
}

TEST_F(MonitoringRoutes, ASilenceHasAReasonAndAnEnd) {
  notify({alert("firing")});
  EXPECT_EQ(send("PUT", "/silences/CpuHigh", R"({"for_s":60})").json().at("field"), "reason");
  EXPECT_EQ(send("PUT", "/silences/CpuHigh", R"({"for_s":"91d","reason":"x"})").json().at("field"), "for_s");
  EXPECT_EQ(send("PUT", "/silences/CpuHigh", R"({"for_s":"10m","reason":"load test"})").status, 202U);
  EXPECT_EQ(get("/v1/alerts").json().at("items").at(0).at("silence").at("reason"), "load test");
  EXPECT_EQ(get("/v1/audit?action=silence_alert").json().at("items").at(0).at("reason"), "load test");
  EXPECT_FALSE(get("/v1/fleet").body.contains("CpuHigh"));
  api_.ahead = std::chrono::minutes{10};
  EXPECT_FALSE(get("/v1/alerts").body.contains("load test"));
  EXPECT_EQ(client_->request("PUT", "/v1/silences/SinkStalled", R"({"for_s":60,"reason":"it moves"})").status, 202U);
  EXPECT_EQ(client_->request("DELETE", "/v1/silences/SinkStalled").status, 202U);
  EXPECT_EQ(client_->request("DELETE", "/v1/silences/SinkStalled").status, 404U);
}

TEST_F(MonitoringRoutes, AlertmanagerGetsOurSilencesAndKeepsThoseOfOthers) {
  send("PUT", "/silences/CpuHigh", R"({"for_s":"10m","reason":"load test"})");
  json::array listed;
  listed.push_back(json::object{{"id", "theirs"}, {"createdBy", "somebody"}});
  const auto requests = [&] { return monitor::silence_requests(api_.front.picture(), listed, kTestNow); };
  ASSERT_EQ(requests().size(), 1U);
  listed.emplace_back(json::parse(requests()[0].body)).as_object()["id"] = "ours";
  EXPECT_TRUE(requests().empty());
  send("DELETE", "/silences/CpuHigh");
  ASSERT_EQ(requests().size(), 1U);
  EXPECT_EQ(requests()[0].target, "/api/v2/silence/ours");
}

TEST_F(MonitoringRoutes, ASilenceOfTheControllerMutesNoOtherSystemsJob) {
  ASSERT_LT(client_->request("PUT", "/v1/silences/InstanceDown", R"({"for_s":"10m","reason":"reboot"})").status, 300U);
  const auto requests = monitor::silence_requests(api_.front.picture(), json::array(), kTestNow);
  ASSERT_EQ(requests.size(), 1U);
  EXPECT_EQ(json::parse(requests[0].body).at("matchers").at(1),
            json::parse(R"({"name":"job","value":"|esaas|esaas-clusters","isRegex":true,"isEqual":true})"));
}

TEST_F(MonitoringRoutes, ABadPolicyIsRefusedByItsField) {
  const std::map<std::string, std::string> bad{
      {"cpu_percent", ""},
      {"lag", R"(,"lag":5)"},
      {"disk_percent", R"(,"disk_percent":100)"},
      {"budget", R"(,"cpu_percent":60,"budget":"1,200")"},
      {"time_zone", R"(,"cpu_percent":60,"time_zone":"Mars")"},
      {"quiet_hours", R"(,"cpu_percent":60,"quiet_hours":[{"from":"25:00","until":"6:00"}])"}};
  for (const auto& [field, more] : bad) EXPECT_EQ(set_policy(more).json().at("field").as_string(), field);
  EXPECT_EQ(send("DELETE", "/autoscaling/data").status, 404U);
}

TEST_F(MonitoringRoutes, AdviceChangesNothingUntilItIsAcceptedOnce) {
  ASSERT_EQ(set_policy(R"(,"cpu_percent":60)").status, 202U);
  decide(model::SCALING_OUTCOME_ADVISED, 5);
  EXPECT_EQ(send("GET", "/autoscaling").json().at("items").at(0).at("can_accept"), true);
  EXPECT_THAT(send("GET", "/why").body, HasSubstr(R"("scaling":["The autoscaler advises)"));
  EXPECT_EQ(send("POST", "/autoscaling/data/accept", R"({"decision_seq":1})").problem_rule(), "advice_is_open");
  EXPECT_EQ(count(), 3U);
  client_->always = {{"Idempotency-Key", "click"}};
  const auto accepted = send("POST", "/autoscaling/data/accept", R"({"reason":"sale"})");
  EXPECT_EQ(count(), 5U);
  EXPECT_EQ(send("POST", "/autoscaling/data/accept", R"({"reason":"sale"})").json().at("seq"),
            accepted.json().at("seq"));
  client_->always = {{"Idempotency-Key", "another-click"}};
  EXPECT_EQ(send("POST", "/autoscaling/data/accept").problem_rule(), "advice_is_open");
  EXPECT_EQ(send("DELETE", "/autoscaling/data").status, 202U);
}

TEST_F(MonitoringRoutes, TheTraceOfAnAlertHasTheScalingThatAnsweredIt) {
  set_policy(R"(,"cpu_percent":60,"mode":"act")");
  notify({alert("firing")});
  const std::string fired = std::to_string(api_.front.log.last_seq());
  decide(model::SCALING_OUTCOME_ACTED, 100'000);
  EXPECT_EQ(send("GET", "/autoscaling").json().at("items").at(0).at("decision").at("rule"), "refused");
  decide(model::SCALING_OUTCOME_ACTED, 5);
  EXPECT_EQ(count(), 5U);
  notify({alert("resolved")});
  EXPECT_THAT(get("/v1/events/" + fired + "/trace").body,
              testing::ContainsRegex("alert_fired.*scaling_decided.*node_group_scaled.*alert_resolved"));
  EXPECT_EQ(get("/v1/audit?action=scale").json().at("items").at(0).at("user"), "(autoscaler)");
}

TEST_F(MonitoringRoutes, AFailedOperationIsCountedOnce) {
  api_.finish("old", api_.create_cluster("old").operation_id, model::OPERATION_STATUS_FAILED);
  const std::string open = api_.create_cluster("slow").operation_id;
  monitor::FailedOperations failed;
  const auto look = [&] { return *failed.look(api_.front.picture(), api_.front.log); };
  EXPECT_TRUE(look().empty());
  api_.finish("quick", api_.create_cluster("quick").operation_id, model::OPERATION_STATUS_FAILED);
  EXPECT_THAT(look(), testing::ElementsAre("quick"));
  api_.finish("slow", open, model::OPERATION_STATUS_FAILED);
  EXPECT_THAT(look(), testing::ElementsAre("slow"));
  EXPECT_TRUE(look().empty());
}

TEST_F(MonitoringRoutes, WithoutMeasurementsReadsSaySo) {
  EXPECT_GE(get("/v1/checks").json().at("items").as_array().size(), 40U);
  EXPECT_FALSE(send("GET", "/advice").json().at("not_judged").as_array().empty());
  EXPECT_EQ(send("GET", "/advice/history").status, 200U);
  EXPECT_EQ(send("POST", "/advice/none/repair").problem_rule(), "finding_applies");
  EXPECT_TRUE(send("GET", "/signals?from=10m").json().at("series").at(0).at("values").at(0).is_null());
  EXPECT_EQ(send("GET", "/signals?from=2001-01-01").problem_rule(), "range");
  EXPECT_EQ(get("/v1/signals?by=lag").json().at("clusters"), 1);
  EXPECT_THAT(get("/v1/metrics/targets").body, HasSubstr(R"("instance":"search")"));
}

}  // namespace
}  // namespace esaas::api
