// The ids of the server's sentences.

#include "api/messages/recognise.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include <set>

#include "store/log/record_codec.h"
#include "store/views/sentence.h"
#include "store/views/timeline_entry.h"
#include "tests/api/test_api.h"
#include "tests/store/log_fixture.h"
#include "tests/store/stored_logs.h"

namespace esaas::api {
namespace {

TEST(Recognise, TakesTheValuesAndLooksThemUpInTurn) {
  const char* text = "Node data-1 crashed: it exited with status 3.";
  boost::json::object messages;
  ASSERT_TRUE(recognise(text, messages));
  EXPECT_EQ(messages.at(text).at_pointer("/values/node"), "data-1");
  EXPECT_TRUE(messages.contains("it exited with status 3")) << boost::json::serialize(messages);
  EXPECT_FALSE(recognise("Colourless green ideas sleep furiously", messages));
}

TEST(Recognise, AFindingIsKnownWithoutItsMark) {
  const std::string finding = "/a/_search: the source answers 200 and the target 404.";
  boost::json::object messages;
  ASSERT_TRUE(recognise("Blocks the switch: " + finding, messages));
  EXPECT_EQ(messages.at(finding).at_pointer("/values/search"), "/a/_search");
}

TEST(Recognise, ARefusalIsKnownUnderItsPathInADefinition) {
  boost::json::object messages;
  EXPECT_TRUE(recognise("users.app@shop.password: must be 8 to 72 printable ASCII characters", messages));
  EXPECT_TRUE(recognise("autoscaling.front.disk_percent: front holds no data", messages));
  EXPECT_TRUE(recognise("spec.labels: the cluster would have more than 64", messages));
}

TEST(Recognise, WhatPeopleWroteIsLeftAlone) {
  const auto answer = boost::json::parse(R"({"reason":"No node responds.","labels":[{"value":"No node responds."}]})");
  EXPECT_THAT(messages_in(answer), ::testing::IsEmpty());
}

TEST(Recognise, KnowsEverySentenceOfEveryStoredLog) {
  std::set<std::string> texts;
  for (const std::string& name : store::testing::stored_logs()) {
    const auto fixture = store::testing::load(store::testing::stored_logs_folder() / name);
    ASSERT_TRUE(fixture);
    for (std::uint64_t seq = 1; seq <= fixture->records.size(); ++seq) {
      event::Event event;
      ASSERT_TRUE(store::decode_record(fixture->records[seq - 1], seq, event));
      texts.insert(store::sentence(event));
      // A client words a request itself, from its fields.
      if (const auto entry = store::timeline_entry(event); entry && !entry->request) texts.insert(entry->text);
    }
  }
  EXPECT_GT(texts.size(), 500U);
  for (const std::string& text : texts) {
    boost::json::object messages;
    EXPECT_TRUE(recognise(text, messages)) << text;
  }
}

TEST(Recognise, AnswersAndRefusalsHaveMessagesOnlyForWhoAsks) {
  TestApi api;
  api.create_cluster("search");
  const auto client = api.connect();
  for (const char* target : {"/v1/clusters/search/why", "/v1/clusters/search/nodes/data-9/log"}) {
    EXPECT_FALSE(client->request("GET", target).json().contains("messages"));
    EXPECT_TRUE(client->request("GET", target, "", {{"ESaaS-Messages", "true"}}).json().contains("messages"));
  }
}

}  // namespace
}  // namespace esaas::api
