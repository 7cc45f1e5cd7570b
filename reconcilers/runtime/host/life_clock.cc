#include "reconcilers/runtime/host/life_clock.h"

#include <time.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <fstream>
#include <string>

namespace esaas::loop {
namespace {

using state::ClockReading;

/// Since the machine was booted, also while it slept.
Duration steady_clock() {
  timespec time{};
  ::clock_gettime(CLOCK_BOOTTIME, &time);
  return std::chrono::duration_cast<Duration>(std::chrono::seconds{time.tv_sec} +
                                              std::chrono::nanoseconds{time.tv_nsec});
}

/// In a time namespace that clock is another one.
std::string boot_name() {
  std::string id;
  std::getline(std::ifstream("/proc/sys/kernel/random/boot_id"), id);
  std::array<char, 64> name{};
  const ssize_t length = ::readlink("/proc/self/ns/time", name.data(), name.size());
  return id + "/" + (length > 0 ? std::string(name.data(), static_cast<std::size_t>(length)) : "");
}

}  // namespace

ClockReading read_clocks() {
  static const std::string boot = boot_name();
  return {.boot = boot,
          .wall = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now()),
          .steady = steady_clock()};
}

LifeClock::LifeClock(const state::Fleet& head, const ClockReading& reading)
    : told_(state::begin_clock(head, reading)),
      ahead_at_start_(ahead_of_wall(reading)),
      waits_(ahead_at_start_ >= state::kClockStep && reading.steady < state::kTimeToSet) {}

Time LifeClock::now() const { return Time{steady_clock() + Duration{told_.offset_us()}}; }

Duration LifeClock::ahead_of_wall(const ClockReading& reading) const {
  return Duration{told_.offset_us()} - state::wall_offset(reading);
}

bool LifeClock::is_over(const ClockReading& reading) const {
  const Duration ahead = ahead_of_wall(reading);
  if (std::chrono::abs(ahead) < state::kClockStep) return false;
  const bool was_set = std::chrono::abs(ahead - ahead_at_start_) >= state::kClockStep;
  return was_set || (waits_ && reading.steady >= state::kTimeToSet);
}

}  // namespace esaas::loop
