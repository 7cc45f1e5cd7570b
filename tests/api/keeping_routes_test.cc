// The second chance and the way back of a cluster that was set aside, over HTTP.

#include <gtest/gtest.h>

#include "core/base/url.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class KeepingRoutes : public ::testing::Test {
 protected:
  KeepingRoutes() { finish(api_.create_cluster("search").operation_id); }

  void finish(const std::string& operation) { api_.finish("search", operation, model::OPERATION_STATUS_SUCCEEDED); }
  /// Expects that the change is accepted, and ends its operation.
  void change(const char* method, const std::string& path, const std::string& body) {
    const auto answer = client_->request(method, "/v1/clusters/search" + path, body);
    ASSERT_EQ(answer.status, 202U) << answer.body;
    finish(std::string(answer.json().at("operation_id").as_string()));
  }
  std::string phase() {
    return std::string(client_->request("GET", "/v1/clusters").json().at("items").at(0).at("phase").as_string());
  }
  void record(event::Event event) {
    event.set_cluster("search");
    event.set_tenant("shop");
    api_.front.append(std::move(event));
  }
  void keep_volume(const std::string& name) {
    event::Event event;
    model::Kept& kept = *event.mutable_kept_began()->mutable_kept();
    kept.set_name(name);
    kept.set_why("no node uses it");
    kept.set_until_at_us(to_us(kTestNow + std::chrono::days{3}));
    kept.mutable_volume()->set_agent_id("agent-1");
    record(std::move(event));
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ = api_.connect();
};

TEST_F(KeepingRoutes, ADeleteIsImmediateUntilTheTenantChooses) {
  EXPECT_EQ(client_->request("GET", "/v1/tenants/shop/retention").json().at("keep_s"), 0);
  ASSERT_EQ(client_->request("DELETE", "/v1/clusters/search?confirm=search").status, 202U);
  EXPECT_EQ(phase(), "deleting");
}

TEST_F(KeepingRoutes, ADeletedClusterOfATenantThatChoseComesBack) {
  const auto set = client_->request("PUT", "/v1/tenants/shop/retention", R"({"keep_s":259200})");
  ASSERT_EQ(set.status, 202U) << set.body;
  EXPECT_EQ(client_->request("GET", "/v1/tenants/shop/retention").json().at("keep_s"), 259200);
  change("DELETE", "", R"({"confirm":"search"})");
  EXPECT_EQ(phase(), "deleted");
  change("POST", "/undelete", R"({"reason":"deleted by mistake"})");
  EXPECT_EQ(phase(), "running");
}

TEST_F(KeepingRoutes, ARetentionNamesItsTime) {
  const auto refused = client_->request("PUT", "/v1/tenants/shop/retention", "{}");
  EXPECT_EQ(refused.status, 400U);
  EXPECT_NE(refused.body.find("keep_s"), std::string::npos) << refused.body;
}

TEST_F(KeepingRoutes, AProtectedClusterIsNotDeleted) {
  change("PUT", "/protection", R"({"enabled":true})");
  const auto refused = client_->request("DELETE", "/v1/clusters/search?confirm=search");
  EXPECT_EQ(refused.status, 409U) << refused.body;
  EXPECT_EQ(phase(), "running");
  EXPECT_EQ(client_->request("GET", "/v1/clusters").json().at("items").at(0).at("is_protected"), true);
  change("PUT", "/protection", R"({"enabled":false})");
  EXPECT_EQ(client_->request("DELETE", "/v1/clusters/search?confirm=search").status, 202U);
}

TEST_F(KeepingRoutes, AKeptVolumeIsListedAndPurgedOnConfirmation) {
  keep_volume("volume-1");
  const auto listed = [&] { return client_->request("GET", "/v1/clusters/search/kept").json().at("items").at(0); };
  EXPECT_EQ(listed().at("kind"), "volume");
  EXPECT_EQ(listed().at("status"), "kept");
  EXPECT_EQ(client_->request("POST", "/v1/clusters/search/kept/volume-1/purge", R"({"confirm":"x"})").status, 400U);
  change("POST", "/kept/volume-1/purge", R"({"confirm":"search"})");
  event::Event purged;  // as the operation's reconciler would
  purged.mutable_kept_purged()->set_name("volume-1");
  record(std::move(purged));
  EXPECT_EQ(listed().at("status"), "purging");
}

TEST_F(KeepingRoutes, AnAgentThatHasOnlyAKeptVolumeIsListedWithIt) {
  keep_volume("volume-1");
  const auto agent = client_->request("GET", "/v1/agents").json().at("items").at(0);
  EXPECT_EQ(agent.at("agent_id"), "agent-1");
  EXPECT_EQ(agent.at("kept").at(0).at("name"), "volume-1");
}

TEST_F(KeepingRoutes, WhatTheFleetKeepsIsListedInPages) {
  for (const char* name : {"volume-2", "volume-3", "volume-1"}) keep_volume(name);
  std::vector<std::string> names;
  std::string target = "/v1/kept?limit=2";
  for (int pages = 0; pages < 2; ++pages) {
    const auto page = client_->request("GET", target).json();
    for (const auto& item : page.at("items").as_array()) {
      EXPECT_EQ(item.at("cluster"), "search");
      names.emplace_back(item.at("name").as_string());
    }
    const auto* cursor = page.if_contains("next_cursor");
    ASSERT_EQ(cursor != nullptr, pages == 0);
    if (cursor != nullptr) target += "&cursor=" + percent_encode(cursor->as_string());
  }
  EXPECT_EQ(names, (std::vector<std::string>{"volume-1", "volume-2", "volume-3"}));
}

TEST_F(KeepingRoutes, AnotherTenantSeesNothingKept) {
  keep_volume("volume-1");
  const auto other = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "other"));
  EXPECT_EQ(other->request("GET", "/v1/clusters/search/kept").status, 404U);
  EXPECT_TRUE(other->request("GET", "/v1/kept").json().at("items").as_array().empty());
  EXPECT_EQ(other->request("POST", "/v1/clusters/search/kept/volume-1/purge", R"({"confirm":"search"})").status, 404U);
  EXPECT_EQ(other->request("PUT", "/v1/tenants/shop/retention", R"({"keep_s":60})").status, 404U);
}

TEST_F(KeepingRoutes, OnlyAClusterThatHungIsReinstated) {
  EXPECT_EQ(client_->request("POST", "/v1/clusters/search/reinstate").status, 409U);
  event::Event hung;
  hung.mutable_hold_began()->set_rule("planning_hung");
  record(std::move(hung));
  EXPECT_EQ(client_->request("POST", "/v1/clusters/search/reinstate").status, 202U);
  EXPECT_EQ(api_.front.cluster("search")->holds_size(), 0);
}

TEST_F(KeepingRoutes, AStuckThreadFailsBothProbes) {
  EXPECT_EQ(client_->request("GET", "/healthz").status, 200U);
  api_.front.liveness.is_stuck = true;
  for (const char* probe : {"/healthz", "/readyz"}) {
    const auto answer = client_->request("GET", probe);
    EXPECT_EQ(answer.status, 503U) << probe;
    EXPECT_NE(answer.body.find("stuck"), std::string::npos) << answer.body;
  }
}

}  // namespace
}  // namespace esaas::api
