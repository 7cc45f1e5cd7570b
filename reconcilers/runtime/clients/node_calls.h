#pragma once
// NodeCalls: concurrent HTTP requests to the nodes of one cluster, on pooled connections. One thread, and one
// coroutine that waits.

#include <boost/asio/awaitable.hpp>

#include <chrono>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "reconcilers/runtime/clients/elasticsearch.h"
#include "reconcilers/runtime/http/connection_pool.h"

namespace esaas::es {

using SteadyClock = std::chrono::steady_clock;

/// One request. Destroying it closes its connection.
struct NodeCall {
  NodeCall(Endpoint to, SettingRequest asked) : node(std::move(to)), request(std::move(asked)) {}
  NodeCall(const NodeCall&) = delete;
  NodeCall& operator=(const NodeCall&) = delete;
  ~NodeCall();

  Endpoint node;
  SettingRequest request;
  SteadyClock::time_point began = SteadyClock::now();
  std::optional<Result<RequestAnswer>> result;  ///< empty while it is under way; any status is an answer
  std::shared_ptr<http_client::Connection> connection;
  std::weak_ptr<http_client::Connection> answered_on;
};
using CallPtr = std::shared_ptr<NodeCall>;

/// The outcome of asking several nodes the same question.
struct Race {
  CallPtr winner;                     ///< null: no answer was accepted
  Error error;                        ///< the reason then
  std::optional<Endpoint> responder;  ///< the first node that sent any answer
};

class NodeCalls {
 public:
  /// Each call has `timeout` for its answer, whatever the number of nodes.
  NodeCalls(boost::asio::io_context& io, std::shared_ptr<http_client::ConnectionPool> pool, Target target,
            Duration timeout);

  [[nodiscard]] const Target& target() const;

  CallPtr start(const Endpoint& node, SettingRequest request);
  CallPtr get(const Endpoint& node, std::string_view path) { return start(node, {"GET", std::string(path), {}}); }
  /// Like start, but only a few of these run at once.
  CallPtr enqueue(const Endpoint& node, SettingRequest request);

  /// Returns when the call has its result, or at `until`.
  boost::asio::awaitable<void> wait(CallPtr call, SteadyClock::time_point until = SteadyClock::time_point::max());

  /// GETs `path` from the first node. If that fails, or is silent for `hedge`, twice as many more are asked, and so on.
  /// Silent nodes are not abandoned, so a slow cluster answers in its own time and a hung node costs only `hedge`.
  using Check = std::function<Result<void>(const Endpoint&, std::string_view body)>;
  boost::asio::awaitable<Race> race(std::vector<Endpoint> nodes, std::string_view path, Duration hedge, Check check);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;  // with the calls under way
};

/// The completion handler of the client's coroutines.
void must_not_throw(const std::exception_ptr& failure);

}  // namespace esaas::es
