#pragma once
// The clock that the log goes by. Wall clocks are set: by NTP soon after a machine was booted, by people, wrongly and
// back. So time is counted by the machine's clock that nobody can set, and the wall clock says where in the calendar
// that is. When a controller starts and finds that the wall clock was set, the newest setting is believed: what the log
// tells since the machine was booted moves along with it, so that all that lasted has lasted as long as it did.
//
//   less than kClockStep   the log keeps its own time
//   behind the log         right after a boot, NTP has not set the clock yet: the log goes on from its newest event
//                          until kTimeToSet is over
//
// Pure; thread-safe.

#include <chrono>
#include <string>

#include "core/base/time.h"
#include "core/events/fwd.h"
#include "core/state/state.pb.h"

namespace esaas::state {

inline constexpr Duration kClockStep = std::chrono::minutes{1};
inline constexpr Duration kTimeToSet = std::chrono::minutes{5};

/// What the clocks of a machine say at one moment.
struct ClockReading {
  std::string boot;  ///< of which boot of which machine `steady` is
  Time wall;
  Duration steady{};  ///< since the machine was booted; nobody sets it
};

/// What is added to the steady clock to get what the wall clock says.
Duration wall_offset(const ClockReading& reading);

/// The clock of a controller that starts now on the log of `head`, and what it corrects.
event::LogClock begin_clock(const Fleet& head, const ClockReading& reading);

}  // namespace esaas::state
