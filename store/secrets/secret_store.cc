#include "store/secrets/secret_store.h"

#include <rocksdb/db.h>
#include <rocksdb/utilities/checkpoint.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <cstring>
#include <fstream>
#include <map>
#include <mutex>
#include <optional>

#include "core/base/assert.h"
#include "store/log/free_space.h"
#include "store/log/rocksdb_store.h"
#include "store/secrets/sealing.h"
#include "store/secrets/secret_listing.h"

namespace esaas::store {
namespace {

using Key = SealingKey;

struct Named {
  std::string id;
  std::uint32_t version = 0;
};

std::optional<Named> parse_record_key(std::string_view key) {
  if (key.size() < 6 || key.front() == '\0' || key[key.size() - 5] != '\0') return std::nullopt;
  Named named{.id = std::string(key.substr(0, key.size() - 5))};
  for (const char c : key.substr(key.size() - 4)) named.version = named.version << 8 | static_cast<unsigned char>(c);
  return named;
}

Result<void> keep_key(const std::filesystem::path& file, const Key& key) {
  return write_privately(file, {reinterpret_cast<const char*>(key.data()), key.size()});
}

Result<Key> make_key(const std::filesystem::path& file) {
  Key key{};
  randombytes_buf(key.data(), key.size());
  ESAAS_CHECK(keep_key(file, key));
  return key;
}

Result<Key> read_key(const std::filesystem::path& file) {
  Key key{};
  std::ifstream stream(file, std::ios::binary);
  stream.read(reinterpret_cast<char*>(key.data()), static_cast<std::streamsize>(key.size()));
  if (stream.gcount() != static_cast<std::streamsize>(key.size())) {
    return fail(ErrorCode::kDataLoss, file.string() + " is not the key that the secrets were encrypted with");
  }
  return key;
}

class RocksDbSecretStore final : public SecretStore {
 public:
  RocksDbSecretStore(std::unique_ptr<rocksdb::DB> db, Key key) : db_(std::move(db)), key_(key) {}
  ~RocksDbSecretStore() override { sodium_memzero(key_.data(), key_.size()); }
  RocksDbSecretStore(const RocksDbSecretStore&) = delete;
  RocksDbSecretStore& operator=(const RocksDbSecretStore&) = delete;

  Result<std::uint32_t> put(std::string_view id, std::string_view value) override {
    const std::lock_guard lock(mutex_);
    ESAAS_CHECK(check_room());
    ESAAS_TRY(const std::uint32_t newest, newest_version(id));
    const std::string record = secret_record_key(id, newest + 1);
    // The counter stays when a version is erased: no version is ever given twice.
    rocksdb::WriteBatch batch;
    batch.Put(record, seal(key_, record, value));
    batch.Put(counter_key(id), std::to_string(newest + 1));
    rocksdb::WriteOptions options;
    options.sync = true;
    if (const auto written = db_->Write(options, &batch); !written.ok()) {
      return std::unexpected(to_error(written, "cannot store a secret"));
    }
    return newest + 1;
  }

  Result<std::string> get(std::string_view id, std::uint32_t version) const override {
    const std::string record = secret_record_key(id, version);
    std::string sealed;
    const auto status = db_->Get(rocksdb::ReadOptions(), record, &sealed);
    if (status.IsNotFound()) {
      return fail(ErrorCode::kNotFound,
                  "there is no secret " + std::string(id) + " of version " + std::to_string(version));
    }
    if (!status.ok()) return std::unexpected(to_error(status, "cannot read a secret"));
    auto value = unseal(key_, record, sealed);
    if (!value) return fail(ErrorCode::kDataLoss, "secret " + std::string(id) + " cannot be decrypted");
    return std::move(*value);
  }

  Result<std::size_t> erase_unless(const std::function<bool(std::string_view, std::uint32_t)>& is_needed) override {
    const std::lock_guard lock(mutex_);
    rocksdb::WriteBatch batch;
    std::size_t erased = 0;
    if (!holder_.expired()) return erased;
    const std::unique_ptr<rocksdb::Iterator> each(db_->NewIterator(rocksdb::ReadOptions()));
    for (each->SeekToFirst(); each->Valid(); each->Next()) {
      const auto named = parse_record_key(each->key().ToStringView());
      if (!named || is_needed(named->id, named->version)) continue;
      batch.Delete(each->key());
      ++erased;
    }
    if (!each->status().ok()) return std::unexpected(to_error(each->status(), "cannot read the secrets"));
    if (erased == 0) return erased;
    ESAAS_CHECK(check_room());
    rocksdb::WriteOptions options;
    options.sync = true;
    auto status = db_->Write(options, &batch);
    // What was deleted is in the files until they are written anew.
    if (status.ok()) status = db_->Flush(rocksdb::FlushOptions());
    rocksdb::CompactRangeOptions compaction;
    compaction.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    if (status.ok()) status = db_->CompactRange(compaction, nullptr, nullptr);
    if (!status.ok()) return std::unexpected(to_error(status, "cannot erase secrets"));
    return erased;
  }

  std::shared_ptr<void> hold_erasures() override {
    const std::lock_guard lock(mutex_);
    auto holder = holder_.lock();
    if (holder == nullptr) holder_ = holder = std::make_shared<char>();
    return holder;
  }

  Result<void> copy_to(const std::filesystem::path& directory) const override {
    std::error_code failed;
    std::filesystem::create_directories(directory, failed);
    if (!failed) std::filesystem::permissions(directory, std::filesystem::perms::owner_all, failed);
    if (failed) return fail(ErrorCode::kInternal, "cannot create " + directory.string() + ": " + failed.message());
    if (const auto kept = keep_key(directory / "key", key_); !kept) return kept;
    rocksdb::Checkpoint* made = nullptr;
    auto status = rocksdb::Checkpoint::Create(db_.get(), &made);
    const std::unique_ptr<rocksdb::Checkpoint> checkpoint(made);
    if (status.ok()) status = checkpoint->CreateCheckpoint((directory / "db").string());
    if (!status.ok()) return std::unexpected(to_error(status, "cannot copy the secrets"));
    return {};
  }

  Result<std::vector<ListedSecret>> list() const {
    std::map<std::string, ListedSecret> listed;  // by record key
    const std::unique_ptr<rocksdb::Iterator> each(db_->NewIterator(rocksdb::ReadOptions()));
    // Counters come first: a newest version is taken for erased until its record follows.
    for (each->SeekToFirst(); each->Valid(); each->Next()) {
      ListedSecret secret;
      if (auto named = parse_record_key(each->key().ToStringView())) {
        secret = {.id = std::move(named->id), .version = named->version, .value = {}};
        ESAAS_TRY(secret.value, get(secret.id, secret.version));
      } else {
        secret.id = each->key().ToStringView().substr(1);
        ESAAS_TRY(secret.version, newest_version(secret.id));
      }
      listed[secret_record_key(secret.id, secret.version)] = secret;
    }
    if (!each->status().ok()) return std::unexpected(to_error(each->status(), "cannot read the secrets"));
    std::vector<ListedSecret> secrets;
    secrets.reserve(listed.size());
    for (auto& [record, secret] : listed) secrets.push_back(std::move(secret));
    return secrets;
  }

  Result<void> write(std::span<const ListedSecret> secrets) {
    rocksdb::WriteBatch batch;
    for (const ListedSecret& secret : secrets) {
      const std::string record = secret_record_key(secret.id, secret.version);
      if (secret.value) batch.Put(record, seal(key_, record, *secret.value));
      batch.Put(counter_key(secret.id), std::to_string(secret.version));
    }
    rocksdb::WriteOptions options;
    options.sync = true;
    const auto written = db_->Write(options, &batch);
    if (written.ok()) return {};
    return std::unexpected(to_error(written, "cannot store the secrets"));
  }

 private:
  /// RocksDB may abort the process when it writes to a file again after the disk has refused a write.
  Result<void> check_room() const {
    constexpr std::uint64_t kReserveBytes = 4U << 20U;
    const auto room = check_reserve(probe_file_system(db_->GetName()), kReserveBytes);
    if (room || room.error().code != ErrorCode::kResourceExhausted) return {};
    return fail(ErrorCode::kUnavailable, "secrets cannot be changed for lack of free space", "", room.error().rule);
  }

  /// No id begins with a zero byte.
  static std::string counter_key(std::string_view id) { return '\0' + std::string(id); }

  Result<std::uint32_t> newest_version(std::string_view id) const {
    std::string text;
    const auto status = db_->Get(rocksdb::ReadOptions(), counter_key(id), &text);
    if (status.IsNotFound()) return 0U;
    if (!status.ok()) return std::unexpected(to_error(status, "cannot read the secrets"));
    std::uint32_t version = 0;
    std::from_chars(text.data(), text.data() + text.size(), version);
    return version;
  }

  std::mutex mutex_;             // of those who change
  std::weak_ptr<void> holder_;  // while it lives, nothing is erased
  std::unique_ptr<rocksdb::DB> db_;
  Key key_;
};

Result<std::unique_ptr<RocksDbSecretStore>> open_in(const std::filesystem::path& directory) {
  ESAAS_ASSERT(sodium_init() >= 0, "libsodium does not start");
  std::error_code failed;
  std::filesystem::create_directories(directory, failed);
  if (!failed) std::filesystem::permissions(directory, std::filesystem::perms::owner_all, failed);
  if (failed) return fail(ErrorCode::kInternal, "cannot create " + directory.string() + ": " + failed.message());
  const bool has_secrets = std::filesystem::exists(directory / "db" / "CURRENT");
  const auto key_file = directory / "key";
  auto key = has_secrets || std::filesystem::exists(key_file) ? read_key(key_file) : make_key(key_file);
  if (!key) return std::unexpected(key.error());
  rocksdb::Options options;
  options.create_if_missing = true;
  options.paranoid_checks = true;
  options.write_buffer_size = 1U << 20U;
  options.keep_log_file_num = 2;
  options.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
  rocksdb::DB* db = nullptr;
  const auto status = rocksdb::DB::Open(options, (directory / "db").string(), &db);
  if (!status.ok()) return std::unexpected(to_error(status, "cannot open the secrets in " + directory.string()));
  return std::make_unique<RocksDbSecretStore>(std::unique_ptr<rocksdb::DB>(db), *key);
}

}  // namespace

Result<std::unique_ptr<SecretStore>> open_secret_store(const std::filesystem::path& directory) {
  return open_in(directory);
}

Result<std::vector<ListedSecret>> list_secret_store(const std::filesystem::path& directory) {
  ESAAS_TRY(const auto secrets, open_in(directory));
  return secrets->list();
}

Result<void> write_secret_store(const std::filesystem::path& directory, std::span<const ListedSecret> secrets) {
  ESAAS_TRY(const auto made, open_in(directory));
  return made->write(secrets);
}

}  // namespace esaas::store
