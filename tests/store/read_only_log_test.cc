// A log on a full disk: it is opened to read, told as it was acknowledged, and left as it is.

#include <gtest/gtest.h>
#include <rocksdb/env.h>

#include <filesystem>
#include <map>
#include <memory>
#include <string>

#include "store/log/free_space.h"
#include "store/log/rocksdb_event_log.h"
#include "tests/store/fault_file_system.h"
#include "tests/store/log_check.h"
#include "tests/store/sample_events.h"
#include "tests/store/temp_directory.h"

namespace esaas::store {
namespace {

using testing::check_log;

class ReadOnlyLog : public ::testing::Test {
 protected:
  Result<std::unique_ptr<DurableLog>> open(bool only_reads) {
    return open_rocksdb_log(
        {.directory = directory_.path(), .only_reads = only_reads, .env = env_.get(), .index_tail_events = 50});
  }
  std::unique_ptr<DurableLog> must_open(bool only_reads = false) {
    auto log = open(only_reads);
    EXPECT_TRUE(log) << log.error().detail;
    return log ? std::move(*log) : nullptr;
  }
  void fill(EventLog& log, int batches) {
    for (int i = 0; i < batches; ++i) ASSERT_TRUE(log.append(samples_.batch(20)));
  }
  /// Sizes of all files, but of what RocksDB writes for people.
  [[nodiscard]] std::map<std::string, std::uintmax_t> files() const {
    std::map<std::string, std::uintmax_t> sizes;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(directory_.path())) {
      const bool is_for_people = entry.path().filename().string().starts_with("LOG");
      if (entry.is_regular_file() && !is_for_people) sizes[entry.path().string()] = entry.file_size();
    }
    return sizes;
  }

  testing::TempDirectory directory_;
  std::shared_ptr<testing::FaultFileSystem> disk_ = std::make_shared<testing::FaultFileSystem>();
  std::unique_ptr<rocksdb::Env> env_ = testing::make_env(disk_);
  testing::SampleEvents samples_;
};

TEST_F(ReadOnlyLog, AnEventInATableIsFoundAgainAndAgain) {
  fill(*must_open(), 2);
  (void)must_open();  // which puts the write-ahead log into a table
  const auto log = must_open(true);
  for (int time = 0; time < 3; ++time) {
    EXPECT_TRUE(log->read_one(7));
    EXPECT_TRUE(log->hash_of(40));
  }
}

TEST_F(ReadOnlyLog, AfterACommitThatFoundNoRoomAllThatWasAcknowledgedIsRead) {
  auto log = must_open();
  fill(*log, 20);
  disk_->set_free_bytes(1'000);
  const auto failed = log->append(samples_.batch(20));
  ASSERT_FALSE(failed);
  EXPECT_TRUE(is_disk_full(failed.error())) << failed.error().detail;
  log.reset();
  disk_->set_free_bytes(0);
  const auto before = files();

  log = must_open(true);
  EXPECT_EQ(log->last_seq(), 400U);
  EXPECT_EQ(*check_log(*log), 400U);
  EXPECT_EQ(log->events_to_index(), 0U);
  const auto refused = log->append({{testing::plain_event(401, log->last_time_at_us())}, {}});
  ASSERT_FALSE(refused);
  EXPECT_TRUE(is_disk_full(refused.error()));
  EXPECT_EQ(log->last_seq(), 400U);
  log.reset();
  EXPECT_EQ(files(), before);

  disk_->set_free_bytes(INT64_MAX);
  log = must_open();
  ASSERT_TRUE(log->append({{testing::plain_event(401, log->last_time_at_us())}, {}}));
  EXPECT_EQ(*check_log(*log), 401U);
}

TEST_F(ReadOnlyLog, IsHeldAsOneThatIsWritten) {
  {
    fill(*must_open(), 1);
  }
  const auto log = must_open(true);
  for (const bool only_reads : {false, true}) {
    const auto second = open(only_reads);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, ErrorCode::kUnavailable) << second.error().detail;
  }
}

TEST_F(ReadOnlyLog, OpeningToWriteThatFoundNoRoomLeavesItReadable) {
  {
    fill(*must_open(), 20);
  }
  std::size_t failures = 0;
  for (std::int64_t free_bytes = 0;; free_bytes = free_bytes * 2 + 100) {
    disk_->set_free_bytes(free_bytes);
    const auto opened = open(false);
    if (opened) break;
    EXPECT_TRUE(is_disk_full(opened.error())) << free_bytes << ": " << opened.error().detail;
    ++failures;
    disk_->set_free_bytes(0);
    EXPECT_EQ(*check_log(*must_open(true)), 400U) << free_bytes;
  }
  EXPECT_GT(failures, 3U);
}

TEST_F(ReadOnlyLog, IsNotMadeWhereThereIsNone) {
  const auto refused = open(true);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, ErrorCode::kNotFound);
  EXPECT_TRUE(files().empty());
}

}  // namespace
}  // namespace esaas::store
