#pragma once
// Watchdog: notices from a thread of its own that another thread has stopped coming round (decision 0046). It counts
// its own ticks and not the clock, so a process that was paused as a whole is not taken for stuck. Thread-safe.

#include <atomic>
#include <functional>
#include <string>

#include "core/base/time.h"
#include "store/os/worker.h"

namespace esaas::loop {

class Watchdog {
 public:
  /// Told once, on the watchdog's thread, of the cluster that the thread was working on; "" for none.
  using GivenUp = std::function<void(const std::string& cluster)>;

  /// The thread is stuck after `patience` without a sign, and given up after twice that.
  Watchdog(Duration patience, GivenUp given_up);

  /// A sign of life. The thread is watched from the first one on.
  void beat() { silent_ticks_.store(0, std::memory_order_relaxed); }
  /// Until the next sign, silence means nothing.
  void rest() { silent_ticks_ = kResting; }
  /// A sign of life too; "" when the work on a cluster is over.
  void works_on(const std::string& cluster);
  [[nodiscard]] bool is_stuck() const { return silent_ticks_ >= kTicksUntilStuck; }

 private:
  static constexpr int kTicksUntilStuck = 10;
  static constexpr int kResting = -1;

  void tick();

  const GivenUp given_up_;
  std::atomic<int> silent_ticks_ = kResting;
  std::mutex mutex_;
  std::string cluster_;  // under mutex_
  std::jthread thread_;
};

}  // namespace esaas::loop
