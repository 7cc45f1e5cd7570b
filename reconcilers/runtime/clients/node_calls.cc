#include "reconcilers/runtime/clients/node_calls.h"

#include <fmt/format.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <deque>
#include <utility>

#include "core/base/assert.h"
#include "reconcilers/engines/rest/observation_parser.h"

namespace esaas::es {
namespace {

namespace asio = boost::asio;

/// With the TLS handshake. A machine that is up accepts a connection however busy its engine is.
constexpr Duration kConnectTimeout = std::chrono::seconds{5};
constexpr std::size_t kQueuedAtOnce = 12;

std::string_view verb_of(http_client::Step step) {
  switch (step) {
    case http_client::Step::kResolve: return "resolve";
    case http_client::Step::kConnect:
    case http_client::Step::kHandshake: return "connect to";
    case http_client::Step::kSend: return "ask";
    case http_client::Step::kHead:
    case http_client::Step::kBody: break;
  }
  return "read the answer of";
}

Result<RequestAnswer> result_of(http_client::Outcome<http_client::Answer> outcome, const http_client::Peer& peer) {
  if (outcome) return RequestAnswer{static_cast<unsigned>(outcome->head.status), std::move(outcome->body)};
  const http_client::Failure& failure = outcome.error();
  std::string detail = fmt::format("{} {}: {}", verb_of(failure.step), peer.to_string(), failure.why);
  if (failure.step >= http_client::Step::kSend) return fail(failure.code(), std::move(detail));
  return fail(ErrorCode::kUnavailable, std::move(detail), "", std::string(kNotSent));
}

http_client::Request http_request_of(const Target& target, const SettingRequest& asked) {
  http_client::Request request{asked.method, target.prefix + asked.path, {}, asked.body};
  if (!request.body.empty()) request.headers.emplace_back("Content-Type", "application/json");
  if (!target.authorization.empty()) request.headers.emplace_back("Authorization", target.authorization);
  return request;
}

}  // namespace

struct NodeCalls::Shared {
  Shared(asio::io_context& context, std::shared_ptr<http_client::ConnectionPool> kept, Target to, Duration each)
      : io(context), pool(std::move(kept)), target(std::move(to)), timeout(each), signal(context) {}

  /// Holds the call only between waits, so that its owner can abandon it.
  static asio::awaitable<void> perform(std::shared_ptr<Shared> self, std::weak_ptr<NodeCall> weak, bool may_reuse) {
    CallPtr call = weak.lock();
    if (!call) co_return;
    const http_client::Peer peer{call->node.host, static_cast<std::uint16_t>(call->node.port)};
    const http_client::ConnectionPool::Key key{call->node.host, call->node.port, self->target.tls};
    http_client::Request request = http_request_of(self->target, call->request);
    auto connection = may_reuse ? self->pool->take(key) : nullptr;
    const bool is_reused = connection != nullptr;
    if (!is_reused) connection = std::make_shared<http_client::Connection>(self->io, self->target.tls.get());
    std::exchange(call, nullptr)->connection = connection;

    http_client::Outcome<http_client::Answer> outcome;
    if (!is_reused) {
      connection->set_deadline(SteadyClock::now() + std::min(self->timeout, kConnectTimeout));
      const auto opened = co_await connection->open(peer);
      if (!opened) outcome = std::unexpected(opened.error());
    }
    if (outcome) {
      connection->set_deadline(SteadyClock::now() + self->timeout);
      outcome = co_await connection->exchange(std::move(request), self->target.body_bytes_max);
    }
    call = weak.lock();
    if (!call) co_return;
    call->connection = nullptr;
    if (outcome) call->answered_on = connection;
    if (outcome) self->pool->put(key, std::move(connection));
    // From 8.x on the root is a module, which small builds lack.
    const bool lacks_root = outcome && outcome->head.status == 405 && call->request.path == kRootPath;
    if (lacks_root) call->request.path = kLocalMasterPath;
    // The peer may close an idle connection just as it is reused.
    const bool was_closed = !outcome && is_reused && !outcome.error().is_late && call->request.method == "GET";
    if (lacks_root || was_closed) {
      call = nullptr;
      co_return co_await perform(self, weak, lacks_root);
    }
    call->result = result_of(std::move(outcome), peer);
    self->signal.cancel();
  }

  static asio::awaitable<void> work_off_queue(std::shared_ptr<Shared> self) {
    while (!self->queue.empty()) {
      const std::weak_ptr<NodeCall> next = std::move(self->queue.front());
      self->queue.pop_front();
      co_await perform(self, next, true);
    }
    --self->workers;
  }

  /// Returns when any call ends, or at `until`.
  asio::awaitable<void> sleep(SteadyClock::time_point until) {
    boost::system::error_code cancelled;
    signal.expires_at(until);
    co_await signal.async_wait(asio::redirect_error(asio::use_awaitable, cancelled));
  }

  asio::io_context& io;
  std::shared_ptr<http_client::ConnectionPool> pool;
  Target target;
  Duration timeout;
  asio::steady_timer signal;
  std::deque<std::weak_ptr<NodeCall>> queue;
  std::size_t workers = 0;
};

NodeCall::~NodeCall() {
  if (connection) connection->close();
}

NodeCalls::NodeCalls(asio::io_context& io, std::shared_ptr<http_client::ConnectionPool> pool, Target target,
                     Duration timeout)
    : shared_(std::make_shared<Shared>(io, std::move(pool), std::move(target), timeout)) {}

const Target& NodeCalls::target() const { return shared_->target; }

CallPtr NodeCalls::start(const Endpoint& node, SettingRequest request) {
  auto call = std::make_shared<NodeCall>(node, std::move(request));
  asio::co_spawn(shared_->io, Shared::perform(shared_, call, true), must_not_throw);
  return call;
}

CallPtr NodeCalls::enqueue(const Endpoint& node, SettingRequest request) {
  auto call = std::make_shared<NodeCall>(node, std::move(request));
  shared_->queue.push_back(call);
  if (shared_->workers < kQueuedAtOnce) {
    ++shared_->workers;
    asio::co_spawn(shared_->io, Shared::work_off_queue(shared_), must_not_throw);
  }
  return call;
}

asio::awaitable<void> NodeCalls::wait(CallPtr call, SteadyClock::time_point until) {
  while (!call->result && SteadyClock::now() < until) co_await shared_->sleep(until);
}

asio::awaitable<Race> NodeCalls::race(std::vector<Endpoint> nodes, std::string_view path, Duration hedge, Check check) {
  Race race;
  race.error.code = ErrorCode::kUnavailable;
  race.error.detail = "The cluster has no node to ask.";
  const auto end = SteadyClock::now() + shared_->timeout;
  hedge = std::min(hedge, shared_->timeout / 2);
  std::vector<CallPtr> calls(nodes.size());
  std::size_t turns = 0;
  for (auto next = SteadyClock::now();;) {
    for (CallPtr& slot : calls) {
      if (!slot || !slot->result) continue;
      const CallPtr call = std::exchange(slot, nullptr);
      const auto body = body_of(*call->result);
      const Result<void> accepted = body ? check(call->node, *body) : std::unexpected(body.error());
      if (accepted) {
        race.winner = call;
        co_return race;
      }
      // An answer says more than a node that is not there.
      if (!race.responder) race.error = accepted.error();
      if (!race.responder && call->result->has_value()) race.responder = call->node;
    }
    const bool is_waiting = std::ranges::any_of(calls, [](const CallPtr& call) { return call != nullptr; });
    if (!is_waiting && turns >= nodes.size()) co_return race;
    if (SteadyClock::now() >= end) break;
    if (!is_waiting || SteadyClock::now() >= next) {
      // While one node is silent, those that failed are asked again: they may have elected a master since.
      const std::size_t last = std::min(2 * turns + 1, turns < nodes.size() ? nodes.size() : turns + nodes.size());
      for (; turns < last; ++turns) {
        if (CallPtr& slot = calls[turns % nodes.size()]; !slot) slot = get(nodes[turns % nodes.size()], path);
      }
      next = SteadyClock::now() + (turns < nodes.size() ? hedge : std::max(hedge, 2 * kConnectTimeout));
      continue;
    }
    const auto until = std::min(next, end);
    co_await shared_->sleep(until);
  }
  race.error.code = ErrorCode::kDeadlineExceeded;
  race.error.detail = fmt::format("no answer in time: no node answered within {}", to_text(shared_->timeout));
  co_return race;
}

void must_not_throw(const std::exception_ptr& failure) {
  ESAAS_ASSERT(failure == nullptr, "a call of the Elasticsearch client threw");
}

}  // namespace esaas::es
