// text_hash spreads texts that are alike.

#include "store/log/text_hash.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

namespace esaas::store {
namespace {

TEST(TextHash, DependsOnEachByteTheSizeAndTheSeed) {
  std::set<std::uint32_t> seen;
  for (std::string text; text.size() < 40; text += 'a') {
    EXPECT_TRUE(seen.insert(text_hash(text)).second) << text;
    EXPECT_TRUE(seen.insert(text_hash(text, 1)).second) << text;
    for (char& c : text) {
      c = 'b';
      EXPECT_TRUE(seen.insert(text_hash(text)).second) << text;
      c = 'a';
    }
  }
}

TEST(TextHash, SpreadsCountedNamesOverItsLowBits) {
  constexpr std::uint32_t kSlots = 4'096;
  for (const std::string prefix : {"", "op-", "a-cluster-of-many-"}) {
    std::set<std::uint32_t> taken;
    for (std::uint32_t i = 0; i < kSlots; ++i) taken.insert(text_hash(prefix + std::to_string(i)) % kSlots);
    EXPECT_GT(taken.size(), kSlots * 6 / 10) << prefix;  // chance takes 63 %
  }
}

}  // namespace
}  // namespace esaas::store
