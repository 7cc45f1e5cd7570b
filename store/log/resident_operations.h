#pragma once
// ResidentOperations: the records of the newest requests and ends of operations, in memory. The audit is made of them,
// and they lie far apart: a block that is read and unpacked for one holds some fifty events that nobody asked for.
//
// Nothing is held until somebody reads the audit of a log that is not small. Then RocksDB's thread for compactions
// collects them, the newest first, and the block cache is made smaller by what they take. What is not here is read from
// the store as ever, which also reports whatever damage ended the collection. Thread-safe; must not outlive the store.

#include <rocksdb/cache.h>
#if __has_include(<rocksdb/advanced_cache.h>)  // RocksDB 8 has moved the class Cache there
#include <rocksdb/advanced_cache.h>
#endif

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <string>
#include <utility>
#include <vector>

#include "core/events/event.pb.h"
#include "store/log/big_endian.h"
#include "store/log/record_codec.h"
#include "store/log/rocksdb_store.h"

namespace esaas::store {

class ResidentOperations {
 public:
  /// Collected and forgotten together. Span n begins with event n * kSpanEvents + 1.
  static constexpr std::uint64_t kSpanEvents = 4'096;
  /// A smaller log fits the block cache.
  static constexpr std::uint64_t kLogEventsMin = 16 * kSpanEvents;

  /// Takes half of the store's cache at the most.
  explicit ResidentOperations(const RocksDbStore& store)
      : store_(store), cache_bytes_(store.cache().GetCapacity()), bytes_max_(cache_bytes_ / 2) {}
  ResidentOperations(const ResidentOperations&) = delete;
  ResidentOperations& operator=(const ResidentOperations&) = delete;
  ~ResidentOperations() {
    std::unique_lock lock(work_mutex_);
    is_ending_ = true;
    if (is_scheduled_ && env().UnSchedule(this, rocksdb::Env::LOW) > 0) return;
    work_ended_.wait(lock, [&] { return !is_scheduled_; });
  }

  /// Of a log that ends at `last_seq`. Does not wait for the collection.
  void note_query(IndexKind kind, std::uint64_t last_seq) {
    const bool is_of_audit = kind == IndexKind::kAudit || kind == IndexKind::kClusterAudit ||
                             kind == IndexKind::kTenantAudit || kind == IndexKind::kUserAudit;
    const std::uint64_t spans = last_seq / kSpanEvents;
    if (!is_of_audit || last_seq < kLogEventsMin || spans <= spans_wanted_) return;
    const std::lock_guard lock(work_mutex_);
    if (spans <= spans_wanted_) return;
    spans_wanted_ = spans;
    if (!std::exchange(is_scheduled_, true)) schedule();
  }

  /// False: the store has to be asked.
  bool find(std::uint64_t seq, std::string& record) const {
    const std::shared_lock lock(spans_mutex_);
    const auto found = spans_.find((seq - 1) / kSpanEvents);
    if (found == spans_.end()) return false;
    const Span& span = found->second;
    const auto place = std::ranges::lower_bound(span.places, seq, {}, &Place::seq);
    if (place == span.places.end() || place->seq != seq) return false;
    const std::size_t begin = place == span.places.begin() ? 0 : std::prev(place)->end;
    record.assign(span.records, begin, place->end - begin);
    return true;
  }

  /// Nothing is being collected.
  [[nodiscard]] bool is_at_rest() const { return spans_done_ == spans_wanted_; }

 private:
  struct Place {
    std::uint64_t seq = 0;
    std::size_t end = 0;  ///< in `records`
  };
  struct Span {
    std::vector<Place> places;
    std::string records;

    /// One with few operations counts as more, so that what is read to fill the memory is bounded as well.
    [[nodiscard]] std::size_t bytes() const {
      return std::max(records.size() + places.size() * sizeof(Place), std::size_t{8 * kSpanEvents});
    }
  };

  [[nodiscard]] rocksdb::Env& env() const { return *store_.db().GetEnv(); }

  /// A span at a time, so that no compaction waits long for the thread.
  void schedule() {
    const auto work = [](void* self) { static_cast<ResidentOperations*>(self)->work(); };
    env().Schedule(work, this, rocksdb::Env::LOW, this);
  }

  void work() {
    if (round_end_ == 0) {
      cache_postings(IndexKind::kClusterAudit);
      cache_postings(IndexKind::kOperationEnd);
    }
    if (round_end_ == spans_done_) round_end_ = round_at_ = spans_wanted_;
    auto span = collect(--round_at_);
    if (!span || !keep(round_at_, *std::move(span)) || round_at_ == spans_done_) spans_done_ = round_end_;
    const std::lock_guard lock(work_mutex_);
    is_scheduled_ = !is_ending_ && !is_at_rest();
    is_scheduled_ ? schedule() : work_ended_.notify_all();
  }

  /// Brings what leads to the records into the block cache, as far as it is little.
  void cache_postings(IndexKind kind) const {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> posting(store_.db().NewIterator(options, store_.index()));
    const std::string prefix(1, static_cast<char>(kind));
    std::size_t bytes = 0;
    for (posting->Seek(prefix); posting->Valid() && posting->key().starts_with(prefix); posting->Next()) {
      bytes += posting->key().size() + posting->value().size();
      if (bytes > cache_bytes_ / 16) return;
    }
  }

  /// Nothing when it cannot be read, or is too large.
  [[nodiscard]] std::optional<Span> collect(std::uint64_t number) const {
    rocksdb::ReadOptions options;
    options.fill_cache = false;
    const std::unique_ptr<rocksdb::Iterator> stored(store_.db().NewIterator(options, store_.events()));
    std::string first;
    append_big_endian(number * kSpanEvents + 1, first);
    Span span;
    for (stored->Seek(first); stored->Valid(); stored->Next()) {
      if (stored->key().size() != kBigEndianBytes || span.records.size() > bytes_max_) return std::nullopt;
      const std::uint64_t seq = read_big_endian(stored->key().ToStringView());
      if (seq > (number + 1) * kSpanEvents) break;
      const std::string_view record = stored->value().ToStringView();
      const auto payload = payload_of(record);
      if (payload != event::Event::kOperationRequested && payload != event::Event::kOperationFinished) continue;
      span.records += record;
      span.places.push_back({seq, span.records.size()});
    }
    if (!stored->status().ok()) return std::nullopt;
    span.records.shrink_to_fit();
    span.places.shrink_to_fit();
    return span;
  }

  /// In place of the oldest, when there is no room. False: that is this one.
  bool keep(std::uint64_t number, Span span) {
    {
      const std::lock_guard lock(spans_mutex_);
      bytes_ += span.bytes();
      spans_.emplace(number, std::move(span));
      for (; bytes_ > bytes_max_; spans_.erase(spans_.begin())) bytes_ -= spans_.begin()->second.bytes();
    }
    store_.cache().SetCapacity(cache_bytes_ - bytes_);
    return spans_.contains(number);
  }

  const RocksDbStore& store_;
  const std::size_t cache_bytes_;
  const std::size_t bytes_max_;

  // Changed by `work` alone. A round goes from the newest span that is wanted down to those that are done.
  mutable std::shared_mutex spans_mutex_;
  std::map<std::uint64_t, Span> spans_;  // by number
  std::size_t bytes_ = 0;
  std::uint64_t round_end_ = 0;
  std::uint64_t round_at_ = 0;
  std::atomic<std::uint64_t> spans_done_ = 0;

  std::mutex work_mutex_;
  std::condition_variable work_ended_;
  std::atomic<std::uint64_t> spans_wanted_ = 0;
  bool is_scheduled_ = false;
  bool is_ending_ = false;
};

}  // namespace esaas::store
