#pragma once
// How a test waits for another thread: for a sign, never for a time.

#include <chrono>
#include <functional>
#include <thread>

namespace esaas::test {

/// For a timeout that the code under test must not wait for. If it does, the test hangs, and ctest fails it.
inline constexpr std::chrono::hours kNeverElapses{2};

/// False when the condition has not come true within a minute.
inline bool eventually(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes{1};
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds{5});
  }
  return true;
}

}  // namespace esaas::test
