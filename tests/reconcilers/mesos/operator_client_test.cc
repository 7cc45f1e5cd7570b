// The operator API over real sockets on the loopback, and what its answers mean.

#include "reconcilers/mesos/client/operator_client.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reconcilers/mesos/client/sandbox_reader.h"
#include "reconcilers/mesos/wire/agent.pb.h"
#include "tests/reconcilers/mesos/fake_master.h"

namespace esaas::mesos {
namespace {

using std::chrono::milliseconds;
using testing::FakeMaster;
using ::testing::HasSubstr;
using Response = wire::master::Response;

wire::quota::QuotaConfig quota() {
  wire::quota::QuotaConfig config;
  config.set_role("es-shop");
  return config;
}

TEST(OperatorCalls, EachStatusHasItsMeaning) {
  const auto code = [](int status) {
    return operator_calls::read_answer(operator_calls::get_quota(), status, "why\n").error().code;
  };
  EXPECT_EQ(code(307), ErrorCode::kUnavailable);
  EXPECT_EQ(code(400), ErrorCode::kInvalidArgument);
  EXPECT_EQ(code(401), ErrorCode::kUnauthenticated);
  EXPECT_EQ(code(403), ErrorCode::kPermissionDenied);
  EXPECT_EQ(code(409), ErrorCode::kConflict);
  EXPECT_EQ(code(503), ErrorCode::kUnavailable);
  EXPECT_EQ(code(500), ErrorCode::kInternal);
  EXPECT_EQ(operator_calls::read_answer(operator_calls::get_quota(), 400, "why\n").error().detail,
            "GET_QUOTA was answered with status 400: why ");
}

TEST(OperatorCalls, AnEmptyBodyIsAnEmptyResponseAndNonsenseIsNone) {
  EXPECT_TRUE(operator_calls::read_answer(operator_calls::update_quota(quota()), 200, "").has_value());
  EXPECT_EQ(operator_calls::read_answer(operator_calls::get_agents(), 200, "\xff\xff").error().code,
            ErrorCode::kDataLoss);
}

class OperatorClientTest : public ::testing::Test {
 protected:
  OperatorClient client(OperatorClient::Limits limits = {}) {
    return {io_, [this] { return leader_; }, limits};
  }

  void run_until(const std::function<bool()>& done) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(10);
    while (!done() && std::chrono::steady_clock::now() < end) {
      io_.restart();
      io_.run_one_for(milliseconds(20));
    }
    ASSERT_TRUE(done());
  }

  boost::asio::io_context io_;
  FakeMaster master_{io_};
  std::optional<MasterAccess> leader_ = MasterAccess{master_.endpoint(), Credentials{"esaas", "secret"}, nullptr};
};

TEST_F(OperatorClientTest, AsksWithTheSchedulersCredentialsOnOneConnection) {
  Response response;
  response.set_type(Response::GET_AGENTS);
  auto& agent = *response.mutable_get_agents()->add_agents();
  agent.mutable_agent_info()->set_hostname("127.0.0.11");
  agent.set_active(true);
  agent.set_version("1.11.0");
  master_.answer = [&](const FakeMaster::Call&) {
    return FakeMaster::Answer{.status = 200, .text = response.SerializeAsString()};
  };
  auto client = this->client();
  std::vector<std::string> hostnames;
  for (int i = 0; i < 2; ++i) {
    client.ask_agents<std::string>(
        [asker = std::this_thread::get_id()](const Response::GetAgents& agents) {
          EXPECT_NE(std::this_thread::get_id(), asker) << "a long list would hold up the controller";
          return agents.agents(0).agent_info().hostname();
        },
        [&](const Result<std::string>& name) { hostnames.push_back(name ? *name : name.error().detail); });
  }
  EXPECT_TRUE(hostnames.empty());
  run_until([&] { return hostnames.size() == 2; });
  EXPECT_EQ(hostnames[1], "127.0.0.11");
  ASSERT_EQ(master_.seen.size(), 2U);
  EXPECT_EQ(master_.seen[0].target, "/api/v1");
  EXPECT_EQ(master_.seen[0].content_type, "application/x-protobuf");
  EXPECT_EQ(master_.seen[0].authorization, "Basic ZXNhYXM6c2VjcmV0");
  EXPECT_TRUE(master_.seen[0].stream_id.empty());
  EXPECT_EQ(master_.seen[1].connection, 1);
}

TEST_F(OperatorClientTest, ARefusalComesInTheMastersWords) {
  master_.answer = [](const FakeMaster::Call&) {
    return FakeMaster::Answer{.status = 400, .text = "Invalid QuotaConfig: no"};
  };
  auto client = this->client();
  std::optional<Error> error;
  client.update_quota(quota(), [&](const Result<void>& outcome) { error = outcome.error(); });
  run_until([&] { return error.has_value(); });
  EXPECT_EQ(error->code, ErrorCode::kInvalidArgument);
  EXPECT_THAT(error->detail, HasSubstr("Invalid QuotaConfig: no"));
}

TEST_F(OperatorClientTest, WithoutALeaderItIsUnavailable) {
  leader_.reset();
  auto client = this->client();
  std::optional<Error> error;
  client.ask_quota([&](const Result<Response::GetQuota>& quotas) { error = quotas.error(); });
  run_until([&] { return error.has_value(); });
  EXPECT_EQ(error->code, ErrorCode::kUnavailable);
  EXPECT_TRUE(master_.seen.empty());
}

TEST_F(OperatorClientTest, NoAnswerIsADeadlineAndTheNextQuestionIsAsked) {
  master_.answer = [this](const FakeMaster::Call&) {
    return FakeMaster::Answer{.status = 200, .text = {}, .location = {}, .never = master_.seen.size() == 1};
  };
  auto client = this->client({.answer_timeout = milliseconds(100)});
  std::vector<std::optional<ErrorCode>> codes;
  const auto note = [&](const Result<void>& outcome) {
    codes.push_back(outcome ? std::nullopt : std::optional(outcome.error().code));
  };
  client.update_quota(quota(), note);
  run_until([&] { return codes.size() == 1; });
  EXPECT_EQ(codes[0], ErrorCode::kDeadlineExceeded);
  client.update_quota(quota(), note);
  run_until([&] { return codes.size() == 2; });
  EXPECT_EQ(codes[1], std::nullopt);
}

TEST_F(OperatorClientTest, TheQueueIsBounded) {
  leader_.reset();
  auto client = this->client({.queued_max = 1});
  std::vector<ErrorCode> codes;
  const auto note = [&](const Result<void>& outcome) { codes.push_back(outcome.error().code); };
  client.update_quota(quota(), note);
  client.update_quota(quota(), note);
  EXPECT_TRUE(codes.empty()) << "never from inside the question";
  run_until([&] { return codes.size() == 2; });
  EXPECT_THAT(codes, ::testing::UnorderedElementsAre(ErrorCode::kUnavailable, ErrorCode::kResourceExhausted));
}

TEST_F(OperatorClientTest, AClientThatIsGoneCallsNobody) {
  bool called = false;
  master_.answer = [](const FakeMaster::Call&) {
    return FakeMaster::Answer{.status = 200, .text = {}, .location = {}, .never = true};
  };
  {
    auto client = std::make_unique<OperatorClient>(io_, [this] { return leader_; });
    client->update_quota(quota(), [&](const Result<void>&) { called = true; });
    run_until([this] { return !master_.seen.empty(); });
  }
  io_.restart();
  io_.poll();  // what the destructor has cancelled is ready to run
  EXPECT_FALSE(called);
}

/// A master that is its own agent, whose task wrote `out_` and `err_`.
class SandboxReaderTest : public OperatorClientTest {
 protected:
  SandboxReaderTest() {
    master_.answer = [this](const FakeMaster::Call&) { return answer(master_.seen.back().target); };
  }

  FakeMaster::Answer answer(const std::string& target) {
    if (target != "/slave(1)/api/v1") {
      Response response;
      response.set_type(Response::GET_AGENTS);
      auto& agent = *response.mutable_get_agents()->add_agents();
      agent.mutable_agent_info()->set_hostname("127.0.0.11");
      agent.mutable_agent_info()->mutable_id()->set_value("agent-1");
      agent.set_active(true);
      agent.set_version("1.11.0");
      agent.set_pid("slave(1)@" + master_.endpoint().to_string());
      return {.status = 200, .text = response.SerializeAsString()};
    }
    if (agent_is_silent_) return {.never = true};
    const std::string& file = files_[read_++ % files_.size()];
    wire::agent::Response response;
    response.set_type(wire::agent::Response::READ_FILE);
    response.mutable_read_file()->set_size(size_ == 0 ? file.size() : size_);
    response.mutable_read_file()->set_data(file);
    return {.status = agent_status_, .text = agent_status_ == 200 ? response.SerializeAsString() : "no"};
  }

  std::vector<Result<SandboxLog>> read(SandboxReader& reader, const std::vector<std::string>& agents) {
    std::vector<Result<SandboxLog>> logs;
    for (const std::string& agent : agents) {
      reader.read({.framework_id = "fw-1", .agent_id = agent, .task_id = "t1"},
                  [&](const Result<SandboxLog>& log) { logs.push_back(log); });
    }
    EXPECT_TRUE(logs.empty()) << "never from inside the question";
    run_until([&] { return logs.size() == agents.size(); });
    return logs;
  }

  std::vector<std::string> files_ = {"out\n", "err\n"};
  std::size_t read_ = 0;
  std::uint64_t size_ = 0;
  int agent_status_ = 200;
  bool agent_is_silent_ = false;
  OperatorClient operator_{io_, [this] { return leader_; }};
};

TEST_F(SandboxReaderTest, ReadsWhatATaskWroteWithTheMastersCredentials) {
  SandboxReader reader(io_, operator_, [this] { return leader_; });
  const auto logs = read(reader, {"agent-1", "agent-1"});
  ASSERT_TRUE(logs[0]) << logs[0].error().detail;
  EXPECT_EQ(logs[0]->out, "out\n");
  EXPECT_EQ(logs[1]->err, "err\n");
  ASSERT_EQ(master_.seen.size(), 5U) << "where agents listen is asked for once";
  EXPECT_EQ(master_.seen[4].target, "/slave(1)/api/v1");
  EXPECT_EQ(master_.seen[4].authorization, "Basic ZXNhYXM6c2VjcmV0");
}

TEST_F(SandboxReaderTest, OfALongFileItReadsTheEndFromALinesBegin) {
  files_ = {"begin", "of a line\nlast\n"};
  size_ = 1'000'000;
  SandboxReader reader(io_, operator_, [this] { return leader_; });
  const auto logs = read(reader, {"agent-1"});
  ASSERT_TRUE(logs[0]) << logs[0].error().detail;
  EXPECT_EQ(logs[0]->out, "last\n");
  EXPECT_EQ(master_.seen.size(), 5U);
}

TEST_F(SandboxReaderTest, WhoRefusesOrIsNotThereIsToldAsSuch) {
  agent_status_ = 403;
  SandboxReader reader(io_, operator_, [this] { return leader_; });
  const auto logs = read(reader, {"agent-1", "agent-2"});
  EXPECT_EQ(logs[0].error().code, ErrorCode::kPermissionDenied);
  EXPECT_EQ(logs[1].error().code, ErrorCode::kNotFound);
}

TEST_F(SandboxReaderTest, OneListOfAgentsServesAllReadsThatWaitedForIt) {
  SandboxReader reader(io_, operator_, [this] { return leader_; });
  for (const auto& log : read(reader, {"lost-1", "lost-2", "lost-1"}))
    EXPECT_EQ(log.error().code, ErrorCode::kNotFound);
  EXPECT_EQ(master_.seen.size(), 1U);
  read(reader, {"lost-1"});
  EXPECT_EQ(master_.seen.size(), 2U) << "it may have come back since";
}

TEST_F(SandboxReaderTest, AnAgentThatWasSilentIsLookedUpAgain) {
  agent_is_silent_ = true;
  SandboxReader reader(io_, operator_, [this] { return leader_; },
                       {.answer_timeout = milliseconds(500), .silence = milliseconds(0)});
  EXPECT_FALSE(read(reader, {"agent-1"})[0]);
  agent_is_silent_ = false;
  EXPECT_TRUE(read(reader, {"agent-1"})[0]);
  EXPECT_EQ(std::ranges::count(master_.seen, "/api/v1", &FakeMaster::Seen::target), 2);
}

TEST_F(SandboxReaderTest, ASilentAgentIsWaitedForOnceAndLeftAloneForAWhile) {
  agent_is_silent_ = true;
  SandboxReader reader(io_, operator_, [this] { return leader_; }, {.answer_timeout = milliseconds(100)});
  const auto logs = read(reader, {"agent-1", "agent-1", "agent-1"});
  EXPECT_EQ(logs[0].error().code, ErrorCode::kDeadlineExceeded);
  EXPECT_EQ(logs[1].error().code, ErrorCode::kUnavailable);
  EXPECT_EQ(logs[2].error().code, ErrorCode::kUnavailable);
  EXPECT_EQ(master_.seen.size(), 2U);
}

TEST_F(SandboxReaderTest, AReaderThatIsGoneCallsNobody) {
  agent_is_silent_ = true;
  bool called = false;
  {
    SandboxReader reader(io_, operator_, [this] { return leader_; });
    reader.read({.framework_id = "fw-1", .agent_id = "agent-1", .task_id = "t1"},
                [&](const Result<SandboxLog>&) { called = true; });
    run_until([this] { return master_.seen.size() == 2; });
  }
  io_.restart();
  io_.poll();  // what the destructor has cancelled is ready to run
  EXPECT_FALSE(called);
}

}  // namespace
}  // namespace esaas::mesos
