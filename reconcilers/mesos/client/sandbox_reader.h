#pragma once
// SandboxReader: reads the end of what a task wrote to stdout and stderr, from its agent. One agent is asked at a time,
// each with a deadline; one that was silent is left alone for a while. Nothing is asked twice here.
//
// Single-threaded, on the thread of the io_context. An answer comes from inside io_context::run, never from inside the
// question. Lifetime: the io_context and the OperatorClient outlive the reader, and whatever `leader` gives the TLS
// context of outlives the question. The reader may be destroyed at any time; nothing is called afterwards.

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>

#include "core/base/result.h"
#include "reconcilers/mesos/client/operator_client.h"

namespace esaas::mesos {

/// A command task, of the framework that launched it.
struct SandboxTask {
  std::string framework_id;
  std::string agent_id;
  std::string task_id;
};

/// The ends of both files, each from a line's begin unless the file has none before.
struct SandboxLog {
  std::string out;
  std::string err;
};

class SandboxReader {
 public:
  using Done = std::function<void(const Result<SandboxLog>&)>;

  struct Limits {
    std::chrono::milliseconds answer_timeout = std::chrono::seconds(10);  ///< of one agent, for both files
    std::chrono::milliseconds silence = std::chrono::seconds(30);  ///< an agent without an answer rests this long
    std::size_t queued_max = 1024;                                 ///< tasks that wait
    std::size_t bytes_max = std::size_t{64} << 10;                 ///< of each file
  };

  /// `master` tells where agents listen; they are spoken to with the credentials and the TLS of `leader`.
  SandboxReader(boost::asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader, Limits limits);
  SandboxReader(boost::asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader)
      : SandboxReader(io, master, std::move(leader), Limits{}) {}
  ~SandboxReader();
  SandboxReader(const SandboxReader&) = delete;
  SandboxReader& operator=(const SandboxReader&) = delete;

  /// Errors: those of agent_files::read_answer and OperatorClient::ask_agents. kNotFound: the sandbox is gone, or the
  /// master does not list the agent. kUnavailable, kDeadlineExceeded: the agent does not answer. kResourceExhausted:
  /// too many wait.
  void read(SandboxTask task, Done done);

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace esaas::mesos
