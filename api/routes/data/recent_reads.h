#pragma once
// RecentReads: which reads of documents the audit already has for this minute. A live tail would otherwise fill the
// log. Thread-safe.

#include <chrono>
#include <mutex>
#include <set>
#include <string>

#include "core/base/time.h"

namespace esaas::api {

class RecentReads {
 public:
  [[nodiscard]] bool has(const std::string& read, Time now) const {
    const std::lock_guard lock(mutex_);
    return minute_ == std::chrono::floor<std::chrono::minutes>(now) && reads_.contains(read);
  }

  /// Once its event is durable.
  void add(std::string read, Time now) {
    constexpr std::size_t kReadsMax = 10'000;
    const std::lock_guard lock(mutex_);
    const Time minute = std::chrono::floor<std::chrono::minutes>(now);
    if (minute != minute_ || reads_.size() == kReadsMax) reads_.clear();
    minute_ = minute;
    reads_.insert(std::move(read));
  }

 private:
  mutable std::mutex mutex_;
  Time minute_;
  std::set<std::string> reads_;
};

}  // namespace esaas::api
