#pragma once
// Lease: the time for which a leader may act without asking. Kafka's fence stops a deposed leader's writes, but not its
// calls to Mesos and Elasticsearch; the lease does. It runs from the moment a heartbeat was sent that Kafka then
// acknowledged, and a successor waits as long from the later moment at which it read that heartbeat (succession.h).
//
// Moments are of a steady clock of this machine that also runs while the process is paused. Thread-safe.

#include <atomic>
#include <cstdint>
#include <limits>

#include "core/base/time.h"

namespace esaas::loop {

class Lease {
 public:
  Lease(Duration length, Time first_sent_at) : length_(length), ends_at_us_(to_us(first_sent_at + length)) {}

  [[nodiscard]] Time ends_at() const { return from_us(ends_at_us_.load()); }

  /// Once false, false for ever: whoever was told so has begun to stop.
  bool holds(Time now) {
    std::int64_t ends = ends_at_us_.load();
    while (ends <= to_us(now) && !ends_at_us_.compare_exchange_weak(ends, kEnded)) continue;
    return ends > to_us(now);
  }

  void renew(Time sent_at) {
    std::int64_t ends = ends_at_us_.load();
    while (ends != kEnded && !ends_at_us_.compare_exchange_weak(ends, to_us(sent_at + length_))) continue;
  }

  void end() { ends_at_us_ = kEnded; }

 private:
  static constexpr std::int64_t kEnded = std::numeric_limits<std::int64_t>::min();

  const Duration length_;
  std::atomic<std::int64_t> ends_at_us_;
};

}  // namespace esaas::loop
