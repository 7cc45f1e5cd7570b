#include "store/views/metering_walk.h"

#include <algorithm>
#include <utility>

#include "store/views/index_walk.h"
#include "store/views/time_search.h"

namespace esaas::store {
namespace {

/// What is read without a look at the clock though none of it is metered; a fraction of a second.
constexpr std::uint64_t kStretch = 500'000;
/// Metered events between two looks at the clock.
constexpr std::uint64_t kLook = 64;
/// One event read by itself costs as much as passing over so many.
constexpr std::uint64_t kLookUpCost = 64;

}  // namespace

Result<MeteringWalk> MeteringWalk::open(const EventLog& log, Time to, const Pace* pace, const PayloadSet& payloads) {
  ESAAS_TRY(const std::uint64_t end, first_seq_at(log, to));
  MeteringWalk walk(log, end - 1, pace, payloads);
  ESAAS_CHECK(walk.find_late_ends(to));
  return walk;
}

Result<void> MeteringWalk::find_late_ends(Time to) {
  IndexWalk walk(*log_, {.kind = IndexKind::kBook, .value = "late_end"});
  for (;;) {
    ESAAS_TRY(const event::Event* event, walk.next());
    if (event == nullptr) break;
    const std::int64_t ended_us = event->task_status_changed().ended_at_us();
    if (ended_us < to_us(to)) late_ends_.emplace_back(*event).set_time_at_us(ended_us);
  }
  std::ranges::stable_sort(late_ends_, {}, &event::Event::time_at_us);
  return {};
}

/// Not twice without an event or a stretch in between, so that even the shortest time brings a reader on.
bool MeteringWalk::shall_pause() {
  if (pace_ == nullptr || given_ < kLook) return false;
  given_ = 0;
  return pace_->is_over();
}

Result<const event::Event*> MeteringWalk::next() {
  if (ahead_ == nullptr) {
    ESAAS_TRY(ahead_, cluster_seqs_ ? next_of_cluster() : next_logged());
  }
  const bool is_late_end_due =
      late_end_ < late_ends_.size() && (ahead_ == nullptr || late_ends_[late_end_].time_at_us() < ahead_->time_at_us());
  return is_late_end_due ? &late_ends_[late_end_++] : std::exchange(ahead_, nullptr);
}

Result<void> MeteringWalk::narrow_to(const std::string& cluster) {
  const std::size_t most = to_seq_ / kLookUpCost;
  if (most == 0 || pace_ != nullptr) return {};
  ESAAS_TRY(
      auto seqs,
      log_->read_index(
          {.kind = IndexKind::kCluster, .value = cluster, .to_seq = to_seq_, .newest_first = true, .limit = most}));
  if (seqs.size() < most) cluster_seqs_ = std::move(seqs);
  return {};
}

Result<const event::Event*> MeteringWalk::next_of_cluster() {
  while (cluster_seqs_ && !cluster_seqs_->empty()) {
    ESAAS_TRY(event::Event event, log_->read_one(cluster_seqs_->back()));
    cluster_seqs_->pop_back();
    if (!payloads_->test(static_cast<std::size_t>(event.payload_case()))) continue;
    cluster_event_ = std::make_unique<event::Event>(std::move(event));
    return cluster_event_.get();
  }
  return nullptr;
}

Result<const event::Event*> MeteringWalk::next_logged() {
  for (;;) {
    if (shall_pause()) return pause();
    if (!cursor_) {
      if (next_seq_ > to_seq_) return nullptr;
      const std::uint64_t end = std::min(to_seq_, next_seq_ + kStretch - 1);
      ESAAS_TRY(cursor_, log_->read(next_seq_, {.to_seq = end, .payloads = *payloads_}));
      next_seq_ = end + 1;
    }
    ESAAS_TRY(const event::Event* event, cursor_->next());
    if (event != nullptr) {
      ++given_;
      return event;
    }
    cursor_.reset();
    given_ = kLook;
  }
}

}  // namespace esaas::store
