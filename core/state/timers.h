#pragma once
// The planner's running timers. Pure.

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/time.h"
#include "core/events/event.pb.h"
#include "core/state/state.pb.h"

namespace esaas::state {

/// The kind and the subject of each timer.
using TimerSet = std::set<std::pair<event::Timer::Kind, std::string>>;

/// Nothing if the timer does not run.
std::optional<Time> timer_since(const Cluster& cluster, event::Timer::Kind kind, std::string_view subject = {});

/// The event that leads from the cluster's timers to the wanted ones, if they differ.
std::optional<event::Event> timer_changes(const Cluster& cluster, const TimerSet& wanted);

void apply(Cluster& cluster, const event::TimersChanged& payload, const event::Event& event);

}  // namespace esaas::state
