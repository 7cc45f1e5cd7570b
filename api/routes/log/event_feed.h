#pragma once
// EventFeed: wakes event streams when the log has grown. A thread of its own reads the newest events once for all the
// streams that wait for them; a stream that is further behind reads the log itself. One entry per waiting stream.
// Thread-safe; the log outlives the feed, the feed the server.

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "api/http/exchange.h"
#include "store/log/event_log.h"

namespace esaas::api {

class EventFeed {
 public:
  struct Recent;  ///< recent_event.h
  using Recents = std::vector<std::shared_ptr<Recent>>;
  static constexpr std::size_t kRecentMax = 512;

  explicit EventFeed(store::EventLog& log);

  /// Calls `waker` once an event after `seq` is durable; false, and it is never called, when one is already. But a
  /// stream that `follows` also waits for events that the feed is about to read. A newer wait of the same `stream`
  /// replaces its older one.
  bool wake_after(std::uint64_t seq, bool follows, const void* stream, http::Exchange::Waker waker);
  /// Forgets a stream that ends.
  void forget(const void* stream);
  /// The events that follow `seq` without a gap. Empty when the feed does not hold the next one.
  [[nodiscard]] Recents after(std::uint64_t seq) const;

 private:
  struct Waiter {
    std::uint64_t seq;
    http::Exchange::Waker waker;
  };

  void run(const std::stop_token& stop);
  [[nodiscard]] std::uint64_t lowest_awaited() const;
  [[nodiscard]] Recents read(std::uint64_t after_seq, std::uint64_t last_seq) const;

  store::EventLog& log_;
  mutable std::mutex mutex_;
  std::condition_variable_any due_;
  std::map<const void*, Waiter> waiting_;
  std::deque<std::shared_ptr<Recent>> recent_;  // without a gap, up to read_seq_
  std::uint64_t read_seq_ = 0;
  std::jthread thread_;
  store::Tail::Subscription subscription_;  // last: ends first
};

}  // namespace esaas::api
