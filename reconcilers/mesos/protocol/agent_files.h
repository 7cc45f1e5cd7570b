#pragma once
// What the operator API of an agent is asked about the files of a task's sandbox, and what its answers mean. Pure; any
// thread.
//
// A command task has an executor of its own whose id is the task's, so that the latest run of that executor is the
// task.

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "reconcilers/mesos/endpoint.h"
#include "reconcilers/mesos/wire/agent.pb.h"

namespace esaas::mesos::agent_files {

using wire::agent::Call;
using wire::agent::Response;

/// Where an agent takes calls.
struct Address {
  Endpoint endpoint;
  std::string path;  ///< "/slave(1)/api/v1"

  friend bool operator==(const Address&, const Address&) = default;
};

/// From the `pid` of GET_AGENTS, such as "slave(1)@10.0.0.1:5051". kInvalidArgument: it is none.
Result<Address> address_of(std::string_view pid);

/// The virtual path of a file in the sandbox of a command task.
std::string sandbox_file(std::string_view framework_id, std::string_view task_id, std::string_view name);

/// `length` 0 asks for the file's size alone.
Call read_file(std::string path, std::uint64_t offset, std::uint64_t length);

/// The answer to READ_FILE. kNotFound: there is no such file, or no longer. Other refusals carry the agent's own words:
/// kUnauthenticated, kPermissionDenied, kInvalidArgument, kUnavailable (it recovers). kDataLoss: the body is no
/// Response of that type.
Result<Response::ReadFile> read_answer(int status, std::string_view body);

}  // namespace esaas::mesos::agent_files
