#pragma once
// RocksDbEventLog: the event log on disk. One process at a time holds the directory. See store/log/format.md for what
// is in it and for what each kind of damage looks like.

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "store/log/record_log.h"

namespace rocksdb {
class DB;
class Env;
}  // namespace rocksdb

namespace esaas::store {

/// Enough that a value costs next to nothing an event; collected anew in some 50 ms when the log is opened.
inline constexpr std::size_t kIndexTailEvents = 16'384;

struct RocksDbLogOptions {
  std::filesystem::path directory;
  /// Off: a directory without a log is an error instead of a new log.
  bool create_if_missing = true;
  /// The log is held, and read, and nothing of it is changed: for a disk without room. Every append is refused.
  bool only_reads = false;
  /// The events are durable elsewhere before they are appended, so appends do not wait for this disk. A power failure
  /// may then take the newest ones.
  bool is_copy = false;
  /// For tests of faults; must outlive the log. Null: the real file system.
  rocksdb::Env* env = nullptr;
  /// The index entries of so many of the newest events are kept in memory before they are stored (IndexTail).
  std::size_t index_tail_events = kIndexTailEvents;
  /// A page of the audit reads some hundred blocks here and there: with RocksDB's 8 MiB the next page evicts them.
  std::size_t cache_bytes = 64U << 20U;
  /// Told each time that events which lack index entries could not be given them (IndexRebuild), on a thread of the
  /// log.
  std::function<void(const Error& why)> on_index_failure = nullptr;
  /// After so long that is tried again.
  std::chrono::milliseconds index_retry{60'000};
  /// For tests that choose when indexing goes on: called before each part of the events that lack index entries, on a
  /// thread of the log, which waits for it. Must return when a stop is requested.
  std::function<void(const std::stop_token& stop)> before_index_part = nullptr;
};

/// The event log on disk, and what only that one can do.
class DurableLog : public RecordLog {
 public:
  /// Makes durable what a log with `is_copy` has appended so far. Any thread. Errors: kInternal.
  virtual Result<void> sync() = 0;

  /// The keys that have not expired at the newest event, in the order of their time.
  [[nodiscard]] virtual Result<std::vector<IdempotencyEntry>> idempotency_entries() const = 0;

  /// Why the last try to index what lacks entries (events_to_index) came to nothing; nothing while it goes on, or is
  /// done. Any thread.
  [[nodiscard]] virtual std::optional<Error> index_failure() const = 0;

  /// For a copy that is taken while appends go on (store/backup).
  [[nodiscard]] virtual rocksdb::DB& database() const = 0;
};

/// Opens or creates. What was acknowledged is all there, or this fails.
/// Errors: kUnavailable (another process holds the directory), kUnsupportedVersion (format of another version),
/// kDataLoss (broken, shortened or missing files; the detail names the file or seq), kNotFound (nothing there and not
/// to be created), kInternal (I/O, disk full).
Result<std::unique_ptr<DurableLog>> open_rocksdb_log(const RocksDbLogOptions& options);

/// Says of a log that was put in place as a whole, by a copy of its files, that all of it was acknowledged. `directory`
/// is the log's, which nobody holds. Errors: kDataLoss (its newest record is none), kInternal.
Result<void> acknowledge_all(const std::filesystem::path& directory);

}  // namespace esaas::store
