#pragma once
// BlockingClient: requests to one cluster for threads that wait for the answer, on kept connections. Thread-safe.

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "reconcilers/runtime/clients/elasticsearch.h"

namespace esaas::es {

class BlockingClient {
 public:
  explicit BlockingClient(Target target) : target_(std::move(target)) {}

  /// As Client::request. Returns nothing if `is_stopped` became true first.
  std::optional<Result<RequestAnswer>> request(SettingRequest request, Duration timeout,
                                               const std::atomic<bool>& is_stopped) {
    constexpr std::chrono::milliseconds kStopCheck{50};
    std::optional<Result<RequestAnswer>> answer;
    std::unique_ptr<Session> session = take();
    // Closes connections whose idle time ran out while nobody ran the context.
    session->io.restart();
    session->io.poll();
    session->io.restart();
    session->client.request(target_, std::move(request), timeout,
                            [&](Result<RequestAnswer> got) { answer = std::move(got); });
    while (!answer && !is_stopped) session->io.run_one_for(kStopCheck);
    const std::scoped_lock lock(mutex_);
    if (answer) idle_.push_back(std::move(session));
    return answer;
  }

 private:
  /// Used by one thread at a time.
  struct Session {
    boost::asio::io_context io{1};
    Client client{io, {}};
  };

  std::unique_ptr<Session> take() {
    const std::scoped_lock lock(mutex_);
    if (idle_.empty()) return std::make_unique<Session>();
    std::unique_ptr<Session> session = std::move(idle_.back());
    idle_.pop_back();
    return session;
  }

  const Target target_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<Session>> idle_;
};

}  // namespace esaas::es
