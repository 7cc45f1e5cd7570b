#pragma once
// A file system for RocksDB that takes a WAL out of the kernel's cache once it is synced. Only the next start reads a
// WAL. Left there, it pushes out tables that are read, and each append waits for pages that were not in use lately.
// What is written and synced is the same as without it. Thread-safe as the file system below it is.

#include <rocksdb/file_system.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace esaas::store {

class UncachedWalFiles final : public rocksdb::FileSystemWrapper {
 public:
  /// So many bytes leave the cache at a time. A multiple of every page size: the page that the next append goes on in
  /// must stay, or it would be read back.
  static constexpr std::uint64_t kStepBytes = 256U << 10U;

  using FileSystemWrapper::FileSystemWrapper;
  [[nodiscard]] const char* Name() const override { return "esaas.UncachedWalFiles"; }

  rocksdb::IOStatus NewWritableFile(const std::string& name, const rocksdb::FileOptions& options,
                                    std::unique_ptr<rocksdb::FSWritableFile>* file,
                                    rocksdb::IODebugContext* debug) override {
    auto status = target()->NewWritableFile(name, options, file, debug);
    if (status.ok() && name.ends_with(".log")) *file = std::make_unique<Wal>(std::move(*file));
    return status;
  }

 private:
  class Wal final : public rocksdb::FSWritableFileOwnerWrapper {
   public:
    using FSWritableFileOwnerWrapper::FSWritableFileOwnerWrapper;

    using FSWritableFileOwnerWrapper::Append;
    rocksdb::IOStatus Append(const rocksdb::Slice& bytes, const rocksdb::IOOptions& options,
                             rocksdb::IODebugContext* debug) override {
      auto status = target()->Append(bytes, options, debug);
      if (status.ok()) written_ += bytes.size();
      return status;
    }

    rocksdb::IOStatus Sync(const rocksdb::IOOptions& options, rocksdb::IODebugContext* debug) override {
      const std::uint64_t end = written_ / kStepBytes * kStepBytes;
      auto status = target()->Sync(options, debug);
      // From the start, because the kernel keeps a group of pages that the end of an earlier range cut through.
      if (status.ok() && end > dropped_.exchange(end)) target()->InvalidateCache(0, end).PermitUncheckedError();
      return status;
    }

   private:
    // Another thread may sync while one appends.
    std::atomic<std::uint64_t> written_ = 0;
    std::atomic<std::uint64_t> dropped_ = 0;
  };
};

}  // namespace esaas::store
