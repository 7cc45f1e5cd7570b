// The index answers alike wherever its postings lie: in tables without filters, as older programs laid them out by
// levels, in tables with filters, merged or not, and in the memtable.

#include <gtest/gtest.h>

#include <set>

#include "store/log/index_entries.h"
#include "store/log/rocksdb_event_log.h"
#include "tests/store/closed_database.h"
#include "tests/store/memory_event_log.h"
#include "tests/store/sample_events.h"
#include "tests/store/temp_directory.h"

namespace esaas::store {
namespace {

class IndexTablesTest : public ::testing::Test {
 protected:
  /// Each opening leaves a table of what the one before appended.
  void open_append_and_compare() {
    const auto log = open_rocksdb_log({.directory = directory_.path(), .index_tail_events = 50});
    ASSERT_TRUE(log) << log.error().detail;
    for (int i = 0; i < 5; ++i) {
      const Batch batch = samples_.batch(50);
      for (const auto& event : batch.events) learn(event);
      ASSERT_TRUE(reference_.append(batch));
      ASSERT_TRUE((*log)->append(batch));
    }
    const std::uint64_t last = reference_.last_seq();
    for (const auto& [kind, value] : values_) {
      for (const bool newest_first : {false, true}) {
        for (const std::uint64_t margin : {std::uint64_t{0}, last / 3}) {
          const IndexQuery query{.kind = kind,
                                 .value = value,
                                 .from_seq = 1 + margin,
                                 .to_seq = last - margin,
                                 .newest_first = newest_first,
                                 .limit = last};
          ASSERT_EQ((*log)->read_index(query).value(), reference_.read_index(query).value()) << value;
        }
      }
    }
  }
  void learn(const event::Event& event) {
    for_each_index_entry(event, words_,
                         [&](IndexKind kind, std::string_view value, std::uint64_t) { values_.emplace(kind, value); });
  }

  testing::TempDirectory directory_;
  testing::SampleEvents samples_{3, 6};
  MemoryEventLog reference_;
  WordSet words_;
  std::set<std::pair<IndexKind, std::string>> values_{{IndexKind::kCluster, "logs-"}};
};

TEST_F(IndexTablesTest, AnswersAsALogInMemory) {
  open_append_and_compare();
  testing::change_closed_log(directory_.path(), [](rocksdb::DB& db, auto*, auto* index) {
    ASSERT_TRUE(db.CompactRange({}, index, nullptr, nullptr).ok());
  });
  for (int i = 0; i < 9; ++i) open_append_and_compare();
}

}  // namespace
}  // namespace esaas::store
