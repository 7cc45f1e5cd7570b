#pragma once
// Watchdog: notices from a thread of its own that another thread has stopped coming round (decision 0046). It counts
// its own ticks and not the clock, so a process that was paused as a whole is not taken for stuck. Thread-safe.

#include <functional>
#include <memory>
#include <string>

#include "core/base/time.h"

namespace esaas::loop {

class Watchdog {
 public:
  /// Told once, on the watchdog's thread, of the cluster that the thread was working on; "" for none.
  using GivenUp = std::function<void(const std::string& cluster)>;

  /// The thread is stuck after `patience` without a sign, and given up after twice that.
  Watchdog(Duration patience, GivenUp given_up);
  ~Watchdog();

  /// A sign of life. The thread is watched from the first one on.
  void beat();
  /// Until the next sign, silence means nothing.
  void rest();
  /// A sign of life too; "" when the work on a cluster is over.
  void works_on(const std::string& cluster);
  [[nodiscard]] bool is_stuck() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace esaas::loop
