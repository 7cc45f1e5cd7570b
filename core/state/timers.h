#pragma once
// The planner's running timers. Pure.

#include <optional>
#include <string_view>

#include "core/base/time.h"
#include "core/events/event.pb.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// Nothing if the timer does not run.
std::optional<Time> timer_since(const Cluster& cluster, event::Timer::Kind kind, std::string_view subject = {});

void apply(Cluster& cluster, const event::TimersChanged& payload, const event::Event& event);

}  // namespace esaas::state
