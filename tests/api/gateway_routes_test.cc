// What gateways and applications are told of a cluster's address.

#include <google/protobuf/text_format.h>
#include <gtest/gtest.h>

#include "core/base/json_reading.h"
#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class GatewayRoutes : public ::testing::Test {
 protected:
  GatewayRoutes() {
    api_.finish("search", api_.create_cluster("search").operation_id, model::OPERATION_STATUS_SUCCEEDED);
    event::Event event;
    event.set_cluster("search");
    event.mutable_address_assigned()->mutable_address()->set_name("search");
    event.mutable_address_assigned()->mutable_address()->set_port(20'000);
    api_.front.append(event);
  }

  void set_access(const std::string& access) {
    const auto answer = admin_->request("PUT", "/v1/clusters/search/proxies", R"({"count":2,"access":)" + access + "}");
    ASSERT_EQ(answer.status, 202U) << answer.body;
    api_.finish("search", text_at(answer.json(), {"operation_id"}), model::OPERATION_STATUS_SUCCEEDED);
  }

  TestApi api_{{}, 1, nullptr, "example.test"};
  std::unique_ptr<TestClient> admin_ = api_.connect();
  std::unique_ptr<TestClient> gateway_ = api_.connect(api_.make_token(model::TOKEN_ROLE_GATEWAY, ""));
};

TEST_F(GatewayRoutes, AGatewayGetsTheKeysOnlyWhenItLacksThem) {
  const auto first = gateway_->request("GET", "/v1/gateway");
  EXPECT_TRUE(first.body.contains("PRIVATE KEY")) << first.body;
  EXPECT_FALSE(
      gateway_->request("GET", "/v1/gateway?serving=" + text_at(first.json(), {"version"})).body.contains("KEY"));
  EXPECT_TRUE(gateway_->request("GET", "/v1/gateway/addresses").body.contains("search.example.test"));
}

TEST_F(GatewayRoutes, ATransportPortLeadsToTheDataNodesThatHaveJoined) {
  set_access(R"({"allowed":["10.0.0.0/8"],"address":{"transport":true}})");
  api_.add_nodes("search", 2);
  const auto append = [&](const std::string& text) {
    event::Event event;
    ASSERT_TRUE(google::protobuf::TextFormat::ParseFromString("cluster: 'search' " + text, &event));
    api_.front.append(event);
  };
  append("address_assigned { address { name: 'search' port: 20000 transport_port: 20001 } }");
  append("place_intended { node: 'data-0' place { hostname: 'a' transport_port: 9300 volume_id: 'v' } }");
  append("place_reserved { node: 'data-0' volume_id: 'v' }");
  append("node_joined { node: 'data-0' task_id: '" + api_.launch("search", "data-0") + "' }");
  const auto routes = gateway_->request("GET", "/v1/gateway/addresses").json();
  EXPECT_EQ(text_at(array_at(routes, {"items"}).at(0), {"transport"}),
            R"({"port":20001,"allowed":["10.0.0.0/8"],"nodes":[{"host":"a","port":9300}]})");
}

TEST_F(GatewayRoutes, TheRoleReadsNothingElseAndNoPersonHasIt) {
  for (const char* path : {"/v1/clusters", "/v1/audit", "/v1/clusters/search/connection"})
    EXPECT_EQ(gateway_->request("GET", path).status, 403U) << path;
  for (const auto role : {model::TOKEN_ROLE_GATEWAY, model::TOKEN_ROLE_ADMIN})
    EXPECT_EQ(api_.connect(api_.make_token(role, "shop"))->request("GET", "/v1/gateway").status, 403U);
  const auto person =
      admin_->request("POST", "/v1/people",
                      R"({"name":"anna","password":"a-long-password","grants":[{"tenant":"","role":"gateway"}]})");
  EXPECT_TRUE(person.body.contains("each grant needs a role")) << person.body;
}

TEST_F(GatewayRoutes, ConditionsSayWhenNoGatewayIsUpToDate) {
  const auto is_missed = [&] {
    return admin_->request("GET", "/v1/conditions").body.contains("No gateway is up to date");
  };
  EXPECT_FALSE(is_missed());
  api_.ahead = std::chrono::minutes{3};
  const std::string version = text_at(gateway_->request("GET", "/v1/gateway").json(), {"version"});
  EXPECT_TRUE(is_missed()) << "it has not loaded the table yet";
  gateway_->request("GET", "/v1/gateway?serving=" + version);
  EXPECT_FALSE(is_missed());
}

TEST_F(GatewayRoutes, TheConnectionHasTheUrlAndCodeWithAUser) {
  set_access(R"({"users":[{"name":"anna","password":"a-password"}],"address":{"names":["www.shop.test"]}})");
  const auto connection = admin_->request("GET", "/v1/clusters/search/connection").json();
  EXPECT_EQ(text_at(connection, {"url"}), "http://search.example.test:20000");
  EXPECT_EQ(text_at(connection, {"other_urls"}), R"(["http://www.shop.test:20000"])");
  for (const char* language : {"curl", "python", "java"}) {
    const std::string code = text_at(connection, {"snippets", language});
    EXPECT_TRUE(code.contains("http://search.example.test:20000") && code.contains("anna")) << code;
  }
}

TEST_F(GatewayRoutes, AClientThatKnowsNoOptionsLeavesThem) {
  const auto options = [&] { return api_.front.cluster("search")->spec().access().address(); };
  set_access(R"({"address":{"request_timeout_s":5}})");
  set_access(R"({"allowed":["10.0.0.0/8"]})");
  EXPECT_EQ(options().request_timeout_s(), 5U);
  set_access(R"({"address":{}})");
  EXPECT_EQ(options().request_timeout_s(), 0U);
}

}  // namespace
}  // namespace esaas::api
