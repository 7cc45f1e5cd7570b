// A standby and a leader over real sockets, each before routes that only tell what they were asked.

#include "api/routes/controllers/peer_service.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>

#include "api/cli/client.h"
#include "api/http/problem.h"
#include "api/http/server.h"
#include "api/routes/call.h"
#include "reconcilers/loop/owed_answers.h"
#include "reconcilers/runtime/ha/seed.h"
#include "store/layout.h"
#include "store/os/durable_file.h"
#include "store/snapshots/past_states.h"
#include "tests/api/fake_front.h"
#include "tests/api/test_client.h"
#include "tests/store/sample_events.h"
#include "tests/store/temp_directory.h"

namespace esaas::api {
namespace {

using namespace ha;

using namespace std::chrono_literals;

class FakePeers final : public Peers {
 public:
  explicit FakePeers(std::string name) : name_(std::move(name)) {}
  [[nodiscard]] ControllerView self() const override {
    return {.name = name_, .url = "", .version = "", .seq = 7, .lag = 250ms};
  }
  [[nodiscard]] std::optional<ControllerView> leader() const override {
    if (leader_port == 0) return std::nullopt;
    return ControllerView{.name = "a", .url = "http://127.0.0.1:" + std::to_string(leader_port), .version = ""};
  }
  [[nodiscard]] std::vector<ControllerView> all() const override { return {}; }
  [[nodiscard]] bool is_current() const override { return current; }

  std::atomic<std::uint16_t> leader_port = 0;
  std::atomic<bool> current = true;

 private:
  const std::string name_;
};

class TwoPieces final : public http::BodyStream {
 public:
  boost::asio::awaitable<Result<bool>> next(std::string& piece) override {
    piece = "piece";
    co_return ++count_ < 2;
  }

 private:
  int count_ = 0;
};

class Echo final : public http::Service {
 public:
  [[nodiscard]] std::uint64_t body_bytes_max(http::Verb /*verb*/, std::string_view /*target*/) const override {
    return 1'000;
  }
  boost::asio::awaitable<http::Response> handle(std::shared_ptr<http::Exchange> exchange) override {
    const http::Request& request = exchange->request;
    if (request.target != "/readyz") ++asked;
    if (request.target == "/hang") {
      exchange->begin_wait();
      co_await exchange->wait(20s, http::Exchange::OnStop::kEnd);
    }
    if (request.target != "/readyz" && refusals_left > 0) {
      --refusals_left;
      co_return http::problem_response(refusal, "");
    }
    http::Response response;
    response.content_type = "text/plain";
    response.headers.emplace_back("ETag", request.idempotency_key);
    response.body = request.method + " " + request.body + " from " + exchange->peer_address;
    if (request.target == "/v1/exports/usage") response.stream = std::make_unique<TwoPieces>();
    co_return response;
  }

  std::atomic<int> asked = 0;
  Error refusal;  // set before refusals_left
  std::atomic<int> refusals_left = 0;
};

struct Node {
  Node(const std::string& name, bool leads)
      : peers(name), service({routes, front, *log, directory.path(), reads, peers, link, leads}) {
    EXPECT_TRUE(server.start());
  }
  ~Node() {
    server.stop();
    reads.finish();
  }
  void refuse(int times, Error why) {
    routes.refusal = std::move(why);
    routes.refusals_left = times;
  }

  store::testing::TempDirectory directory;
  std::unique_ptr<store::DurableLog> log =
      store::open_rocksdb_log({.directory = store::log_directory(directory.path())}).value();
  Echo routes;
  FakeFront front;
  FakePeers peers;
  PeerLink link{Keys{.peers = {1}}};
  ReadPool reads{"test", 1};
  api::PeerService service;
  http::Server server{{}, service};
};

class TwoControllers : public ::testing::Test {
 protected:
  TwoControllers() { standby_.peers.leader_port = leader_.server.port(); }
  std::string who_answers(const std::string& target) {
    return client_.request("GET", target).headers["esaas-controller"];
  }
  static cli::ServerAddress address_of(const Node& node) { return {false, "127.0.0.1", node.server.port(), "/"}; }

  Node leader_{"a", true};
  Node standby_{"b", false};
  TestClient client_{standby_.server.port()};
};

TEST_F(TwoControllers, AStandbyAnswersReadsAndSaysHowCurrentItIs) {
  TestResponse read = client_.request("GET", "/v1/clusters");
  EXPECT_EQ(read.headers["esaas-role"], "standby");
  EXPECT_EQ(read.headers["esaas-log-seq"], "7");
  EXPECT_EQ(read.headers["esaas-lag-ms"], "250");
  EXPECT_EQ(leader_.routes.asked, 0);
}

TEST_F(TwoControllers, ChangesGoToTheLeaderOverOneConnection) {
  for (int i = 0; i < 3; ++i) {
    TestResponse answer = client_.request("POST", "/v1/tenants", "{}", {{"Idempotency-Key", "k"}});
    EXPECT_EQ(answer.body, "POST {} from 127.0.0.1");
    EXPECT_EQ(answer.headers["etag"], "k");
    EXPECT_EQ(answer.headers["content-type"], "text/plain");
    EXPECT_EQ(answer.headers["esaas-role"], "leader");
  }
  EXPECT_EQ(standby_.routes.asked, 0);
  EXPECT_EQ(leader_.server.connections(), 1U);
}

TEST_F(TwoControllers, TheLeaderAnswersWhatAStandbyCannotKnowOrWouldRefuse) {
  EXPECT_EQ(who_answers("/v1/clusters/x/shards"), "a");
  EXPECT_EQ(client_.request("GET", "/v1/exports/usage").body, "piecepiece");
  standby_.refuse(1, {ErrorCode::kUnauthenticated, "a token that is newer than the copy"});
  EXPECT_EQ(who_answers("/v1/clusters"), "a");
  standby_.peers.current = false;
  EXPECT_EQ(who_answers("/v1/clusters"), "a");
  EXPECT_EQ(who_answers("/readyz"), "b");
}

TEST_F(TwoControllers, WithoutALeaderReadsGoOnAndChangesAreRefused) {
  standby_.peers.leader_port = 0;
  standby_.peers.current = false;
  EXPECT_EQ(who_answers("/v1/fleet"), "b");
  TestResponse refused = client_.request("DELETE", "/v1/clusters/x");
  EXPECT_EQ(refused.status, 503U);
  EXPECT_EQ(refused.problem_rule(), "no_leader");
  EXPECT_EQ(refused.headers["retry-after"], "1");
  standby_.refuse(1, {ErrorCode::kInvalidArgument, "the log ends earlier", "from", "within_the_log"});
  EXPECT_EQ(client_.request("GET", "/v1/events").status, 503U) << "a stream is to come back";
}

TEST_F(TwoControllers, ALeaderToldOfAnEventThatItHasNotConfirmedYetAsksTheReaderBack) {
  leader_.refuse(3, {ErrorCode::kInvalidArgument, "the log ends earlier", "from", "within_the_log"});
  TestClient reader(leader_.server.port());
  EXPECT_EQ(reader.request("GET", "/v1/events", "", {{"Last-Event-ID", "1"}}).status, 503U);
  EXPECT_EQ(reader.request("GET", "/v1/events", "", {{"Last-Event-ID", "9999999"}}).status, 400U);
  EXPECT_EQ(reader.request("GET", "/v1/events?from=5").status, 400U);
}

TEST_F(TwoControllers, WhatNeitherCanAnswerIsRefusedInTheLeadersWords) {
  leader_.refuse(1, {ErrorCode::kUnavailable, "no node runs", "", "cluster_is_silent"});
  standby_.refuse(1, loop::no_leader());
  EXPECT_EQ(client_.request("GET", "/v1/clusters/x/shards").problem_rule(), "cluster_is_silent");
}

TEST_F(TwoControllers, ALeaderWithoutItsLeaseAnswersNothing) {
  leader_.peers.current = false;
  EXPECT_EQ(TestClient(leader_.server.port()).request("GET", "/v1/clusters").problem_rule(), "no_leader");
  EXPECT_EQ(who_answers("/v1/fleet"), "b");
  EXPECT_EQ(leader_.routes.asked, 0);
}

TEST_F(TwoControllers, AChangeThatASilentLeaderHasIsGivenUpWithItsLease) {
  auto answer = std::async(std::launch::async, [&] { return client_.request("POST", "/hang"); });
  while (leader_.routes.asked == 0) std::this_thread::yield();
  standby_.peers.leader_port = 0;
  const TestResponse unknown = answer.get();
  EXPECT_EQ(unknown.status, 503U);
  EXPECT_EQ(unknown.problem_rule(), "outcome_unknown");
}

TEST_F(TwoControllers, OnlyTheKeyVouchesForAnAddress) {
  http::Request request;
  request.target = "/v1/clusters";
  const auto ask = [&](const Node& node, const PeerLink& link, const std::string& target) {
    return TestClient(node.server.port())
        .request("GET", target, "",
                 {{kPeerHeader, link.vouch("192.0.2.7", request.target, request.authorization, request.cookie)}});
  };
  EXPECT_EQ(ask(leader_, leader_.link, request.target).body, "GET  from 192.0.2.7");
  EXPECT_EQ(ask(leader_, PeerLink(Keys{}), request.target).status, 403U);
  EXPECT_EQ(ask(leader_, leader_.link, "/v1/tokens").status, 403U);
  EXPECT_EQ(ask(standby_, leader_.link, request.target).problem_rule(), "no_leader") << "it is not forwarded again";
  standby_.peers.current = false;
  EXPECT_EQ(client_.request("GET", "/seed").headers["content-type"], "text/plain")
      << "a standby fetches no seed for a client";
}

TEST_F(TwoControllers, ASeedIsTheLogWithItsSnapshots) {
  ASSERT_TRUE(leader_.log->append(store::testing::SampleEvents().batch(20'000)));
  std::filesystem::create_directory(store::snapshot_directory(leader_.directory.path()));
  ASSERT_TRUE(store::write_durably(store::snapshot_directory(leader_.directory.path()) / "one", "state"));
  const auto past_states = [&](const store::testing::TempDirectory& home) {
    return store::PastStates::open(*leader_.log, {.directory = store::past_directory(home.path())}).value();
  };
  ASSERT_EQ(past_states(leader_.directory)->keep_next(), true);
  const store::testing::TempDirectory fresh;
  const std::string url = standby_.peers.leader()->url;
  PeerLink stranger{Keys{}};
  EXPECT_THAT(fetch_seed(stranger, url, fresh.path(), [] { return true; }).error().detail, ::testing::HasSubstr("403"));
  ASSERT_TRUE(fetch_seed(standby_.link, url, fresh.path(), [] { return true; }));
  EXPECT_EQ(store::open_rocksdb_log({.directory = store::log_directory(fresh.path())}).value()->hash_of(20'000),
            leader_.log->hash_of(20'000));
  EXPECT_EQ(store::read_whole(store::snapshot_directory(fresh.path()) / "one"), "state");
  EXPECT_GT(past_states(fresh)->kept_seq(), 0U);
  const store::testing::TempDirectory stopped;
  EXPECT_FALSE(fetch_seed(standby_.link, url, stopped.path(), [] { return false; }));
  EXPECT_TRUE(std::filesystem::is_empty(stopped.path()));
}

TEST(Seed, IsTakenInAnyPiecesAndStaysInItsFolder) {
  const store::testing::TempDirectory directory;
  SeedUnpacker unpacker(directory.path());
  for (const char byte : std::string("3 log/db/a\nx\ny0 snapshots/b\nend\n")) ASSERT_TRUE(unpacker.take({&byte, 1}));
  EXPECT_TRUE(unpacker.is_whole());
  EXPECT_EQ(store::read_whole(directory.path() / "log/db/a"), "x\ny");
  for (const char* line :
       {"1 ../a\n", "1 log/db/../../a\n", "1 snapshots/..\n", "1 secrets/key\n", "-1 past/a\n", "past/a\n"}) {
    EXPECT_FALSE(SeedUnpacker(directory.path()).take(line)) << line;
  }
  EXPECT_FALSE(SeedUnpacker(directory.path()).take(std::string(1'000, '1')));
}

TEST_F(TwoControllers, TheCommandLinePassesOverADeadControllerAndRepeatsWithOneKey) {
  standby_.server.stop();
  leader_.refuse(2, loop::outcome_unknown());
  cli::Client client({address_of(standby_), address_of(leader_)}, "", "");
  const auto reply = client.send({.method = "POST", .target = "/v1/tenants"});
  EXPECT_EQ(reply->status, 200U);
  EXPECT_EQ(reply->etag.size(), 32U);
  EXPECT_EQ(leader_.routes.asked, 3);
  EXPECT_EQ(cli::parse_servers("http://a:1, https://b")->at(1).port, 443);
  EXPECT_FALSE(cli::parse_servers("http://a:1,"));
}

TEST_F(TwoControllers, TheCommandLineNeverRepeatsWhatMayHaveBeenAppliedWithoutAKey) {
  cli::Client client({address_of(leader_)}, "", "");
  leader_.refuse(1, loop::no_leader());
  EXPECT_EQ(client.send({.method = "POST", .target = "/v1/tokens"})->status, 200U);
  leader_.refuse(1, loop::outcome_unknown());
  const auto unknown = client.send({.method = "POST", .target = "/v1/tokens"});
  EXPECT_EQ(unknown->status, 503U);
  const Error told = cli::expect_success(*unknown).error();
  EXPECT_EQ(told.rule, "outcome_unknown");
  EXPECT_TRUE(told.detail.contains("esaas audit") && !told.detail.contains("Idempotency-Key")) << told.detail;
}

}  // namespace
}  // namespace esaas::api
