// With our memtable RocksDB answers as a map does. Under AddressSanitizer this also shows that no iterator leaks.

#include "store/log/finger_memtable.h"

#include <gtest/gtest.h>
#include <rocksdb/db.h>

#include <atomic>
#include <map>
#include <random>
#include <thread>

#include "tests/store/temp_directory.h"

namespace esaas::store {
namespace {

class FingerMemtableTest : public ::testing::Test {
 protected:
  using Model = std::map<std::string, std::string>;
  using Iterator = std::unique_ptr<rocksdb::Iterator>;

  void SetUp() override { reopen(); }
  void reopen() {
    db_.reset();
    rocksdb::Options options;
    options.create_if_missing = true;
    options.fail_if_options_file_error = true;
    options.allow_concurrent_memtable_write = false;
    options.memtable_factory = finger_memtables();
    rocksdb::DB* db = nullptr;
    ASSERT_EQ(rocksdb::DB::Open(options, directory_.path(), &db).ToString(), "OK");
    db_.reset(db);
  }
  std::string get(const std::string& key) {
    std::string value;
    return db_->Get({}, key, &value).ok() ? value : "none";
  }
  std::string any_key() { return std::to_string(random_() % 500); }
  void change_at_random() {
    for (int i = 0; i < 2'000; ++i) {
      const std::string put = any_key();
      const std::string deleted = any_key();
      model_[put] = std::to_string(i);
      ASSERT_TRUE(db_->Put({}, put, model_[put]).ok());
      model_.erase(deleted);
      ASSERT_TRUE(db_->Delete({}, deleted).ok());
    }
  }
  void expect_as(const Model& model, const Iterator& at) {
    const auto expect_at = [&](Model::const_iterator wanted) {
      EXPECT_EQ(at->Valid() ? at->value().ToString() : "none", wanted != model.end() ? wanted->second : "none");
    };
    const auto before = [&](Model::const_iterator one) { return one == model.begin() ? model.end() : std::prev(one); };
    at->SeekToFirst();
    for (auto one = model.begin(); one != model.end(); ++one, at->Next()) expect_at(one);
    expect_at(model.end());
    at->SeekToLast();
    for (auto one = before(model.end()); one != model.end(); one = before(one), at->Prev()) expect_at(one);
    expect_at(model.end());
    for (int i = 0; i < 500; ++i) {
      const std::string key = any_key();
      at->Seek(key);
      expect_at(model.lower_bound(key));
      at->SeekForPrev(key);
      expect_at(before(model.upper_bound(key)));
    }
  }
  Iterator iterator() { return Iterator(db_->NewIterator({})); }

  testing::TempDirectory directory_;
  std::unique_ptr<rocksdb::DB> db_;
  Model model_;
  std::mt19937 random_{1};
};

TEST_F(FingerMemtableTest, AnswersAsAMapBeforeAndAfterRecovery) {
  expect_as({}, iterator());
  change_at_random();
  expect_as(model_, iterator());
  for (int i = 0; i < 500; ++i) {
    const std::string key = any_key();
    EXPECT_EQ(get(key), model_.contains(key) ? model_[key] : "none");
  }
  reopen();
  expect_as(model_, iterator());
}

TEST_F(FingerMemtableTest, AnIteratorOutlivesWritesAFlushAndItsThread) {
  change_at_random();
  const Model then = model_;
  Iterator early;
  std::jthread([&] { early = iterator(); }).join();
  change_at_random();
  ASSERT_TRUE(db_->Flush({}).ok());
  expect_as(model_, iterator());
  expect_as(then, early);
}

TEST_F(FingerMemtableTest, IsReadWhileItIsWritten) {
  constexpr int kKeys = 5'000;
  std::atomic<int> written = 0;
  const auto read = [&] {
    for (int known = 0; known < kKeys; known = written) {
      if (known == 0) continue;
      const std::string key = std::to_string(known);
      ASSERT_EQ(get(key), key);
      const Iterator at = iterator();
      at->SeekForPrev(key);
      ASSERT_TRUE(at->Valid() && at->value() == key);
    }
  };
  const std::jthread one(read);
  const std::jthread other(read);
  for (int key = 1; key <= kKeys; written = key++) {
    EXPECT_TRUE(db_->Put({}, std::to_string(key), std::to_string(key)).ok());
  }
}

TEST_F(FingerMemtableTest, CountsItsMemoryAndUsesItAgainAfterAFlush) {
  for (const char fill : {'a', 'b', 'c'}) {
    std::uint64_t written = 0;
    for (std::size_t i = 0; i < 300; ++i) {
      const std::string key = std::to_string(i);
      model_[key] = std::string(i % 100 == 0 ? 300'000 : 100 * i, fill);
      written += model_[key].size();
      ASSERT_TRUE(db_->Put({}, key, model_[key]).ok());
    }
    std::uint64_t counted = 0;
    ASSERT_TRUE(db_->GetIntProperty("rocksdb.cur-size-active-mem-table", &counted));
    EXPECT_GT(counted, written);
    EXPECT_LT(counted, 2 * written);
    expect_as(model_, iterator());
    ASSERT_TRUE(db_->Flush({}).ok());
  }
}

}  // namespace
}  // namespace esaas::store
