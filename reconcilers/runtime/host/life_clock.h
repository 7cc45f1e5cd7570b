#pragma once
// LifeClock: the time of one life of the controller. It never goes back and never jumps: it counts by a clock that
// nobody can set. When somebody sets the machine's wall clock, the life ends and the next one corrects the log
// (core/state/log_clock.h). Thread-safe.

#include <functional>

#include "core/base/result.h"
#include "core/events/fwd.h"
#include "core/state/log_clock.h"
#include "core/state/state.pb.h"

namespace esaas::loop {

/// What this machine's clocks say now.
state::ClockReading read_clocks();

class LifeClock {
 public:
  /// For a life that begins now on the log of `head`.
  explicit LifeClock(const state::Fleet& head) : LifeClock(head, read_clocks()) {}
  LifeClock(const state::Fleet& head, const state::ClockReading& reading);

  [[nodiscard]] Time now() const;
  /// What the log is told of it.
  [[nodiscard]] const event::LogClock& told() const { return told_; }
  /// So much the wall clock was set by since then, less what the log follows anyway.
  [[nodiscard]] Duration ahead_of_wall(const state::ClockReading& reading) const;
  /// Another life would correct the log.
  [[nodiscard]] bool is_over(const state::ClockReading& reading) const;

 private:
  event::LogClock told_;
  Duration ahead_at_start_;
  bool waits_ = false;  // for the wall clock, which is behind the log, to be set
};

}  // namespace esaas::loop
