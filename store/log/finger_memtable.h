#pragma once
// A memtable of RocksDB upon FingerList, for keys that mostly come in order. RocksDB's own skip list, as Debian builds
// it, asserts the order on all of its levels with each key: dozens of comparisons where one will do. Nothing on disk
// depends on which is used. Needs `allow_concurrent_memtable_write` off.

#include <rocksdb/memtablerep.h>

#include <memory>

namespace esaas::store {

std::shared_ptr<rocksdb::MemTableRepFactory> finger_memtables();

}  // namespace esaas::store
