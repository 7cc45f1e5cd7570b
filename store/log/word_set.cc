#include "store/log/word_set.h"

#include <algorithm>
#include <array>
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

std::string_view keep_in(std::pmr::memory_resource& arena, std::string_view text) {
  char* copy = static_cast<char*>(arena.allocate(text.size(), 1));
  return {copy, text.copy(copy, text.size())};
}

void WordSet::add_words_of(std::string_view text) {
  const std::span<char> folded(static_cast<char*>(texts_.allocate(text.size(), 1)), text.size());
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto c = static_cast<unsigned char>(text[at]);
    if (c >= kWordCharacters.size()) return add_words_beyond_ascii(text);
    folded[at] = kWordCharacters[c];
  }
  for (std::size_t at = 0; at < folded.size(); ++at) {
    const std::size_t begin = at;
    while (at < folded.size() && folded[at] != 0) ++at;
    if (at > begin) add({&folded[begin], std::min(at - begin, kWordBytesMax)});
  }
}

void WordSet::add_words_beyond_ascii(std::string_view text) {
  std::vector<std::string> found;
  append_words(text, found);
  for (const std::string& word : found) add(keep_in(texts_, word));
}

void WordSet::clear() {
  texts_.release();
  if (words_.empty()) return;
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
  words_.push_back(word);
  slot = static_cast<std::uint32_t>(words_.size());
  if (2 * words_.size() <= slots_.size()) return;
  slots_.assign(2 * slots_.size(), 0);
  for (std::uint32_t i = 0; i < words_.size(); ++i) slot_of(words_[i]) = i + 1;
}

}  // namespace esaas::store
