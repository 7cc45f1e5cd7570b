// What an agent is asked about a task's sandbox, and what its answers mean.
#include "reconcilers/mesos/protocol/agent_files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace esaas::mesos::agent_files {
namespace {

using ::testing::HasSubstr;

TEST(AgentFiles, AnAgentsPidSaysWhereItTakesCalls) {
  const auto address = address_of("slave(1)@10.0.0.1:5051");
  ASSERT_TRUE(address);
  EXPECT_EQ(*address, (Address{.endpoint = {.host = "10.0.0.1", .port = 5051}, .path = "/slave(1)/api/v1"}));
  for (const char* pid : {"", "slave(1)", "@10.0.0.1:5051", "slave(1)@10.0.0.1", "a b\r\n@10.0.0.1:5051", "../x@h:1"}) {
    EXPECT_FALSE(address_of(pid)) << pid;
  }
}

TEST(AgentFiles, ACommandTaskIsTheLatestRunOfItsExecutor) {
  const Call call = read_file(sandbox_file("fw-0001", "task.search.data-0.17", "stderr"), 100, 50);
  EXPECT_EQ(call.type(), Call::READ_FILE);
  EXPECT_EQ(call.read_file().path(), "/frameworks/fw-0001/executors/task.search.data-0.17/runs/latest/stderr");
  EXPECT_EQ(call.read_file().offset(), 100U);
  EXPECT_EQ(call.read_file().length(), 50U);
}

TEST(AgentFiles, ARefusalHasItsMeaningAndTheAgentsWords) {
  const auto code = [](int status) { return read_answer(status, "no\n").error().code; };
  EXPECT_EQ(code(400), ErrorCode::kInvalidArgument);
  EXPECT_EQ(code(401), ErrorCode::kUnauthenticated);
  EXPECT_EQ(code(403), ErrorCode::kPermissionDenied);
  EXPECT_EQ(code(404), ErrorCode::kNotFound);
  EXPECT_EQ(code(503), ErrorCode::kUnavailable);
  EXPECT_THAT(read_answer(403, "not yours\n").error().detail, HasSubstr("status 403: not yours"));
  Response other;
  other.set_type(Response::GET_HEALTH);
  EXPECT_EQ(read_answer(200, other.SerializeAsString()).error().code, ErrorCode::kDataLoss);
  EXPECT_EQ(read_answer(200, "\xff\xff").error().code, ErrorCode::kDataLoss);
  Response file;
  file.set_type(Response::READ_FILE);
  file.mutable_read_file()->set_size(7);
  file.mutable_read_file()->set_data("text");
  EXPECT_EQ(read_answer(200, file.SerializeAsString())->data(), "text");
}

}  // namespace
}  // namespace esaas::mesos::agent_files
