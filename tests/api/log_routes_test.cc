// What a node's task wrote, over HTTP.
#include <gtest/gtest.h>
#include <boost/json/array.hpp>

#include "tests/api/test_api.h"

namespace esaas::api {
namespace {

namespace json = boost::json;

constexpr const char* kLog = "/v1/clusters/search/nodes/data-0/log";

class LogRoutes : public ::testing::Test {
 protected:
  LogRoutes() {
    api_.create_cluster("search");
    api_.add_nodes("search", 2);
    task_ = api_.launch("search", "data-0");
    api_.front.node_log = loop::TaskLog{.out = "first\n\x1b[31msecond\x1b[0m\nthird\n",
                                        .err = "Fetching https://es:s3cret@repo.example/es.tar.gz\n"};
  }

  TestApi api_;
  std::string task_;
};

TEST_F(LogRoutes, TellsTheLastLinesOfBothFilesInPrintableText) {
  const auto answer = api_.connect()->request("GET", std::string(kLog) + "?lines=2");
  ASSERT_EQ(answer.status, 200U) << answer.body;
  const json::object log = answer.json();
  EXPECT_EQ(log.at("task_id").as_string(), task_);
  EXPECT_EQ(log.at("stdout"), (json::array{"second", "third"}));
  EXPECT_EQ(log.at("stderr"), (json::array{"Fetching https://***@repo.example/es.tar.gz"}));
  EXPECT_FALSE(log.contains("failure"));
}

TEST_F(LogRoutes, TellsWhyATaskOfTheNodeFailed) {
  event::Event event;
  event.set_cluster("search");
  event.set_tenant("shop");
  auto& explained = *event.mutable_task_failure_explained();
  explained.set_node("data-0");
  explained.set_task_id("task.search.data-0.6");
  explained.set_why("unknown setting [a]");
  api_.front.append(std::move(event));
  const auto answer = api_.connect()->request("GET", kLog);
  ASSERT_EQ(answer.status, 200U) << answer.body;
  EXPECT_EQ(answer.json().at("failure").at("why").as_string(), "unknown setting [a]");
}

TEST_F(LogRoutes, ACrashIsInTheTimelineAndLeadsToTheLogOfItsProcess) {
  event::Event event;
  event.set_cluster("search");
  event.set_tenant("shop");
  auto& status = *event.mutable_task_status_changed();
  status.set_node("data-0");
  status.set_task_id(task_);
  status.set_state(model::TASK_STATE_FAILED);
  status.set_message("Command exited with status 3");
  api_.front.append(std::move(event));
  const std::string next = api_.launch("search", "data-0");
  const auto client = api_.connect();
  const json::value newest = client->request("GET", "/v1/clusters/search/timeline?limit=1").json();
  EXPECT_EQ(newest.at_pointer("/items/0/text"), "Node data-0 crashed: it exited with status 3.");
  EXPECT_EQ(newest.at_pointer("/items/0/task_id").as_string(), task_);
  const std::string cursor(newest.at("next_cursor").as_string());
  const json::value older = client->request("GET", "/v1/clusters/search/timeline?cursor=" + cursor).json();
  EXPECT_EQ(older.at_pointer("/items/0/text"), "Requested: create the cluster.");
  EXPECT_EQ(client->request("GET", "/v1/clusters/search/nodes").json().at("items").at(0).at("restarts"), 1);
  for (const auto& [query, task] : {std::pair{"?task=" + task_, task_}, {"?previous=true", task_}, {"", next}}) {
    EXPECT_EQ(client->request("GET", kLog + query).status, 200U);
    EXPECT_EQ(api_.front.log_asked_of.task_id, task) << query;
  }
}

TEST_F(LogRoutes, ATaskOfAnotherClusterIsNotFoundThroughOnesOwn) {
  api_.create_cluster("theirs", "other");
  api_.add_nodes("theirs", 1);
  const std::string theirs = api_.launch("theirs", "data-0");
  const auto client = api_.connect(api_.make_token(model::TOKEN_ROLE_VIEWER, "shop"));
  EXPECT_EQ(client->request("GET", kLog + ("?task=" + theirs)).status, 404U);
  EXPECT_EQ(client->request("GET", "/v1/clusters/theirs/timeline").status, 404U);
  EXPECT_EQ(api_.front.log_asked_of.task_id, "");
}

TEST_F(LogRoutes, AnotherTenantsClusterIsNotFound) {
  const auto status = [&](model::TokenRole role, const std::string& tenant) {
    return api_.connect(api_.make_token(role, tenant))->request("GET", kLog).status;
  };
  EXPECT_EQ(status(model::TOKEN_ROLE_VIEWER, "shop"), 200U);
  EXPECT_EQ(status(model::TOKEN_ROLE_ADMIN, "other"), 404U);
  EXPECT_EQ(status(model::TOKEN_ROLE_BILLING, "shop"), 403U);
}

TEST_F(LogRoutes, WhatIsNotThereOrNotAskedRightIsRefused) {
  const auto client = api_.connect();
  EXPECT_EQ(client->request("GET", "/v1/clusters/search/nodes/data-9/log").status, 404U);
  EXPECT_EQ(client->request("GET", std::string(kLog) + "?lines=0").problem_rule(), "range");
  EXPECT_EQ(client->request("GET", std::string(kLog) + "?lines=5001").problem_rule(), "range");
  api_.front.node_log.reset();
  EXPECT_EQ(client->request("GET", kLog).status, 503U) << "its agent does not answer";
}

}  // namespace
}  // namespace esaas::api
