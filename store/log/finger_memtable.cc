#include "store/log/finger_memtable.h"

#include <cstddef>
#include <utility>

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

class FingerMemtable final : public rocksdb::MemTableRep {
 public:
  FingerMemtable(const KeyOrder& order, rocksdb::Allocator* allocator) : MemTableRep(allocator), order_(order) {}

  rocksdb::KeyHandle Allocate(std::size_t bytes, char** entry) override {
    *entry = list_.make_entry(bytes, [&](std::size_t room) { return MemTableRep::Allocate(room, entry); });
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
  std::size_t ApproximateMemoryUsage() override { return 0; }

  Iterator* GetIterator(rocksdb::Arena* arena) override {
    return arena != nullptr ? ArenaIterator::make(list_, order_) : new ListIterator(list_, order_);
  }
  Iterator* GetDynamicPrefixIterator(rocksdb::Arena* arena) override {
    return arena != nullptr ? GetIterator(arena) : new LookupIterator(list_, order_);
  }

 private:
  const KeyOrder& order_;
  FingerList list_;
};

class FingerMemtables final : public rocksdb::MemTableRepFactory {
 public:
  [[nodiscard]] const char* Name() const override { return "esaas.FingerMemtables"; }

  using MemTableRepFactory::CreateMemTableRep;
  rocksdb::MemTableRep* CreateMemTableRep(const KeyOrder& order, rocksdb::Allocator* allocator,
                                          const rocksdb::SliceTransform*, rocksdb::Logger*) override {
    return new FingerMemtable(order, allocator);
  }
};

}  // namespace

std::shared_ptr<rocksdb::MemTableRepFactory> finger_memtables() { return std::make_shared<FingerMemtables>(); }

}  // namespace esaas::store
