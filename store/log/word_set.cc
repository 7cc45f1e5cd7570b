#include "store/log/word_set.h"

#include <algorithm>
#include <array>
#include <functional>
#include <string>

#include "store/log/words.h"

namespace esaas::store {
namespace {

/// An ASCII letter or digit in lower case; 0 for what divides words.
constexpr auto kWordCharacters = [] {
  std::array<char, 128> table{};
  for (unsigned c = '0'; c <= '9'; ++c) table[c] = static_cast<char>(c);
  for (unsigned c = 'a'; c <= 'z'; ++c) table[c] = table[c - 'a' + 'A'] = static_cast<char>(c);
  return table;
}();

}  // namespace

void WordSet::add_words_of(std::string_view text) {
  if (std::ranges::any_of(text, [](unsigned char c) { return c >= kWordCharacters.size(); })) {
    std::vector<std::string> found;
    append_words(text, found);
    for (const std::string& word : found) add(word);
    return;
  }
  std::array<char, kWordBytesMax> word{};
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::size_t size = 0;
    for (; at < text.size(); ++at) {
      const char c = kWordCharacters[static_cast<unsigned char>(text[at])];
      if (c == 0) break;
      if (size < word.size()) word[size++] = c;
    }
    if (size > 0) add({word.data(), size});
  }
}

void WordSet::clear() {
  if (words_.empty()) return;
  texts_.clear();
  words_.clear();
  slots_.assign(kSlotsMin, 0);
}

std::uint32_t& WordSet::slot_of(std::string_view word) {
  const std::size_t mask = slots_.size() - 1;
  std::size_t slot = std::hash<std::string_view>{}(word)&mask;
  while (slots_[slot] != 0 && words_[slots_[slot] - 1] != word) slot = (slot + 1) & mask;
  return slots_[slot];
}

void WordSet::add(std::string_view word) {
  std::uint32_t& slot = slot_of(word);
  if (slot != 0) return;
  words_.push_back(texts_.keep(word));
  slot = static_cast<std::uint32_t>(words_.size());
  if (2 * words_.size() <= slots_.size()) return;
  slots_.assign(2 * slots_.size(), 0);
  for (std::uint32_t i = 0; i < words_.size(); ++i) slot_of(words_[i]) = i + 1;
}

}  // namespace esaas::store
