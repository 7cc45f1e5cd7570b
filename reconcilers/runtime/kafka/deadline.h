#pragma once
// Every call to Kafka blocks, and ends by a deadline.

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace esaas::kafka {

using Deadline = std::chrono::steady_clock::time_point;

inline Deadline within(std::chrono::steady_clock::duration time) { return std::chrono::steady_clock::now() + time; }
inline bool is_over(Deadline deadline) { return std::chrono::steady_clock::now() >= deadline; }

/// At least 1: librdkafka gives 0 and less other meanings.
inline int left_ms(Deadline deadline) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
  return static_cast<int>(std::clamp<std::int64_t>(left.count(), 1, 3'600'000));
}

}  // namespace esaas::kafka
