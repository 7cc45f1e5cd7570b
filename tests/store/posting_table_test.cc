// Postings are sorted as their keys are, without the keys.

#include "store/log/posting_table.h"

#include <gtest/gtest.h>

#include "store/log/index_codec.h"
#include "tests/store/sample_events.h"

namespace esaas::store {
namespace {

TEST(PostingOrder, IsThatOfTheKeysAlsoWhereValuesBeginAlike) {
  std::vector<event::Event> events;
  for (const char* name : {"abcdefgé", "é", "abcdefgh", "abcdefg", "z", "abcdefga", "abcdef", "a"}) {
    event::Event& event = events.emplace_back(testing::plain_event(events.size() + 1));
    event.set_cluster(name);
    event.set_tenant(name);
  }
  PostingTable table;
  table.collect(events);
  std::vector<std::string> keys;
  for (const auto* one : table.sorted()) keys.push_back(posting_key(one->kind, one->value, one->first_seq));
  EXPECT_EQ(keys.size(), 2 * events.size());
  EXPECT_TRUE(std::ranges::is_sorted(keys));
}

}  // namespace
}  // namespace esaas::store
