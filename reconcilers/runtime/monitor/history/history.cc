#include "reconcilers/runtime/monitor/history/history.h"

#include <rocksdb/compaction_filter.h>
#include <rocksdb/db.h>

#include <algorithm>
#include <array>
#include <atomic>

#include "reconcilers/runtime/monitor/history/sample_codec.h"
#include "store/log/big_endian.h"

namespace esaas::store {
namespace {

using signals::Sample;

/// A column family each, so that short-lived samples do not make RocksDB rewrite the others.
enum Series : std::uint8_t { kFine, kCoarse, kInspections };
constexpr std::array kFamilyNames{"default", "coarse", "inspections"};

std::string key_of(std::uint64_t cluster, Time at) {
  std::string key;
  append_big_endian(cluster, key);
  append_big_endian(static_cast<std::uint64_t>(std::max<std::int64_t>(to_us(at), 0)), key);
  return key;
}

Time time_of(const rocksdb::Slice& key) {
  return from_us(static_cast<std::int64_t>(read_big_endian(key.ToStringView().substr(kBigEndianBytes))));
}

/// Steps are (begin, end], like the intervals of samples.
Time step_begin(Time at) { return Time{(at.time_since_epoch() - Duration{1}) / kCoarseStep * kCoarseStep}; }

Result<void> checked(const rocksdb::Status& status) {
  if (status.ok()) return {};
  return fail(ErrorCode::kUnavailable, "the history of samples is not available: " + status.ToString());
}

/// Goes by the time of the newest sample, so that it needs no clock.
class Expiry final : public rocksdb::CompactionFilter {
 public:
  Expiry(const std::atomic<Time>& newest, Duration kept) : newest_(newest), kept_(kept) {}

  bool Filter(int, const rocksdb::Slice& key, const rocksdb::Slice&, std::string*, bool*) const override {
    return time_of(key) + kept_ < newest_.load();
  }
  [[nodiscard]] const char* Name() const override { return "esaas.Expiry"; }

 private:
  const std::atomic<Time>& newest_;
  Duration kept_;
};

}  // namespace

class History::Impl {
 public:
  explicit Impl(Duration retention) : retention_(newest_, retention) {}

  Result<void> open(const std::filesystem::path& directory, bool only_reads) {
    rocksdb::Options options;
    options.create_if_missing = options.create_missing_column_families = !only_reads;
    options.allow_fallocate = false;  // the free space is the log's
    options.max_total_wal_size = 32U << 20U;
    options.write_buffer_size = 8U << 20U;
    options.compression = rocksdb::kZSTD;
    options.periodic_compaction_seconds = std::chrono::seconds(std::chrono::weeks{1}).count();
    options.keep_log_file_num = 2;
    options.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
    std::vector<rocksdb::ColumnFamilyDescriptor> wanted;
    for (const Series series : {kFine, kCoarse, kInspections}) {
      options.compaction_filter = series == kFine ? &fine_ : &retention_;
      wanted.emplace_back(kFamilyNames[series], options);
    }
    rocksdb::DB* db = nullptr;
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    ESAAS_CHECK(checked(only_reads ? rocksdb::DB::OpenForReadOnly(options, directory, wanted, &handles, &db)
                                   : rocksdb::DB::Open(options, directory, wanted, &handles, &db)));
    db_.reset(db);
    for (auto* handle : handles) families_.emplace_back(handle);
    return {};
  }

  Result<void> put(Series series, std::uint64_t cluster, Time at, std::string_view bytes) {
    if (series == kFine) newest_ = at;
    return checked(db_->Put({}, families_[series].get(), key_of(cluster, at), bytes));
  }

  Result<void> walk(Series series, std::uint64_t cluster, Time from, Time to, const Visit& visit) const {
    const std::string last = key_of(cluster, to);
    const std::unique_ptr<rocksdb::Iterator> each(db_->NewIterator({}, families_[series].get()));
    for (each->Seek(key_of(cluster, from + Duration{1})); each->Valid() && each->key().compare(last) <= 0;
         each->Next()) {
      ESAAS_CHECK(visit(time_of(each->key()), each->value().ToStringView()));
    }
    return checked(each->status());
  }

  Result<void> read(Series series, std::uint64_t cluster, Time from, Time to, std::vector<Sample>& samples) const {
    return walk(series, cluster, from, to, [&](Time at, std::string_view bytes) -> Result<void> {
      ESAAS_TRY(samples.emplace_back(), decode_sample(at, bytes));
      return {};
    });
  }

  Result<void> compact() {
    for (const auto& family : families_) ESAAS_CHECK(checked(db_->CompactRange({}, family.get(), nullptr, nullptr)));
    return {};
  }

 private:
  std::atomic<Time> newest_;
  Expiry fine_{newest_, kFineSpan + kCoarseStep};
  Expiry retention_;
  std::unique_ptr<rocksdb::DB> db_;
  std::vector<std::unique_ptr<rocksdb::ColumnFamilyHandle>> families_;
};

History::History(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
History::~History() = default;

Result<std::unique_ptr<History>> History::open(const std::filesystem::path& directory, Duration retention) {
  auto impl = std::make_unique<Impl>(retention);
  ESAAS_CHECK(impl->open(directory, false));
  return std::unique_ptr<History>(new History(std::move(impl)));
}

Result<std::unique_ptr<History>> History::open_to_read(const std::filesystem::path& directory) {
  std::error_code ignored;
  if (!std::filesystem::exists(directory / "CURRENT", ignored))
    return fail(ErrorCode::kNotFound, "there is no history of samples in " + directory.string());
  auto impl = std::make_unique<Impl>(Duration{});
  ESAAS_CHECK(impl->open(directory, true));
  return std::unique_ptr<History>(new History(std::move(impl)));
}

Result<void> History::add(std::uint64_t cluster, const Sample& sample, Time previous) {
  if (const Time begin = step_begin(previous); begin != step_begin(sample.at)) {
    std::vector<Sample> step;
    ESAAS_CHECK(impl_->read(kFine, cluster, begin, begin + kCoarseStep, step));
    if (!step.empty()) ESAAS_CHECK(impl_->put(kCoarse, cluster, step.back().at, encode_sample(signals::merge(step))));
  }
  return impl_->put(kFine, cluster, sample.at, encode_sample(sample));
}

Result<std::vector<Sample>> History::samples(std::uint64_t cluster, Time from, Time to) const {
  std::vector<Sample> fine;
  ESAAS_CHECK(impl_->read(kFine, cluster, std::max(from, step_begin(to - kFineSpan)), to, fine));
  std::vector<Sample> all;
  ESAAS_CHECK(impl_->read(kCoarse, cluster, from, fine.empty() ? to : step_begin(fine.front().at), all));
  std::ranges::move(fine, std::back_inserter(all));
  return all;
}

Result<void> History::add_inspection(std::uint64_t cluster, Time at, std::string_view bytes) {
  return impl_->put(kInspections, cluster, at, bytes);
}

Result<void> History::inspections(std::uint64_t cluster, Time from, Time to, const Visit& visit) const {
  return impl_->walk(kInspections, cluster, from, to, visit);
}

Result<void> History::compact() { return impl_->compact(); }

}  // namespace esaas::store
