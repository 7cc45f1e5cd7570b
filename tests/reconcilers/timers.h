#pragma once
// Puts a running timer into a cluster's state.

#include "core/state/timers.h"

namespace esaas::test {

inline void start_timer(state::Cluster& cluster, event::Timer::Kind kind, std::string_view subject, Time since) {
  event::Event event;
  event.set_time_at_us(to_us(since));
  event::Timer& timer = *event.mutable_timers_changed()->add_started();
  timer.set_kind(kind);
  timer.set_subject(std::string(subject));
  state::apply(cluster, event.timers_changed(), event);
}

}  // namespace esaas::test
