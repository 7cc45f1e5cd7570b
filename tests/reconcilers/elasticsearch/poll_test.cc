// What a poll costs a cluster, and what slow answers do to it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

#include <thread>
#include "reconcilers/engines/rest/observation_parser.h"
#include "reconcilers/engines/rest/questions_parser.h"
#include "reconcilers/engines/rest/state_parts.h"
#include "reconcilers/runtime/clients/blocking_client.h"
#include "reconcilers/runtime/clients/elasticsearch.h"
#include "tests/reconcilers/elasticsearch/fake_node.h"

namespace esaas::es {
namespace {

using reconcile::Observation;
using test::FakeNode;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

constexpr std::string_view kOneShard = R"({"shards":{"0":[{"state":"STARTED","primary":true,"node":"n0","shard":0}]}})";
constexpr std::string_view kOwnSettings = R"("settings":{"index":{"number_of_shards":"1","number_of_replicas":"2"}})";

/// One node with an open index, and the closed one "old".
class ClusterPollTest : public testing::Test {
 protected:
  [[nodiscard]] std::string body_for(std::string_view path) const {
    if (const auto found = bodies.find(path); found != bodies.end()) return found->second;
    const std::string head = fmt::format(R"("cluster_name":"c","state_uuid":"{}","master_node":"n0")", uuid);
    if (path == kVersionPath || path == kRootPath) return "{" + head + "}";
    if (path == kRoutingPath) {
      return fmt::format(
          R"({{{},"version":7,"nodes":{{"n0":{{"name":"data-0"}}}},"routing_table":{{"indices":{{"{}":{}}}}},)"
          R"("blocks":{{"indices":{{"old":{{"4":{{"description":"index closed"}}}}}}}}}})",
          head, index, kOneShard);
    }
    if (path == kHealthPath) {
      return R"({"cluster_name":"c","status":"green","number_of_nodes":1,"number_of_data_nodes":1,"active_shards":1,)"
             R"("relocating_shards":0,"initializing_shards":0,"unassigned_shards":0})";
    }
    if (path == kIndexSettingsPath) return fmt::format(R"({{"{0}":{{{1}}},"old":{{{1}}}}})", index, kOwnSettings);
    if (path.starts_with("/_cluster/state/metadata/books?"))
      return fmt::format(R"({{"metadata":{{"indices":{{"books":{{"state":"open",{}}}}}}}}})", kOwnSettings);
    if (path == kAllAliasesPath) return R"({"books":{"aliases":{"shelf":{}}}})";
    if (path == kRepositoriesPath) return R"({"backup":{"type":"fs","settings":{"location":"there"}}})";
    if (path == kSettingsPath) return R"({"persistent":{},"transient":{}})";
    if (path.starts_with("/_snapshot/")) return R"({"snapshots":[{"snapshot":"s","state":"SUCCESS"}]})";
    return "{}";
  }

  FakeNode::Answer answers() {
    return [this](const std::string& request, const std::string&) {
      return FakeNode::http(200, body_for(std::string_view(request).substr(request.find(' ') + 1)));
    };
  }

  Observation look(const reconcile::Questions& questions = {}, Duration timeout = std::chrono::seconds{60}) {
    std::optional<Observation> seen;
    now += std::chrono::seconds{10};
    client.observe(
        {"c", {node.endpoint(), other.endpoint()}}, questions, timeout,
        [&](Observation answer) { seen = std::move(answer); }, SlowQuestions::kDefer);
    while (!seen) context.run_one();
    return *seen;
  }

  [[nodiscard]] std::ptrdiff_t times_asked(std::string_view path) const {
    return std::ranges::count(node.requests(), "GET " + std::string(path));
  }

  boost::asio::io_context context;
  Time now = from_us(1'000'000);
  std::string uuid = "first";
  std::string index = "books";
  std::map<std::string, std::string, std::less<>> bodies;
  FakeNode node{context, answers()};
  FakeNode other{context, answers()};
  Client client{context, [this] { return now; }};
};

TEST_F(ClusterPollTest, JoinsTheStateWithoutAskingForMappings) {
  const Observation seen = look();
  ASSERT_THAT(seen.indices, SizeIs(2)) << seen.why_unknown;
  EXPECT_EQ(seen.indices[0].replicas, 2U);
  EXPECT_THAT(seen.indices[0].aliases, ElementsAre("shelf"));
  EXPECT_THAT(seen.closed_indices, ElementsAre("old"));
  EXPECT_THAT(seen.repositories, ElementsAre("backup"));
  EXPECT_EQ(seen.state_version, 7);
  EXPECT_EQ(times_asked(kStatePath), 0);
}

TEST_F(ClusterPollTest, IsOneRequestOnAKeptConnectionUntilTheStateChanges) {
  look();
  const std::size_t requests = node.requests().size();
  const std::size_t connections = node.connections();
  const Observation idle = look();
  EXPECT_EQ(idle.observed_at, now);
  EXPECT_THAT(idle.indices, SizeIs(2));
  EXPECT_THAT(node.requests(), SizeIs(requests + 1));
  EXPECT_EQ(node.connections(), connections);
  uuid = "second";
  index = "films";
  EXPECT_EQ(look().indices.at(0).name, "films");
}

TEST_F(ClusterPollTest, DoesNotKeepPartsThatWereReadWhileTheStateChanged) {
  bodies[std::string(kVersionPath)] = R"({"cluster_name":"c","state_uuid":"before","master_node":"n0"})";
  bodies[std::string(kAllAliasesPath)] = "{}";
  EXPECT_THAT(look().indices.at(0).aliases, IsEmpty());
  bodies.clear();
  EXPECT_THAT(look().indices.at(0).aliases, ElementsAre("shelf"));
}

TEST_F(ClusterPollTest, AsksByNameForAnIndexThatTheSettingsLack) {
  bodies[std::string(kIndexSettingsPath)] = fmt::format(R"({{"old":{{{}}}}})", kOwnSettings);
  EXPECT_EQ(look().indices.at(0).name, "books");
  EXPECT_EQ(times_asked(kStatePath), 0);
}

TEST_F(ClusterPollTest, KnowsTheDataStreamOfABackingIndex) {
  index = ".ds-logs-000001";
  bodies[std::string(kDataStreamsPath)] =
      R"({"data_streams":[{"name":"logs","indices":[{"index_name":".ds-logs-000001"}]}]})";
  const Observation seen = look();
  EXPECT_EQ(seen.indices.at(0).data_stream, "logs");
  EXPECT_TRUE(seen.indices.at(0).is_newest_in_stream);
}

TEST_F(ClusterPollTest, KeepsWaitingForASlowNodeWhileItAsksAnother) {
  node.hold("GET " + std::string(kVersionPath));
  FakeNode silent(context, [&](const std::string&, const std::string&) {
    node.release();
    return std::string();
  });
  std::optional<Observation> seen;
  client.observe({"c", {node.endpoint(), silent.endpoint()}}, {}, std::chrono::seconds{60},
                 [&](Observation answer) { seen = std::move(answer); });
  while (!seen) context.run_one();
  EXPECT_EQ(seen->health.status(), model::HEALTH_STATUS_GREEN);
  EXPECT_EQ(times_asked(kVersionPath), 1);
}

TEST_F(ClusterPollTest, TellsASilentClusterFromAnAbsentOne) {
  node.hold("GET");
  other.hold("GET");
  EXPECT_TRUE(look({}, std::chrono::milliseconds{500}).timed_out);
}

TEST_F(ClusterPollTest, LeavesASlowQuestionToALaterPoll) {
  const reconcile::Questions questions{.snapshots = {{"slow", "s"}, {"quick", "s"}}};
  node.hold("GET /_snapshot/slow/");
  const Observation first = look(questions);
  EXPECT_THAT(first.asked.snapshots, ElementsAre(testing::Pair("quick", "s")));
  EXPECT_THAT(first.unreadable_repositories, IsEmpty());
  EXPECT_TRUE(look(questions).has_open_questions);
  node.release();
  Observation later = look(questions);
  while (later.has_open_questions) later = look(questions);
  EXPECT_THAT(later.snapshots, SizeIs(2));
  EXPECT_EQ(later.observed_at, first.observed_at) << "it is as old as its oldest answer";
  EXPECT_EQ(times_asked(snapshots_path("slow", "s")), 1);
}

TEST_F(ClusterPollTest, ChecksTheNodeOnceForASeriesOfRequests) {
  const std::atomic<bool> is_stopped = false;
  BlockingClient blocking({"c", {node.endpoint()}});
  std::jthread server([this] { context.run(); });
  for (int i = 0; i < 20; ++i) {
    const auto answer = blocking.request({"POST", "/books/_search", "{}"}, std::chrono::seconds{60}, is_stopped);
    EXPECT_TRUE(answer && answer->has_value());
  }
  context.stop();
  server.join();
  EXPECT_EQ(node.connections(), 1U);
  EXPECT_LT(times_asked(kRootPath), 5) << "once, and after each pause of a busy machine";
}

TEST_F(ClusterPollTest, SendsAChangeWithoutAnAnswerToNoOtherNode) {
  node.hold("POST");
  std::optional<Result<RequestAnswer>> outcome;
  client.request({"c", {node.endpoint(), other.endpoint()}}, {"POST", "/_snapshot/r/s/_restore", {}},
                 std::chrono::seconds{2}, [&](Result<RequestAnswer> answer) { outcome = std::move(answer); });
  while (!outcome) context.run_one();
  ASSERT_FALSE(outcome->has_value());
  EXPECT_NE(outcome->error().rule, kNotSent);
  EXPECT_THAT(other.requests(), testing::Each("GET /"));
}

}  // namespace
}  // namespace esaas::es
