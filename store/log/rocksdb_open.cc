#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/table.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <memory>
#include <system_error>
#include <vector>

#include "store/log/free_space.h"
#include "store/log/rocksdb_store.h"
#include "store/os/durable_file.h"

namespace esaas::store {
namespace {

constexpr std::string_view kFormatKey = "format";
constexpr std::string_view kFormat = "esaas event log 2";
/// Of programs that stored the index entries of each event with it.
constexpr std::string_view kFormatBefore = "esaas event log 1";
/// In this order everywhere.
constexpr std::array<const char*, 3> kFamilies = {"events", "idx", "idempotency"};

rocksdb::DBOptions database_options(rocksdb::Env& env, bool fresh) {
  rocksdb::DBOptions db;
  db.env = &env;
  db.create_if_missing = fresh;
  db.create_missing_column_families = fresh;
  // A torn tail is a write that never finished and was never acknowledged; anything else stops the opening.
  db.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  db.track_and_verify_wals_in_manifest = true;
  db.paranoid_checks = true;
  // A failed write ends the process (law 2): RocksDB shall not resume behind our back.
  db.max_bgerror_resume_count = 0;
  db.max_total_wal_size = 64U << 20U;
  // A table goes to the disk as it is written: synced all at once, it holds up an append for some 50 ms.
  db.bytes_per_sync = 1U << 20U;
  db.max_background_jobs = 2;
  db.allow_concurrent_memtable_write = false;  // there is one appender
  db.enable_write_thread_adaptive_yield = false;
  db.keep_log_file_num = 3;
  db.max_log_file_size = 4U << 20U;
  db.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
  return db;
}

/// For what is kept for good and read seldom. Entries are small and alike, so that a block alone has little to learn
/// from: each table has a dictionary made of its own samples. zstd's search for the best parts of them takes long and
/// saves nothing. A level less costs a byte an event; one more saves as much and is far slower.
rocksdb::CompressionOptions cold_compression() {
  constexpr std::uint32_t kDictionaryBytes = 24U << 10U;
  rocksdb::CompressionOptions cold;
  cold.enabled = true;
  cold.level = 5;
  cold.max_dict_bytes = kDictionaryBytes;
  cold.zstd_max_train_bytes = 256U << 10U;
  cold.use_zstd_dict_trainer = false;
  return cold;
}

using Cache = std::shared_ptr<rocksdb::Cache>;

rocksdb::BlockBasedTableOptions table_options(std::size_t block_bytes, const Cache& cache) {
  rocksdb::BlockBasedTableOptions table;
  table.block_size = block_bytes;
  table.block_cache = cache;
  table.format_version = 5;
  return table;
}

rocksdb::ColumnFamilyOptions family_options(std::size_t write_buffer_bytes,
                                            const rocksdb::BlockBasedTableOptions& table) {
  rocksdb::ColumnFamilyOptions family;
  family.write_buffer_size = write_buffer_bytes;
  family.compression = rocksdb::kLZ4Compression;
  family.bottommost_compression = rocksdb::kZSTD;
  family.bottommost_compression_opts = cold_compression();
  family.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return family;
}

rocksdb::ColumnFamilyOptions events_options(const Cache& cache) {
  // Small blocks: an event that is read alone costs a whole one, and with its dictionary a small one compresses as
  // well.
  auto table = table_options(8U << 10U, cache);
  table.block_restart_interval = 32;  // half a byte an event less than with 16
  auto family = family_options(32U << 20U, table);
  // Keys only grow, so that tables never overlap: each is written once more, to be compressed for good, as soon as it
  // is there, and then lies on the first level for ever, which is as deep as any need to be.
  family.level0_file_num_compaction_trigger = 1;
  family.max_bytes_for_level_base = std::uint64_t{1} << 50U;
  family.level_compaction_dynamic_level_bytes = false;  // the default of RocksDB 9 would fill the last level instead
  // RocksDB takes all of that level for what a table has to be merged with, and would hold up appends to a large log
  // whenever there is a new one.
  family.soft_pending_compaction_bytes_limit = 0;
  family.hard_pending_compaction_bytes_limit = 0;
  // By level, because a table that is the only one counts as the deepest, and would only be moved.
  // A flushed table lives for seconds and is not worth compressing; the level below takes bottommost_compression_opts.
  family.compression_per_level = {rocksdb::kNoCompression, rocksdb::kZSTD};
  family.bottommost_compression = rocksdb::kDisableCompressionOption;
  return family;
}

/// What the keys of all postings of one value begin with (posting_prefix).
class PostingPrefix final : public rocksdb::SliceTransform {
 public:
  /// Stored with each table, whose filter is used only while the name is the same.
  [[nodiscard]] const char* Name() const override { return "esaas.PostingPrefix"; }
  [[nodiscard]] bool InDomain(const rocksdb::Slice& key) const override { return end_of_value(key) < key.size(); }
  [[nodiscard]] rocksdb::Slice Transform(const rocksdb::Slice& key) const override {
    return {key.data(), end_of_value(key) + 1};
  }

 private:
  static std::size_t end_of_value(const rocksdb::Slice& key) { return key.ToStringView().find('\0', 1); }
};

rocksdb::ColumnFamilyOptions index_options(const Cache& cache) {
  // Most values are in one table: the filters of the others spare a question the look at them.
  auto table = table_options(8U << 10U, cache);
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  table.whole_key_filtering = false;
  auto family = family_options(16U << 20U, table);
  family.prefix_extractor = std::make_shared<PostingPrefix>();
  // Each new table spans all keys. By levels it would have the whole index rewritten; this merges tables of like size.
  family.compaction_style = rocksdb::kCompactionStyleUniversal;
  family.level0_file_num_compaction_trigger = 6;
  // Unlike events, these tables are rewritten again and again.
  family.compression = rocksdb::kZSTD;
  family.compression_opts.level = 1;
  family.bottommost_compression_opts = {};
  return family;
}

rocksdb::ColumnFamilyOptions idempotency_options(const Cache& cache) {
  // Nearly every key that is asked for is new: the filter answers for it.
  auto table = table_options(4U << 10U, cache);
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
  return family_options(4U << 20U, table);
}

std::vector<rocksdb::ColumnFamilyDescriptor> families(const Cache& cache) {
  return {{rocksdb::kDefaultColumnFamilyName, family_options(1U << 20U, table_options(4U << 10U, cache))},
          {kFamilies[0], events_options(cache)},
          {kFamilies[1], index_options(cache)},
          {kFamilies[2], idempotency_options(cache)}};
}

/// What is not a database must not become one while the remains of one lie there.
Result<void> check_remains(const std::filesystem::path& path) {
  std::error_code error;
  std::filesystem::directory_iterator entry(path, error);
  if (error) return {};  // nothing there
  for (; entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const auto extension = entry->path().extension();
    const bool holds_data = extension == ".sst" || (extension == ".log" && entry->file_size(error) > 0);
    if (holds_data) {
      return fail(ErrorCode::kDataLoss, (path / "CURRENT").string() + " is missing, and " +
                                            entry->path().filename().string() + " shows that a log was here");
    }
  }
  return {};
}

/// What a program wrote and could not sync before it ended is read like all else, and must not be lost after it was
/// told.
Result<void> sync_write_ahead_logs(const std::filesystem::path& path) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().extension() == ".log") ESAAS_CHECK(sync_file(entry->path()));
  }
  if (!error) return {};
  return fail(ErrorCode::kInternal, "cannot list " + path.string() + ": " + error.message());
}

}  // namespace

std::filesystem::path database_path(const RocksDbLogOptions& options) { return options.directory / "db"; }
std::filesystem::path watermark_path(const RocksDbLogOptions& options) { return options.directory / "ACKNOWLEDGED"; }

Error to_error(const rocksdb::Status& status, const std::string& what) {
  const std::string detail = what + ": " + status.ToString();
  if (status.IsCorruption()) return {ErrorCode::kDataLoss, detail};
  const bool is_quota_used_up = status.IsIOError() && detail.ends_with(std::strerror(EDQUOT));
  if (status.IsNoSpace() || status.subcode() == rocksdb::Status::kNoSpace || is_quota_used_up) {
    return {ErrorCode::kInternal, "the disk is full: " + detail, {}, std::string(kDiskFull)};
  }
  if (status.IsPathNotFound()) return {ErrorCode::kDataLoss, "a file is missing: " + detail};
  if (status.IsIOError() && (detail.find("lock") != std::string::npos) && detail.find("LOCK") != std::string::npos) {
    return {ErrorCode::kUnavailable, "another process has locked the log: " + detail};
  }
  return {ErrorCode::kInternal, detail};
}

Result<std::unique_ptr<RocksDbStore>> RocksDbStore::open(const RocksDbLogOptions& options, bool fresh) {
  return open_in(options, fresh ? Way::kFresh : Way::kExisting);
}

Result<std::unique_ptr<RocksDbStore>> RocksDbStore::open_to_read(const RocksDbLogOptions& options) {
  return open_in(options, Way::kToRead);
}

Result<std::unique_ptr<RocksDbStore>> RocksDbStore::open_and_hold(const RocksDbLogOptions& options) {
  return open_in(options, Way::kToReadAndHold);
}

/// By the file that RocksDB itself locks when it opens a database to write.
Result<void> RocksDbStore::hold(const RocksDbLogOptions& options) {
  const auto path = database_path(options);
  const auto status = env_->LockFile((path / "LOCK").string(), &lock_);
  if (!status.ok()) return std::unexpected(to_error(status, "cannot lock the event log in " + path.string()));
  return sync_write_ahead_logs(path);
}

Result<std::unique_ptr<RocksDbStore>> RocksDbStore::open_in(const RocksDbLogOptions& options, Way way) {
  const bool fresh = way == Way::kFresh;
  const auto path = database_path(options);
  const std::string what = "cannot open the event log in " + path.string();
  if (!std::filesystem::exists(path / "CURRENT")) {
    if (!fresh) {
      return fail(ErrorCode::kDataLoss, what + ": " + (path / "CURRENT").string() + " is missing");
    }
    ESAAS_CHECK(check_remains(path));
  }
  std::unique_ptr<RocksDbStore> store(new RocksDbStore);
  store->env_ = options.env != nullptr ? options.env : rocksdb::Env::Default();
  store->cache_ = rocksdb::NewLRUCache(options.cache_bytes);
  if (way == Way::kToReadAndHold) ESAAS_CHECK(store->hold(options));
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  rocksdb::DB* db = nullptr;
  const auto settings = database_options(*store->env_, fresh);
  const bool only_reads = way == Way::kToRead || way == Way::kToReadAndHold;
  const auto status =
      only_reads ? rocksdb::DB::OpenForReadOnly(settings, path.string(), families(store->cache_), &handles, &db)
                 : rocksdb::DB::Open(settings, path.string(), families(store->cache_), &handles, &db);
  if (status.IsInvalidArgument()) {
    return fail(ErrorCode::kUnsupportedVersion, what + ": it has unexpected column families: " + status.ToString());
  }
  if (!status.ok()) return std::unexpected(to_error(status, what));
  store->db_.reset(db);
  store->meta_ = handles[0];
  store->events_ = handles[1];
  store->index_ = handles[2];
  store->idempotency_ = handles[3];
  ESAAS_CHECK(store->check_format(fresh));
  return store;
}

Result<void> RocksDbStore::check_format(bool fresh) {
  std::string format;
  const rocksdb::Slice key(kFormatKey.data(), kFormatKey.size());
  const auto status = db_->Get(rocksdb::ReadOptions(), meta_, key, &format);
  if (status.ok()) {
    is_of_format_before_ = format == kFormatBefore;
    if (format == kFormat || is_of_format_before_) return {};
    return fail(ErrorCode::kUnsupportedVersion, "the event log in " + db_->GetName() + " has format \"" + format +
                                                    "\"; this program supports \"" + std::string(kFormat) +
                                                    "\" and the one before");
  }
  if (!status.IsNotFound()) return std::unexpected(to_error(status, "cannot read the log's format"));
  if (!fresh) return fail(ErrorCode::kDataLoss, db_->GetName() + " has no format marker: it is not an event log");
  return write_format();
}

Result<void> RocksDbStore::write_format() {
  rocksdb::WriteOptions options;
  options.sync = true;
  const rocksdb::Slice key(kFormatKey.data(), kFormatKey.size());
  const auto written = db_->Put(options, meta_, key, rocksdb::Slice(kFormat.data(), kFormat.size()));
  if (!written.ok()) return std::unexpected(to_error(written, "cannot write the log's format"));
  is_of_format_before_ = false;
  return {};
}

RocksDbStore::~RocksDbStore() {
  for (auto* handle : {meta_, events_, index_, idempotency_}) {
    if (handle != nullptr) db_->DestroyColumnFamilyHandle(handle);
  }
  db_.reset();
  if (lock_ != nullptr) env_->UnlockFile(lock_);
}

}  // namespace esaas::store
