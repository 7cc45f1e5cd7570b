#include "store/log/finger_memtable.h"

#include <atomic>
#include <cstddef>
#include <mutex>
#include <utility>
#include <vector>

#include "store/log/finger_list.h"

namespace esaas::store {
namespace {

using KeyOrder = rocksdb::MemTableRep::KeyComparator;

class ListIterator : public rocksdb::MemTableRep::Iterator {
 public:
  ListIterator(const FingerList& list, const KeyOrder& order) : list_(list), order_(order) {}

  [[nodiscard]] bool Valid() const override { return entry_ != nullptr; }
  [[nodiscard]] const char* key() const override { return entry_; }
  void Next() override { entry_ = FingerList::next(entry_); }
  void Prev() override {
    entry_ = list_.find([&](const char* other) { return order_(other, entry_) < 0; }).before;
  }
  void Seek(const rocksdb::Slice& key, const char* encoded) override {
    entry_ = list_.find([&](const char* other) { return compare(other, key, encoded) < 0; }).after;
  }
  void SeekForPrev(const rocksdb::Slice& key, const char* encoded) override {
    entry_ = list_.find([&](const char* other) { return compare(other, key, encoded) <= 0; }).before;
  }
  void SeekToFirst() override { entry_ = list_.first(); }
  void SeekToLast() override {
    entry_ = list_.find([](const char*) { return true; }).before;
  }

 private:
  /// RocksDB names a key in either way.
  int compare(const char* entry, const rocksdb::Slice& key, const char* encoded) const {
    return encoded != nullptr ? order_(entry, encoded) : order_(entry, key);
  }

  const FingerList& list_;
  const KeyOrder& order_;
  const char* entry_ = nullptr;
};

/// RocksDB destroys, and does not free, an iterator that it wanted in an arena; but its public headers give no way to
/// allocate in one. So this one owns its memory, and leaves it to its thread for the next.
class ArenaIterator final : public ListIterator {
 public:
  static ArenaIterator* make(const FingerList& list, const KeyOrder& order) {
    Memory memory = spare_ ? std::move(spare_) : std::make_unique<std::byte[]>(sizeof(ArenaIterator));
    void* place = memory.get();
    return new (place) ArenaIterator(list, order, std::move(memory));
  }
  ~ArenaIterator() override { spare_ = std::move(memory_); }

 private:
  using Memory = std::unique_ptr<std::byte[]>;

  ArenaIterator(const FingerList& list, const KeyOrder& order, Memory memory)
      : ListIterator(list, order), memory_(std::move(memory)) {}

  static inline thread_local Memory spare_;
  Memory memory_;
};

/// Only MemTableRep::Get can read a LookupKey. It asks for an iterator, and in RocksDB 7.8 never deletes it. This one
/// can be deleted afterwards, whether RocksDB has or not.
class LookupIterator final : public ListIterator {
 public:
  LookupIterator(const FingerList& list, const KeyOrder& order) : ListIterator(list, order) { alive_ = this; }
  ~LookupIterator() override { alive_ = nullptr; }

  static void delete_if_left() { delete alive_; }

 private:
  static inline thread_local LookupIterator* alive_ = nullptr;
};

/// Memory that a flushed memtable leaves to the next one. The allocator would give it back to the kernel, and the
/// appender would wait for each page of it anew. Thread-safe.
class SpareBlocks {
 public:
  using Block = std::unique_ptr<char[]>;
  static constexpr std::size_t kBlockBytes = 256U << 10U;

  Block take() {
    const std::lock_guard lock(mutex_);
    if (blocks_.empty()) return std::make_unique_for_overwrite<char[]>(kBlockBytes);
    Block block = std::move(blocks_.back());
    blocks_.pop_back();
    return block;
  }
  void keep(std::vector<Block> blocks) {
    const std::lock_guard lock(mutex_);
    for (Block& block : blocks) {
      if (blocks_.size() < kSpareBytesMax / kBlockBytes) blocks_.push_back(std::move(block));
    }
  }

 private:
  /// The largest memtable of the log.
  static constexpr std::size_t kSpareBytesMax = 32U << 20U;

  std::mutex mutex_;
  std::vector<Block> blocks_;
};

class FingerMemtable final : public rocksdb::MemTableRep {
 public:
  FingerMemtable(const KeyOrder& order, rocksdb::Allocator* allocator, std::shared_ptr<SpareBlocks> spare)
      : MemTableRep(allocator), order_(order), spare_(std::move(spare)) {}
  ~FingerMemtable() override { spare_->keep(std::move(blocks_)); }

  rocksdb::KeyHandle Allocate(std::size_t bytes, char** entry) override {
    *entry = list_.make_entry(bytes, [&](std::size_t room) { return find_room(room); });
    return *entry;
  }
  void Insert(rocksdb::KeyHandle handle) override {
    const auto* entry = static_cast<const char*>(handle);
    list_.insert(entry, [&](const char* other) { return order_(other, entry) < 0; });
  }
  bool Contains(const char* key) const override {
    const char* found = list_.find([&](const char* other) { return order_(other, key) < 0; }).after;
    return found != nullptr && order_(found, key) == 0;
  }
  void Get(const rocksdb::LookupKey& key, void* context, bool (*take)(void*, const char*)) override {
    MemTableRep::Get(key, context, take);
    LookupIterator::delete_if_left();
  }
  /// Beyond what came from RocksDB's allocator.
  std::size_t ApproximateMemoryUsage() override { return block_bytes_.load(std::memory_order_relaxed); }

  Iterator* GetIterator(rocksdb::Arena* arena) override {
    return arena != nullptr ? ArenaIterator::make(list_, order_) : new ListIterator(list_, order_);
  }
  Iterator* GetDynamicPrefixIterator(rocksdb::Arena* arena) override {
    return arena != nullptr ? GetIterator(arena) : new LookupIterator(list_, order_);
  }

 private:
  void* find_room(std::size_t bytes) {
    // A large entry would leave much of a block unused.
    if (char* ignored = nullptr; bytes > SpareBlocks::kBlockBytes / 8) return MemTableRep::Allocate(bytes, &ignored);
    if (bytes > room_) {
      blocks_.push_back(spare_->take());
      room_ = SpareBlocks::kBlockBytes;
      block_bytes_ += room_;
    }
    char* memory = blocks_.back().get() + (SpareBlocks::kBlockBytes - room_);
    room_ -= bytes;
    return memory;
  }

  const KeyOrder& order_;
  const std::shared_ptr<SpareBlocks> spare_;
  std::vector<SpareBlocks::Block> blocks_;
  std::size_t room_ = 0;  // in the last block
  std::atomic<std::size_t> block_bytes_ = 0;
  FingerList list_;
};

class FingerMemtables final : public rocksdb::MemTableRepFactory {
 public:
  [[nodiscard]] const char* Name() const override { return "esaas.FingerMemtables"; }

  using MemTableRepFactory::CreateMemTableRep;
  rocksdb::MemTableRep* CreateMemTableRep(const KeyOrder& order, rocksdb::Allocator* allocator,
                                          const rocksdb::SliceTransform*, rocksdb::Logger*) override {
    return new FingerMemtable(order, allocator, spare_);
  }

 private:
  const std::shared_ptr<SpareBlocks> spare_ = std::make_shared<SpareBlocks>();
};

}  // namespace

std::shared_ptr<rocksdb::MemTableRepFactory> finger_memtables() { return std::make_shared<FingerMemtables>(); }

}  // namespace esaas::store
