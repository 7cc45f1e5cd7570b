#include "core/state/timers.h"

#include <algorithm>
#include <map>

namespace esaas::state {

std::optional<Time> timer_since(const Cluster& cluster, event::Timer::Kind kind, std::string_view subject) {
  const auto key = [](const Timers::Running& one) {
    return std::pair(one.timer().kind(), std::string_view(one.timer().subject()));
  };
  const auto found = std::ranges::equal_range(cluster.timers().items(), std::pair(kind, subject), {}, key);
  return found.empty() ? std::nullopt : std::optional(from_us(found.front().since_at_us()));
}

std::optional<event::Event> timer_changes(const Cluster& cluster, const TimerSet& wanted) {
  event::Event event;
  for (const Timers::Running& one : cluster.timers().items()) {
    if (!wanted.contains({one.timer().kind(), one.timer().subject()}))
      *event.mutable_timers_changed()->add_stopped() = one.timer();
  }
  for (const auto& [kind, subject] : wanted) {
    if (timer_since(cluster, kind, subject)) continue;
    event::Timer& timer = *event.mutable_timers_changed()->add_started();
    timer.set_kind(kind);
    timer.set_subject(subject);
  }
  return event.has_timers_changed() ? std::optional(std::move(event)) : std::nullopt;
}

void apply(Cluster& cluster, const event::TimersChanged& payload, const event::Event& event) {
  std::map<std::pair<event::Timer::Kind, std::string>, Timers::Running> running;
  for (const Timers::Running& one : cluster.timers().items())
    running[{one.timer().kind(), one.timer().subject()}] = one;
  for (const event::Timer& timer : payload.stopped()) running.erase({timer.kind(), timer.subject()});
  for (const event::Timer& timer : payload.started()) {
    Timers::Running& one = running[{timer.kind(), timer.subject()}];
    *one.mutable_timer() = timer;
    one.set_since_at_us(event.time_at_us());
  }
  cluster.clear_timers();
  for (auto& [key, one] : running) *cluster.mutable_timers()->add_items() = std::move(one);
}

}  // namespace esaas::state
