#include "reconcilers/runtime/ha/rules/shared_reading.h"

#include <algorithm>
#include <utility>

namespace esaas::loop {
namespace {

/// For the others to find back to Kafka, and to tell if they have events that it has lost.
constexpr Duration kOthersReturn = std::chrono::seconds{5};

}  // namespace

void SharedReading::read_anew() {
  wants_reader_ = true;
  is_read_ = false;
  next_offset_ = 0;
}

void SharedReading::begin() {
  wants_reader_ = false;
  coming_ = {.gate = {}, .testimony = known_.testimony, .last_words = {}};
  coming_.testimony.forget_losses();
}

void SharedReading::take(std::int64_t offset, const std::optional<store::topic::Shared>& message, Time now) {
  if (wants_reader_) return;
  next_offset_ = offset + 1;
  mark_.end = std::max(mark_.end, next_offset_);
  if (!message) return;
  Found& found = is_read_ ? known_ : coming_;
  found.testimony.take(*message);
  if (message->has_gate()) found.gate = message->gate();
  if (message->gate().filling() > mark_.filling) mark_ = {next_offset_, message->gate().filling()};
  if (message->has_heartbeat()) take(message->heartbeat(), now);
  // An old presence does not count: what is still true is said again.
  if (message->has_presence() && is_read_) succession_.take(message->presence(), now);
}

void SharedReading::take(const store::topic::Heartbeat& heartbeat, Time now) {
  if (is_read_) {
    heard_[term_of(heartbeat)] = heartbeat.wall_at_us();
    return succession_.take(heartbeat, now);
  }
  auto& words = coming_.last_words;
  const auto own = std::ranges::find(words, term_of(heartbeat), term_of);
  (own == words.end() ? words.emplace_back() : *own) = heartbeat;
}

void SharedReading::take_end(Time now) {
  if (wants_reader_ || std::exchange(is_read_, true)) return;
  ++readings_;
  known_ = std::exchange(coming_, {});
  const auto heard_before = std::exchange(heard_, {});
  for (const store::topic::Heartbeat& heartbeat : std::exchange(known_.last_words, {})) {
    heard_[term_of(heartbeat)] = heartbeat.wall_at_us();
    const auto before = heard_before.find(term_of(heartbeat));
    // Nothing tells how old an unknown one is, so it counts as new: a lease is never taken for shorter than it is.
    if (before == heard_before.end() || before->second != heartbeat.wall_at_us()) succession_.take(heartbeat, now);
  }
}

void SharedReading::note_written(const Mark& before, std::int64_t offset) {
  if (offset >= before.end) return;
  went_back_in_ = std::max(went_back_in_.value_or(0), before.filling);
  mark_.end = 0;
  read_anew();
}

void SharedReading::note_heard(Time sent_at) {
  const Duration gap = sent_at - heard_at_;
  // While it was away, the topic may have gone back and grown again.
  if (heard_at_ != Time{} && gap > kPresenceLasts && !std::exchange(has_read_since_break_, true)) return read_anew();
  has_read_since_break_ = false;
  succession_.read_back(sent_at);
  if (gap > 3 * kPresenceEvery) heard_since_ = sent_at;
  heard_at_ = sent_at;
}

bool SharedReading::has_heard(std::span<const std::string> controllers, Time now) const {
  if (!is_read_ || now - heard_at_ >= 2 * kPresenceEvery) return false;
  if (now - heard_since_ > kOthersReturn) return true;
  return std::ranges::all_of(controllers, [&](const std::string& name) {
    const auto member = succession_.members().find(name);
    return member != succession_.members().end() && member->second.heard_at >= heard_since_ &&
           member->second.presence.has_copy();
  });
}

store::topic::Testimony::Acknowledged SharedReading::acknowledged(std::uint64_t log) const {
  return known_.testimony.acknowledged(log, known_.gate.discards_before());
}

std::optional<store::topic::Loss> SharedReading::loss(std::uint64_t log) const {
  return known_.testimony.loss(log, known_.gate.filling());
}

}  // namespace esaas::loop
