#pragma once
// Pace: keeps the threads of one copy to a number of bytes a second. Thread-safe.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <mutex>

namespace esaas::loop {

class Pace {
 public:
  using Moment = std::chrono::steady_clock::time_point;

  /// 0: no limit. It holds at once, also for what has been read.
  void limit(std::uint32_t mib_per_second) {
    const std::scoped_lock lock(mutex_);
    rate_ = static_cast<double>(mib_per_second) * (1 << 20);
  }

  /// Counts what was just read, and says whether more may be read. A pause earns nothing.
  bool allows(Moment now, std::size_t bytes_read = 0) {
    const std::scoped_lock lock(mutex_);
    const std::chrono::duration<double> passed = std::max(now, last_) - last_;
    last_ = std::max(now, last_);
    debt_ = rate_ == 0 ? 0 : std::max(0.0, debt_ - passed.count() * rate_) + static_cast<double>(bytes_read);
    return debt_ <= rate_ / 10;
  }

 private:
  std::mutex mutex_;
  double rate_ = 0;
  double debt_ = 0;  // bytes that were read before their time
  Moment last_ = {};
};

}  // namespace esaas::loop
