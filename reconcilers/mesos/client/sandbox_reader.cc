#include "reconcilers/mesos/client/sandbox_reader.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/base/redaction.h"
#include "reconcilers/mesos/client/http_transport.h"
#include "reconcilers/mesos/protocol/agent_files.h"

namespace esaas::mesos {
namespace {

namespace asio = boost::asio;
using Clock = std::chrono::steady_clock;
using Agents = wire::master::Response::GetAgents;
using agent_files::Address;

/// Beside the file's bytes an answer holds a few numbers.
constexpr std::size_t kAnswerOverhead = 1024;

using Addresses = std::map<std::string, Address>;  // by agent

Addresses addresses_of(const Agents& agents) {
  Addresses addresses;
  for (const auto& agent : agents.agents()) {
    if (auto address = agent_files::address_of(agent.pid()))
      addresses.emplace(agent.agent_info().id().value(), std::move(*address));
  }
  return addresses;
}

/// What was cut off in the middle of a line begins with the next one.
std::string from_line_begin(const std::string& text) {
  const auto end = text.find('\n');
  return end == std::string::npos ? text : text.substr(end + 1);
}

}  // namespace

/// Outlives the SandboxReader for as long as a coroutine holds it; `ended_` from then on.
class SandboxReader::Impl : public std::enable_shared_from_this<SandboxReader::Impl> {
 public:
  Impl(asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader, Limits limits)
      : io_(io), master_(master), leader_(std::move(leader)), limits_(limits), timer_(io) {}

  void read(SandboxTask task, Done done) {
    if (queue_.size() >= limits_.queued_max) {
      Error full{ErrorCode::kResourceExhausted, fmt::format("{} log reads are already pending", queue_.size())};
      asio::post(io_, [self = shared_from_this(), done = std::move(done), full = std::move(full)] {
        if (!self->ended_) done(std::unexpected(full));
      });
      return;
    }
    queue_.push_back({std::move(task), std::move(done), ++queued_});
    if (std::exchange(running_, true)) return;
    asio::post(io_, [self = shared_from_this()] { self->begin_front(); });
  }

  void end() {
    ended_ = true;
    queue_.clear();
    timer_.cancel();
    if (transport_) transport_->close();
  }

 private:
  struct Entry {
    SandboxTask task;
    Done done;
    std::uint64_t number = 0;
  };

  void begin_front() {
    if (ended_) return;
    if (queue_.empty()) {
      running_ = false;
      return;
    }
    const std::string& agent = queue_.front().task.agent_id;
    const auto silent = silent_until_.find(agent);
    if (silent != silent_until_.end() && Clock::now() < silent->second) {
      return finish_front(fail(ErrorCode::kUnavailable, fmt::format("agent {} did not answer a moment ago", agent)));
    }
    // Agents come and go, but seldom move: they are asked for anew when one is not known or did not answer. The list
    // is as long as the fleet, so one serves all reads that waited when it was asked for.
    const auto known = addresses_.find(agent);
    const bool is_list_newer = queue_.front().number <= listed_through_;
    if (known != addresses_.end() && (is_list_newer || !doubted_.contains(agent))) return ask(known->second);
    if (!is_list_newer) return list_agents();
    finish_front(fail(ErrorCode::kNotFound, fmt::format("the master does not report the address of agent {}", agent)));
  }

  void list_agents() {
    master_.ask_agents<Addresses>(&addresses_of,
                                  [weak = weak_from_this(), through = queued_](Result<Addresses> listed) {
                                    const auto self = weak.lock();
                                    if (!self || self->ended_) return;
                                    if (!listed) return self->finish_front(std::unexpected(listed.error()));
                                    self->addresses_ = std::move(*listed);
                                    self->listed_through_ = through;
                                    self->doubted_.clear();
                                    self->begin_front();
                                  });
  }

  void ask(const Address& address) {
    const auto access = leader_();
    if (!access) return finish_front(fail(ErrorCode::kUnavailable, "no leading master is known"));
    asio::co_spawn(io_, run(shared_from_this(), address, *access), asio::detached);
  }

  static asio::awaitable<void> run(std::shared_ptr<Impl> self, Address address, MasterAccess access) {
    const auto deadline = Clock::now() + self->limits_.answer_timeout;
    self->transport_ = std::make_shared<HttpTransport>(self->io_, access.tls);
    self->arm(deadline);
    const SandboxTask task = self->queue_.front().task;
    const std::string& agent = task.agent_id;
    auto log = co_await self->read_both(task, address, access.credentials);
    self->timer_.cancel();
    if (self->ended_) co_return;
    if (!log && Clock::now() >= deadline) {
      log = fail(ErrorCode::kDeadlineExceeded,
                 fmt::format("agent {} at {} does not answer in time", agent, address.endpoint.to_string()));
    }
    const bool is_silent =
        !log && (log.error().code == ErrorCode::kUnavailable || log.error().code == ErrorCode::kDeadlineExceeded);
    if (is_silent) {
      self->silent_until_[agent] = Clock::now() + self->limits_.silence;
      self->doubted_.insert(agent);
    } else {
      self->silent_until_.erase(agent);
    }
    self->finish_front(log);
  }

  asio::awaitable<Result<SandboxLog>> read_both(const SandboxTask& task, const Address& address,
                                                const std::optional<Credentials>& credentials) {
    auto out =
        co_await read_end(agent_files::sandbox_file(task.framework_id, task.task_id, "stdout"), address, credentials);
    if (!out) co_return std::unexpected(out.error());
    auto err =
        co_await read_end(agent_files::sandbox_file(task.framework_id, task.task_id, "stderr"), address, credentials);
    if (!err) co_return std::unexpected(err.error());
    co_return SandboxLog{.out = without_tokens(*out), .err = without_tokens(*err)};
  }

  /// A short file comes with the first answer; of a longer one that tells the size.
  asio::awaitable<Result<std::string>> read_end(std::string path, const Address& address,
                                                const std::optional<Credentials>& credentials) {
    agent_files::Call call = agent_files::read_file(path, 0, limits_.bytes_max);
    auto part = co_await read_part(address, call, credentials);
    if (!part) co_return std::unexpected(part.error());
    if (part->size() <= limits_.bytes_max) co_return std::move(*part->mutable_data());
    call = agent_files::read_file(path, part->size() - limits_.bytes_max, limits_.bytes_max);
    part = co_await read_part(address, call, credentials);
    if (!part) co_return std::unexpected(part.error());
    co_return from_line_begin(part->data());
  }

  asio::awaitable<Result<agent_files::Response::ReadFile>> read_part(const Address& address,
                                                                     const agent_files::Call& call,
                                                                     const std::optional<Credentials>& credentials) {
    const auto transport = transport_;
    if (!transport->reusable()) {
      const auto opened = co_await transport->open(address.endpoint);
      if (!opened) {
        co_return fail(opened.error().code,
                       fmt::format("agent at {}: {}", address.endpoint.to_string(), opened.error().detail));
      }
    }
    auto request = make_request(address.path, call.SerializeAsString(), credentials);
    const auto answer = co_await transport->exchange_whole(std::move(request), limits_.bytes_max + kAnswerOverhead);
    if (!answer) co_return std::unexpected(answer.error());
    co_return agent_files::read_answer(answer->status, answer->text);
  }

  void arm(Clock::time_point deadline) {
    timer_.expires_at(deadline);
    timer_.async_wait([weak = std::weak_ptr<HttpTransport>(transport_)](const boost::system::error_code& ec) {
      if (ec) return;
      if (const auto transport = weak.lock()) transport->close();
    });
  }

  void finish_front(const Result<SandboxLog>& log) {
    const Entry entry = std::move(queue_.front());
    queue_.pop_front();
    transport_.reset();
    asio::post(io_, [self = shared_from_this()] { self->begin_front(); });
    entry.done(log);
  }

  asio::io_context& io_;
  OperatorClient& master_;
  OperatorClient::Leader leader_;
  Limits limits_;
  asio::steady_timer timer_;
  std::shared_ptr<HttpTransport> transport_;
  Addresses addresses_;
  std::set<std::string> doubted_;                          ///< agents that were silent at their address
  std::uint64_t queued_ = 0;                               ///< reads so far
  std::uint64_t listed_through_ = 0;                       ///< reads before the newest list was asked for
  std::map<std::string, Clock::time_point> silent_until_;  ///< by agent
  std::deque<Entry> queue_;                                ///< the front is being read while running_
  bool running_ = false;
  bool ended_ = false;
};

SandboxReader::SandboxReader(asio::io_context& io, OperatorClient& master, OperatorClient::Leader leader, Limits limits)
    : impl_(std::make_shared<Impl>(io, master, std::move(leader), limits)) {}

SandboxReader::~SandboxReader() { impl_->end(); }

void SandboxReader::read(SandboxTask task, Done done) { impl_->read(std::move(task), std::move(done)); }

}  // namespace esaas::mesos
