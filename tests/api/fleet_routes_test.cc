// What the console reads: the fleet, search, shards, quotes and costs.

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class FleetRoutes : public ::testing::Test {
 protected:
  void SetUp() override {
    const char* prices = R"({"currency":"EUR","prices":{"cpu_hour_nanos":20000000,"memory_gib_hour_nanos":10000000,
      "storage_gib_hour_nanos":1000000,"cluster_hour_nanos":100000000}})";
    ASSERT_EQ(client_->request("POST", "/v1/price-lists", prices).status, 202U);
    created_ = api_.create_cluster("logs").operation_id;
    api_.finish("logs", created_, model::OPERATION_STATUS_SUCCEEDED);
    api_.create_cluster("web-logs", "other");
  }
  boost::json::value get(const std::string& target, const std::string& pointer = "") {
    const TestResponse response = client_->request("GET", target);
    EXPECT_EQ(response.status, 200U) << response.body;
    return boost::json::parse(response.body).at_pointer(pointer);
  }
  void report_health(model::HealthStatus status) {
    event::Event event;
    event.set_cluster("logs");
    event.set_tenant("shop");
    event.mutable_cluster_bootstrapped();
    api_.front.append(event);
    event.mutable_cluster_health_changed()->mutable_after()->set_status(status);
    event.mutable_cluster_health_changed()->mutable_after()->set_nodes(3);
    api_.front.append(event);
  }
  void observe_shards() {
    using enum reconcile::ShardState;
    reconcile::Observation& seen = api_.front.observation.emplace();
    seen.nodes = {"data-0", "data-1"};
    for (const char* name : {"a", "b", "c"}) seen.indices.emplace_back().name = name;
    seen.shards = {{"a", 0, true, kStarted, "data-0", ""},
                   {"b", 0, true, kRelocating, "data-0", "data-1"},
                   {"c", 0, false, kUnassigned, "", ""},
                   {"c", 0, true, kStarted, "data-1", ""}};
    seen.stores = {{"data-0", {{"a", 100}, {"b", 20}}}, {"data-1", {{"c", 3}}}};
    seen.asked.stores = true;
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
  std::string created_;
};

// 1.5 cores, 1.5 GiB of memory and 3 GiB of disk: 0.03 + 0.015 + 0.003 + 0.1 an hour.
TEST_F(FleetRoutes, QuotesAClusterAndAChangeOfIt) {
  EXPECT_EQ(get("/v1/clusters/logs/cost", "/hourly"), "0.148");
  const auto preview = [&](const std::string& path, const char* body) {
    return boost::json::parse(client_->request("POST", "/v1/clusters/" + path + "?dry_run=true", body).body);
  };
  const auto scaled = preview("logs/scale", R"({"group":"data","count":5})");
  EXPECT_EQ(scaled.at_pointer("/cost/before/monthly"), "108.04");
  EXPECT_EQ(scaled.at_pointer("/cost/after/monthly"), "131.40");
  EXPECT_EQ(scaled.at("nodes"), boost::json::parse(R"({"restarted":0,"added":2,"removed":0,"all_at_once":false})"));
  EXPECT_EQ(preview("logs/resize", R"({"group":"data","resources":{"mem_mib":1024}})").at_pointer("/nodes/restarted"),
            3);
  EXPECT_EQ(preview("logs/suspend", "").at_pointer("/cost/after/hourly"), "0.103");
}

TEST_F(FleetRoutes, TheLogShowsWhatAChangeDidWithoutWhatItsCancelTookBack) {
  const auto scaled = client_->request("POST", "/v1/clusters/logs/scale", R"({"group":"data","count":5})").json();
  api_.front.later = std::chrono::seconds{1};
  ASSERT_EQ(client_->request("POST", "/v1/operations/" + std::string(scaled.at("operation_id").as_string()) + "/cancel")
                .status,
            202U);
  EXPECT_EQ(get("/v1/audit?action=scale&details=true", "/items/0/after"), "count 5");
}

TEST_F(FleetRoutes, PagesByTenantAndSumsOverAllPages) {
  const auto first = get("/v1/fleet?limit=1");
  EXPECT_EQ(first.at_pointer("/items/0/name"), "web-logs");
  EXPECT_EQ(first.at("count"), 2);
  EXPECT_EQ(first.at_pointer("/monthly/0/amount"), "216.08");
  const auto second = get("/v1/fleet?limit=1&cursor=" + std::string(first.at("next_cursor").as_string()));
  EXPECT_EQ(second.at_pointer("/items/0/name"), "logs");
  EXPECT_FALSE(second.as_object().contains("next_cursor"));
  EXPECT_EQ(get("/v1/fleet?text=WEB", "/count"), 1);
  EXPECT_EQ(get("/v1/fleet?version=7.17.28", "/count"), 0);
}

TEST_F(FleetRoutes, TheFirstPageOfFiveThousandClustersIsSmall) {
  for (int i = 0; i < 5000; ++i) api_.create_cluster("a-cluster-with-a-name-of-full-size-" + std::to_string(i));
  const TestResponse page = client_->request("GET", "/v1/fleet");
  EXPECT_EQ(page.json().at("count"), 5002);
  EXPECT_LT(page.body.size(), 50'000U);
}

TEST_F(FleetRoutes, WhatIsNotGreenNeedsAttentionAtOnce) {
  report_health(model::HEALTH_STATUS_RED);
  EXPECT_EQ(get("/v1/fleet?limit=1", "/attention/0/attention/kind"), "red");
  report_health(model::HEALTH_STATUS_YELLOW);
  EXPECT_EQ(get("/v1/fleet?attention=true", "/items/0/attention/kind"), "yellow");
  report_health(model::HEALTH_STATUS_GREEN);
  EXPECT_EQ(get("/v1/fleet?attention=true", "/count"), 0);
}

TEST_F(FleetRoutes, ANodeThatIsDownNeedsAttentionInAGreenCluster) {
  report_health(model::HEALTH_STATUS_GREEN);
  api_.add_nodes("logs", 1);
  event::Event event;
  event.set_cluster("logs");
  event.set_tenant("shop");
  event.mutable_node_joined()->set_node("data-0");
  event.mutable_node_joined()->set_task_id(api_.launch("logs", "data-0"));
  api_.front.append(event);
  EXPECT_EQ(get("/v1/fleet?attention=true", "/count"), 0);
  api_.launch("logs", "data-0");
  EXPECT_EQ(get("/v1/fleet?attention=true", "/items/0/attention/text"), "Node data-0 is down.");
}

TEST_F(FleetRoutes, DataIsMeasuredInTheBackground) {
  observe_shards();
  report_health(model::HEALTH_STATUS_GREEN);
  EXPECT_FALSE(get("/v1/fleet", "/items/1").as_object().contains("data_bytes"));
  get("/v1/clusters/logs/shards");  // is answered after the measurement
  EXPECT_EQ(get("/v1/fleet", "/items/1/data_bytes"), 123);
}

TEST_F(FleetRoutes, MissingAndMovingShardsComeFirst) {
  observe_shards();
  const auto shards = get("/v1/clusters/logs/shards?limit=2");
  EXPECT_EQ(shards.at_pointer("/items/0/copies/1/state"), "unassigned");
  EXPECT_EQ(shards.at_pointer("/items/1/copies/0/relocating_to"), "data-1");
  EXPECT_EQ(shards.at_pointer("/nodes/0/data_bytes"), 120);
  EXPECT_EQ(shards.at_pointer("/items/0/health"), "yellow");
  EXPECT_EQ(shards.at_pointer("/items/1/health"), "green");
  EXPECT_EQ(
      get("/v1/clusters/logs/shards?cursor=" + std::string(shards.at("next_cursor").as_string()), "/items/0/index"),
      "a");
}

TEST_F(FleetRoutes, SearchFindsWhatTheCallerMaySee) {
  (void)api_.connect_as("shop-viewer", model::TOKEN_ROLE_VIEWER, "shop");
  EXPECT_EQ(get("/v1/search?text=Logs", "/items/0/name"), "logs");
  EXPECT_EQ(get("/v1/search?text=" + created_, "/items/0/detail"), "logs");
  EXPECT_EQ(get("/v1/search?text=full+NAME", "/items/0/name"), "shop-viewer");
  client_ = api_.connect_as("stranger", model::TOKEN_ROLE_ADMIN, "other");
  EXPECT_EQ(get("/v1/search?text=logs", "/items/0/name"), "web-logs");
  EXPECT_TRUE(get("/v1/search?text=shop", "/items").as_array().empty());
  EXPECT_TRUE(get("/v1/search?text=" + created_, "/items").as_array().empty());
}

// The clusters exist from 9 October 2016, 14:00 in Berlin, where 30 October had 25 hours.
TEST_F(FleetRoutes, CostsFollowTheDaysOfATimeZoneAndEqualTheBill) {
  client_ = api_.connect(api_.make_token(model::TOKEN_ROLE_BILLING, "shop", kTestNow + std::chrono::days{90}));
  api_.ahead = api_.front.later = std::chrono::days{22};
  api_.add_noise(1);
  const auto costs = get("/v1/costs?time_zone=Europe/Berlin");
  EXPECT_EQ(costs.at_pointer("/days/0/amount"), "1.00");
  EXPECT_EQ(costs.at_pointer("/days/21/day"), "2016-10-30");
  EXPECT_EQ(costs.at_pointer("/days/21/amount"), "2.50");
  EXPECT_EQ(costs.at("clusters").as_array().size(), 1U);
  EXPECT_EQ(costs.at_pointer("/totals/0/amount"), get("/v1/bills", "/items/0/total"));
  api_.add_noise(1000);  // one cluster is read by its index now
  api_.ahead = api_.front.later + std::chrono::seconds{1};
  EXPECT_EQ(get("/v1/costs?cluster=logs"), get("/v1/costs"));
  EXPECT_EQ(client_->request("GET", "/v1/costs?from=2010-01-01").problem_rule(), "range");
}

}  // namespace
}  // namespace esaas::api
