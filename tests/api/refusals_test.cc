// What the audit has of requests that came to nothing, and that a flood of them does not fill the log.

#include "api/auth/refusals.h"

#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

using namespace std::chrono_literals;

class RefusalsTest : public ::testing::Test {
 protected:
  RefusalsTest() { front_.notes_refusals = true; }

  void refuse(const std::string& address, const std::string& url = "/v1/clusters") {
    auth::Refusal refusal{.caller = {}, .status = 401, .rule = "unauthenticated", .why = "the token is unknown"};
    refusal.caller.address = address;
    refusal.caller.method = "GET";
    refusal.caller.url = url;
    refusals_.note(std::move(refusal));
  }
  std::uint64_t told() const { return front_.log.last_seq(); }
  event::Event last() const { return *front_.log.read_one(front_.log.last_seq()); }

  FakeFront front_;
  Time now_ = kTestNow;
  auth::Refusals refusals_{front_, [this] { return now_; }};
};

TEST_F(RefusalsTest, AFloodIsToldInPartAndCountedInFull) {
  for (int i = 0; i < 5000; ++i) refuse("10.0.0.1");
  EXPECT_EQ(told(), auth::kToldAtOnce);
  refuse("10.0.0.2", "/v1/tokens");
  EXPECT_EQ(told(), auth::kToldAtOnce + 1) << "another sender is not hidden by it";
  EXPECT_EQ(last().actor().url(), "/v1/tokens");
  refusals_.tell_rest();
  EXPECT_EQ(told(), auth::kToldAtOnce + 1) << "there is no room yet";
  now_ += 1min;
  refusals_.tell_rest();
  EXPECT_EQ(told(), auth::kToldAtOnce + 2) << "no refusal follows, and the rest is told all the same";
  EXPECT_EQ(last().request_refused().untold(), 5000U - auth::kToldAtOnce - 1);
  now_ += 1h;
  refusals_.tell_rest();
  EXPECT_EQ(told(), auth::kToldAtOnce + 2) << "once";
}

TEST_F(RefusalsTest, AFloodFromEverywhereIsBoundedToo) {
  for (int i = 0; i < 50'000; ++i) refuse("10.0." + std::to_string(i / 250) + "." + std::to_string(i % 250));
  EXPECT_EQ(told(), auth::kAllAtOnce);
  for (int minute = 0; minute < 60; ++minute) {
    now_ += 1min;
    refusals_.tell_rest();
  }
  EXPECT_LE(told(), auth::kAllAtOnce + 360);
}

TEST_F(RefusalsTest, WhatTheControllerDidNotTakeIsToldLater) {
  FakeFront full;
  full.notes_refusals = true;
  full.refuse_all();
  auth::Refusals refusals(full, [this] { return now_; });
  refusals.note({.caller = {}, .status = 403, .rule = "role_allows_route", .why = "no"});
  EXPECT_EQ(full.submissions_seen(), 1U);
  now_ += 1min;
  refusals.tell_rest();
  EXPECT_EQ(full.submissions_seen(), 2U);
}

/// The newest entry of the audit.
boost::json::object newest(TestClient& client, const std::string& filter) {
  const auto page = client.request("GET", "/v1/audit?action=request&" + filter).json();
  const auto& items = page.at("items").as_array();
  return items.empty() ? boost::json::object{} : items.front().as_object();
}

TEST(RefusedRequests, AreInTheAuditWithWhoAskedForWhat) {
  TestApi api;
  api.front.notes_refusals = true;
  api.create_cluster("search");
  auto admin = api.connect();
  auto viewer = api.connect(api.make_token(model::TOKEN_ROLE_VIEWER, "shop"));
  const std::string viewer_id = api.last_token_id;
  ASSERT_EQ(viewer->request("DELETE", "/v1/clusters/search?confirm=search").status, 403U);
  const auto refused = newest(*admin, "outcome=refused");
  ASSERT_FALSE(refused.empty());
  EXPECT_EQ(refused.at("user").as_string(), viewer_id);
  EXPECT_EQ(refused.at("method").as_string(), "DELETE");
  EXPECT_EQ(refused.at("url").as_string(), "/v1/clusters/search?confirm=search");
  EXPECT_EQ(refused.at("tenant").as_string(), "shop");
  EXPECT_NE(refused.at("detail").as_string().find("role viewer"), std::string::npos);

  auto stranger = api.connect("esaas_" + std::string(43, 'x'));
  ASSERT_EQ(stranger->request("GET", "/v1/clusters").status, 401U);
  const auto rejected = newest(*admin, "outcome=rejected");
  ASSERT_FALSE(rejected.empty());
  EXPECT_FALSE(rejected.contains("user"));
  EXPECT_EQ(rejected.at("address").as_string(), "127.0.0.1");
  const std::string all = admin->request("GET", "/v1/audit").body;
  EXPECT_EQ(all.find(std::string(43, 'x')), std::string::npos) << "what it sent may be a secret with a typing error";

  ASSERT_EQ(admin->request("POST", "/v1/clusters/search/scale", R"({"group":"data","count":0})").status, 400U);
  EXPECT_EQ(newest(*admin, "").at("url").as_string(), "/v1/clusters/search/scale");
}

TEST(RefusedRequests, OfWhatChangesNothingAreNot) {
  TestApi api;
  api.front.notes_refusals = true;
  api.create_cluster("search");
  auto admin = api.connect();
  const auto seq = api.front.log.last_seq();
  EXPECT_EQ(admin->request("GET", "/v1/clusters/none").status, 404U);
  EXPECT_EQ(admin->request("POST", "/v1/clusters/search/scale?dry_run=true", R"({"group":"data","count":0})").status,
            400U);
  EXPECT_EQ(admin->request("POST", "/v1/no/such/thing", "{}").status, 404U);
  EXPECT_EQ(api.connect("")->request("GET", "/v1/clusters").status, 401U) << "it sent no token";
  EXPECT_EQ(api.front.log.last_seq(), seq);
}

TEST(RefusedRequests, OfABatchAreToldOnce) {
  TestApi api;
  api.front.notes_refusals = true;
  api.create_cluster("search");
  auto admin = api.connect();
  const std::string batch = R"({"operations":[{"cluster":"none","request":{"suspend":{}}},
      {"cluster":"search","request":{"label":{"labels":[{"key":"a","value":"1"}]}}},
      {"cluster":"none","request":{"suspend":{}}}]})";
  ASSERT_EQ(admin->request("POST", "/v1/operations/batch", batch).status, 200U);
  const auto told = newest(*admin, "outcome=refused");
  ASSERT_FALSE(told.empty());
  EXPECT_TRUE(told.at("detail").as_string().starts_with("2 of 3 operations were refused, the first (operations[0])"));
}

TEST(AuditCsv, HasNamesLocalTimesAndWhatWasChanged) {
  TestApi api;
  api.front.notes_refusals = true;
  api.create_cluster("search");
  auto admin = api.connect();
  const auto issued =
      admin->request("POST", "/v1/tokens", R"({"role":"operator","tenant":"shop","description":"=Anna, on call"})");
  ASSERT_EQ(issued.status, 201U) << issued.body;
  auto anna = api.connect(std::string(issued.json().at("token").as_string()));
  const std::string id(issued.json().at("token_id").as_string());
  ASSERT_EQ(anna->request("PATCH", "/v1/clusters/search/labels", R"({"labels":[{"key":"team","value":"a"}]})").status,
            202U);
  ASSERT_EQ(admin->request("DELETE", "/v1/tokens/" + id).status, 200U);

  const auto page = admin->request("GET", "/v1/audit?action=label").json();
  EXPECT_EQ(page.at("items").at(0).at("user_name").as_string(), "=Anna, on call") << "whose token is revoked";
  const auto csv = admin->request("GET", "/v1/audit?action=label&format=csv&time_zone=Asia/Shanghai");
  ASSERT_EQ(csv.status, 200U);
  EXPECT_EQ(csv.headers.at("content-type"), "text/csv; charset=utf-8");
  EXPECT_TRUE(csv.body.starts_with("time,time_zone,person,token,address,action,tenant,cluster,what,before,after,"))
      << csv.body;
  EXPECT_NE(csv.body.find("\r\n2016-10-09 20:00:00,Asia/Shanghai,\"'=Anna, on call\"," + id +
                          ",127.0.0.1,label,shop,search,"),
            std::string::npos)
      << csv.body;
  EXPECT_EQ(admin->request("GET", "/v1/audit?format=csv&time_zone=Mars").problem_rule(), "known_time_zone");
  EXPECT_EQ(admin->request("GET", "/v1/audit?time_zone=Asia/Tokyo").problem_rule(), "csv_only");
  EXPECT_EQ(admin->request("GET", "/v1/audit?time_zone=UTC").status, 200U) << "generated clients send the default";
}

TEST(RefusedRequests, AreInTheAuditOfTheirClusterUnlessItIsAnotherTenants) {
  TestApi api;
  api.front.notes_refusals = true;
  api.create_cluster("search");
  const std::uint64_t revision = api.front.cluster("search")->revision();
  auto admin = api.connect();
  api.connect(api.make_token(model::TOKEN_ROLE_VIEWER, "shop"))
      ->request("DELETE", "/v1/clusters/search?confirm=search");
  admin->request("POST", "/v1/operations",
                 R"({"cluster":"search","request":{"scale":{"group":"data","count":99999}}})");
  api.connect(api.make_token(model::TOKEN_ROLE_ADMIN, "other"))
      ->request("DELETE", "/v1/clusters/search?confirm=search");
  api.connect("esaas_unknown")->request("DELETE", "/v1/clusters/search?confirm=search");
  EXPECT_EQ(admin->request("GET", "/v1/audit?action=request").json().at("count"), 4);
  EXPECT_EQ(admin->request("GET", "/v1/audit?action=request&cluster=search").json().at("count"), 2);
  EXPECT_EQ(api.front.cluster("search")->revision(), revision);
}

}  // namespace
}  // namespace esaas::api
