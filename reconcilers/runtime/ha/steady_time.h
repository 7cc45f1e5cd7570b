#pragma once
// The clock of leases. Nobody can set it, and it runs on while the process is paused or the machine sleeps.

#include <chrono>
#include <ctime>

#include "core/base/time.h"

namespace esaas::ha {

inline Time steady_now() {
  timespec time{};
  ::clock_gettime(CLOCK_BOOTTIME, &time);
  return Time{
      std::chrono::duration_cast<Duration>(std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec})};
}

inline Time wall_now() { return std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now()); }

}  // namespace esaas::ha
