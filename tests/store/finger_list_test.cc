// A FingerList is in order however it is filled, cheap to fill in order, and whole for readers meanwhile.

#include "store/log/finger_list.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <numeric>
#include <random>
#include <thread>
#include <vector>

namespace esaas::store {
namespace {

class FingerListTest : public ::testing::Test {
 protected:
  static constexpr int kCount = 4'000;
  static constexpr int kNone = -1;

  static int number_in(const char* entry) {
    int number = kNone;
    if (entry != nullptr) std::memcpy(&number, entry, sizeof number);
    return number;
  }
  static std::vector<int> shuffled() {
    std::vector<int> numbers(kCount);
    std::iota(numbers.begin(), numbers.end(), 0);
    std::ranges::shuffle(numbers, std::mt19937(1));
    return numbers;
  }
  void insert(int number) {
    char* entry = list_.make_entry(sizeof number, [&](std::size_t bytes) {
      const std::size_t misalignment = memory_.size() % 8;
      return memory_.emplace_back(bytes + misalignment).data() + misalignment;
    });
    std::memcpy(entry, &number, sizeof number);
    list_.insert(entry, [&](const char* other) {
      ++comparisons_;
      return number_in(other) < number;
    });
  }
  [[nodiscard]] FingerList::Place find(int number) const {
    return list_.find([&](const char* other) { return number_in(other) < number; });
  }
  void expect_all() const {
    const char* entry = list_.first();
    for (int number = 0; number < kCount; ++number, entry = FingerList::next(entry)) {
      ASSERT_EQ(number_in(entry), number);
      ASSERT_EQ(number_in(find(number).after), number);
      ASSERT_EQ(number_in(find(number).before), number - 1);
    }
    EXPECT_EQ(number_in(entry), kNone);
    EXPECT_EQ(number_in(find(kCount).after), kNone);
  }

  std::vector<std::vector<char>> memory_;
  FingerList list_;
  int comparisons_ = 0;
};

TEST_F(FingerListTest, BeginsEmpty) {
  for (const char* entry : {list_.first(), find(1).before, find(1).after}) EXPECT_EQ(number_in(entry), kNone);
}

TEST_F(FingerListTest, AppendsWithOneComparison) {
  for (int number = 0; number < kCount; ++number) insert(number);
  expect_all();
  EXPECT_LT(comparisons_, kCount);
}

TEST_F(FingerListTest, TakesSortedRunsWithAFewComparisons) {
  for (int run = 0; run < 4; ++run) {
    for (int number = run; number < kCount; number += 4) insert(number);
  }
  expect_all();
  EXPECT_LT(comparisons_, 6 * kCount);
}

TEST_F(FingerListTest, TakesDescendingEntries) {
  for (int number = kCount; number-- > 0;) insert(number);
  expect_all();
}

TEST_F(FingerListTest, TakesAnyOrderInLogarithmicTime) {
  for (const int number : shuffled()) insert(number);
  expect_all();
  EXPECT_LT(comparisons_, 36 * kCount);
}

TEST_F(FingerListTest, IsWholeForReadersWhileItGrows) {
  const std::vector<int> numbers = shuffled();
  std::atomic<std::size_t> inserted = 0;
  const auto read = [&] {
    for (std::size_t known = 0; known < numbers.size(); known = inserted) {
      std::vector<int> seen;
      for (const char* at = list_.first(); at != nullptr; at = FingerList::next(at)) seen.push_back(number_in(at));
      ASSERT_GE(seen.size(), known);
      ASSERT_TRUE(std::ranges::is_sorted(seen));
      for (std::size_t i = 0; i < known; i += 50) ASSERT_EQ(number_in(find(numbers[i]).after), numbers[i]);
    }
  };
  const std::jthread one(read);
  const std::jthread other(read);
  for (const int number : numbers) {
    insert(number);
    if (++inserted % 100 == 0) std::this_thread::yield();
  }
}

}  // namespace
}  // namespace esaas::store
