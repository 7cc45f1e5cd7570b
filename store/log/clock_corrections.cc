#include "store/log/clock_corrections.h"

#include <algorithm>
#include <utility>

#include "core/events/event.pb.h"

namespace esaas::store {

bool sets_clock(const event::Event& event) { return event.controller_started().clock().corrected_since_seq() != 0; }

void ClockCorrections::add(const event::Event& started, std::int64_t right_until_us) {
  const event::LogClock& clock = started.controller_started().clock();
  corrections_.push_back({.since_seq = clock.corrected_since_seq(),
                          .seq = started.seq(),
                          .by_us = clock.corrected_by_us(),
                          .earliest_us = std::min(right_until_us, started.time_at_us()),
                          .latest_us = started.time_at_us()});
}

std::int64_t ClockCorrections::time_of(std::uint64_t seq, std::int64_t logged_us) const {
  std::int64_t us = logged_us;
  for (const Correction& one : corrections_) {
    if (seq >= one.since_seq && seq < one.seq) us = std::clamp(us + one.by_us, one.earliest_us, one.latest_us);
  }
  return us;
}

void ClockCorrections::correct(event::Event& event) const {
  const std::int64_t logged_us = event.time_at_us();
  const std::int64_t us = time_of(event.seq(), logged_us);
  if (us == logged_us) return;
  event.set_time_at_us(us);
  if (event.task_status_changed().ended_at_us() != 0) {
    auto& ended = *event.mutable_task_status_changed();
    ended.set_ended_at_us(ended.ended_at_us() + us - logged_us);
  }
  // Prices that were to begin at once did so then.
  if (event.has_price_list_published() && event.price_list_published().price_list().effective_at_us() == logged_us) {
    event.mutable_price_list_published()->mutable_price_list()->set_effective_at_us(us);
  }
}

std::shared_ptr<const ClockCorrections> SharedCorrections::get() const {
  const std::lock_guard lock(mutex_);
  return all_;
}

void SharedCorrections::put(std::shared_ptr<const ClockCorrections> all) {
  const std::lock_guard lock(mutex_);
  all_ = std::move(all);
}

}  // namespace esaas::store
