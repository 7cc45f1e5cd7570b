#include "core/model/wildcard.h"

#include <fnmatch.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace esaas::model {
namespace {

std::vector<std::string> all_words(std::string_view alphabet, std::size_t length_max) {
  std::vector<std::string> words{""};
  for (std::size_t i = 0; words[i].size() < length_max; ++i) {
    for (const char letter : alphabet) words.push_back(words[i] + letter);
  }
  return words;
}

TEST(Wildcard, AgreesWithFnmatchOnAllShortInputs) {
  const auto texts = all_words("ab", 5);
  for (const std::string& pattern : all_words("ab*", 5)) {
    for (const std::string& text : texts) {
      ASSERT_EQ(matches_wildcard(pattern, text), fnmatch(pattern.c_str(), text.c_str(), 0) == 0)
          << pattern << " on " << text;
    }
  }
}

TEST(Wildcard, OnlyTheStarIsSpecial) {
  EXPECT_FALSE(matches_wildcard("log?", "logs"));
  EXPECT_FALSE(matches_wildcard("[l]ogs", "logs"));
  EXPECT_TRUE(matches_wildcard("a.[b]?*", "a.[b]?c"));
}

/// A matcher that backtracks would not finish this in a lifetime.
TEST(Wildcard, ManyStarsAreNoProblem) {
  std::string pattern;
  for (int i = 0; i < 120; ++i) pattern += "*a";
  const std::string name(254, 'a');
  EXPECT_FALSE(matches_wildcard(pattern + "*b", name));
  EXPECT_TRUE(matches_wildcard(pattern + "*b", name + "b"));
}

}  // namespace
}  // namespace esaas::model
