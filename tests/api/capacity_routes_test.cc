// The fleet's capacity, and what a dry run says about room.

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

class CapacityRoutes : public ::testing::Test {
 protected:
  CapacityRoutes() {
    api_.front.books.emplace();
    for (const std::string number : {"1", "2", "3", "4"}) {
      reconcile::AgentStock& agent = api_.front.stock.agents.emplace_back();
      agent.room.agent_id = "agent-" + number;
      agent.room.hostname = "host-" + number;
      agent.room.zone = "z" + number;
      agent.room.ports = {{31000, 31100}};
      agent.total = agent.room.unreserved = {4000, 4096, 100'000};
    }
  }
  boost::json::value ask(const char* method, const std::string& target, const std::string& body = {}) {
    const TestResponse response = client_->request(method, target, body);
    EXPECT_EQ(response.status, 200U) << response.body;
    return boost::json::parse(response.body);
  }
  /// Its first node holds 512 MiB on agent-1.
  void place_cluster() {
    api_.finish("search", api_.create_cluster("search").operation_id, model::OPERATION_STATUS_SUCCEEDED);
    const model::Resources size = api_.front.cluster("search")->spec().node_groups(0).resources();
    event::Event event;
    event.set_cluster("search");
    event.set_tenant("shop");
    event.mutable_node_added()->set_node("data-0");
    event.mutable_node_added()->set_group("data");
    *event.mutable_node_added()->mutable_resources() = size;
    api_.front.append(event);
    event.mutable_place_intended()->set_node("data-0");
    model::Place& place = *event.mutable_place_intended()->mutable_place();
    place.set_agent_id("agent-1");
    place.set_hostname("host-1");
    *place.mutable_resources() = size;
    api_.front.append(std::move(event));
  }

  TestApi api_;
  std::unique_ptr<TestClient> client_ =
      api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "", kTestNow + std::chrono::days{90}));
};

TEST_F(CapacityRoutes, EachPageHasTheSumsOfAllAgents) {
  place_cluster();
  const auto first = ask("GET", "/v1/capacity?limit=1&mem_mib=2048");
  EXPECT_EQ(first.at("items").as_array().size(), 1U);
  EXPECT_EQ(first.at_pointer("/items/0/free/mem_mib"), 3584);
  EXPECT_EQ(first.at_pointer("/reserved/mem_mib"), 512);
  EXPECT_EQ(first.at("more_nodes"), 7);
  EXPECT_EQ(first.at_pointer("/largest_node/mem_mib"), 4096);
  EXPECT_FALSE(first.as_object().contains("forecast"));
}

TEST_F(CapacityRoutes, ATenantLearnsNeitherAnothersClustersNorAPlatformsAddress) {
  place_cluster();
  api_.front.liveness.platforms = {{"mesos", true, true}, {"kube", false, false, "connect to 10.0.0.1:6443: refused"}};
  const auto all = ask("GET", "/v1/platforms");
  EXPECT_EQ(all.at_pointer("/items/0/clusters"), 1);
  EXPECT_EQ(all.at_pointer("/items/1/problem"), "connect to 10.0.0.1:6443: refused");
  client_ = api_.connect(api_.make_token(model::TOKEN_ROLE_ADMIN, "other", kTestNow + std::chrono::days{90}));
  const auto own = ask("GET", "/v1/platforms");
  EXPECT_EQ(own.at_pointer("/items/0/clusters"), 0);
  EXPECT_FALSE(own.at_pointer("/items/1").as_object().contains("problem"));
}

TEST_F(CapacityRoutes, TheForecastFollowsWhatWasReservedInTheLastDays) {
  api_.front.later = std::chrono::days{5};
  place_cluster();
  api_.ahead = std::chrono::hours{36 + 10 * 24};  // ten days after the second midnight
  const auto forecast = ask("GET", "/v1/capacity").at("forecast");
  EXPECT_EQ(forecast.at_pointer("/growth/mem_mib"), 3 * 512);
  EXPECT_EQ(forecast.at("resource"), "cpu") << "31 more nodes fit by either, and CPU is named first";
  EXPECT_THAT(forecast.at("full_at").as_string().c_str(), ::testing::StartsWith("2017-08-2"));
}

TEST_F(CapacityRoutes, ADryRunSaysWhetherItFitsAndWhatWould) {
  EXPECT_EQ(ask("POST", "/v1/clusters?dry_run=true", create_body("new")).at_pointer("/fit/fits"), true);
  place_cluster();
  const auto many = ask("POST", "/v1/clusters/search/scale?dry_run=true", R"({"group":"data","count":50})");
  EXPECT_EQ(many.at_pointer("/fit/fits"), false);
  EXPECT_EQ(many.at_pointer("/fit/count"), 4);
  const auto large =
      ask("POST", "/v1/clusters/search/resize?dry_run=true", R"({"group":"data","resources":{"mem_mib":9000}})");
  EXPECT_EQ(large.at_pointer("/fit/resources/mem_mib"), 4096);
  const auto evacuation = ask("POST", "/v1/agents/agent-1/evacuate?dry_run=true", "{}");
  EXPECT_THAT(evacuation.at_pointer("/consequences/0").as_string().c_str(),
              ::testing::StartsWith("search/data-0 can move, for example to host-"));
}

TEST_F(CapacityRoutes, WithoutAMasterADryRunSaysThatItDoesNotKnow) {
  api_.front.books.reset();
  const auto fit = ask("POST", "/v1/clusters?dry_run=true", create_body("new")).at("fit");
  EXPECT_EQ(boost::json::serialize(fit),
            R"({"text":"It is not known whether it fits: the platform does not answer."})");
  EXPECT_EQ(client_->request("GET", "/v1/capacity").status, 503U);
}

}  // namespace
}  // namespace esaas::api
