#include "api/routes/log/event_feed.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "api/routes/log/recent_event.h"
#include "store/os/worker.h"

namespace esaas::api {
namespace {

/// Each stream that was woken delays the next round by this much. A write to a socket costs the same for one event as
/// for ten, so this bounds the share of a core that streams take, however many there are.
constexpr std::chrono::microseconds kRestPerStream{200};

}  // namespace

EventFeed::EventFeed(store::EventLog& log)
    : log_(log), subscription_(log.tail().subscribe([this](std::uint64_t) {
        const std::lock_guard lock(mutex_);
        if (!waiting_.empty()) due_.notify_one();
      })) {}

bool EventFeed::wake_after(std::uint64_t seq, bool follows, const void* stream, http::Exchange::Waker waker) {
  const std::lock_guard lock(mutex_);
  // Under the lock: an append that comes after this look finds the entry.
  const bool is_behind = log_.last_seq() > seq;
  if (is_behind && !(follows && seq == read_seq_)) return false;
  if (!thread_.joinable())
    thread_ = store::start_thread("event-feed", [this](const std::stop_token& stop) { run(stop); });
  waiting_.insert_or_assign(stream, Waiter{seq, std::move(waker)});
  if (is_behind) due_.notify_one();
  return true;
}

void EventFeed::forget(const void* stream) {
  const std::lock_guard lock(mutex_);
  waiting_.erase(stream);
}

EventFeed::Recents EventFeed::after(std::uint64_t seq) const {
  const std::lock_guard lock(mutex_);
  if (seq >= read_seq_ || read_seq_ - seq > recent_.size()) return {};
  return {recent_.end() - static_cast<std::ptrdiff_t>(read_seq_ - seq), recent_.end()};
}

std::uint64_t EventFeed::lowest_awaited() const {
  std::uint64_t lowest = UINT64_MAX;
  for (const auto& [stream, waiter] : waiting_) lowest = std::min(lowest, waiter.seq);
  return lowest;
}

/// All of them or none. Then each stream reads for itself, by its index, and meets the error if there is one.
EventFeed::Recents EventFeed::read(std::uint64_t after_seq, std::uint64_t last_seq) const {
  if (last_seq - after_seq > kRecentMax) return {};
  const auto cursor = log_.read(after_seq + 1, {.to_seq = last_seq});
  Recents events;
  while (events.size() < last_seq - after_seq) {
    const event::Event* event = cursor ? (*cursor)->next().value_or(nullptr) : nullptr;
    if (event == nullptr) return {};
    events.emplace_back(std::make_shared<Recent>())->event = *event;
  }
  return events;
}

void EventFeed::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (due_.wait(lock, stop, [this] { return lowest_awaited() < log_.last_seq(); }) && !stop.stop_requested()) {
    const std::uint64_t from = std::max(read_seq_, lowest_awaited());
    const std::uint64_t last = log_.last_seq();
    lock.unlock();
    const Recents events = read(from, last);
    lock.lock();
    if (from != read_seq_ || events.empty()) recent_.clear();
    recent_.insert(recent_.end(), events.begin(), events.end());
    while (recent_.size() > kRecentMax) recent_.pop_front();
    read_seq_ = last;
    // Under the lock, so that a stream which was forgotten is not woken.
    const auto woken = std::erase_if(waiting_, [last](const auto& entry) {
      if (entry.second.seq < last) entry.second.waker();
      return entry.second.seq < last;
    });
    due_.wait_for(lock, stop, kRestPerStream * static_cast<std::int64_t>(woken), [] { return false; });
  }
}

}  // namespace esaas::api
