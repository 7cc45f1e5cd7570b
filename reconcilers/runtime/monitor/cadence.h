#pragma once
// Cadence: when something periodic is due for one cluster. Each cluster has its own phase, so that a fleet's requests
// spread over the period. Pure.

#include <cstdint>

#include "core/base/time.h"

namespace esaas::monitor {

class Cadence {
 public:
  /// First due within one period after `now`.
  Cadence(std::uint64_t cluster, Duration period, Time now) : period_(period) {
    const auto phase = static_cast<std::int64_t>((cluster * 0x9E3779B97F4A7C15ULL) >> 1U);
    next_ = now + (Duration{phase} - now.time_since_epoch() % period) % period;
  }

  /// True once a period. Periods that were missed are not made up for.
  bool is_due(Time now) {
    if (now < next_) return false;
    next_ += ((now - next_) / period_ + 1) * period_;
    return true;
  }

 private:
  Duration period_;
  Time next_;
};

}  // namespace esaas::monitor
