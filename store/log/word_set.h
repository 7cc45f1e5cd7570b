#pragma once
// WordSet: the words of texts (words.h), each once. It keeps its memory, so indexing an event allocates nothing. Not
// thread-safe.

#include <array>
#include <cstdint>
#include <memory_resource>
#include <span>
#include <string_view>
#include <vector>

namespace esaas::store {

/// A copy that lives until the arena is released.
std::string_view keep_in(std::pmr::memory_resource& arena, std::string_view text);

class WordSet {
 public:
  void add_words_of(std::string_view text);
  /// In the order of their first occurrence. They live until `clear`.
  [[nodiscard]] std::span<const std::string_view> words() const { return words_; }
  void clear();

 private:
  static constexpr std::size_t kSlotsMin = 128;

  void add_words_beyond_ascii(std::string_view text);
  /// `word` lies in `texts_`.
  void add(std::string_view word);
  [[nodiscard]] std::uint32_t& slot_of(std::string_view word);

  std::array<char, 4096> first_texts_{};  // enough for nearly every event
  std::pmr::monotonic_buffer_resource texts_{first_texts_.data(), first_texts_.size()};
  std::vector<std::string_view> words_;
  std::vector<std::uint32_t> slots_ =
      std::vector<std::uint32_t>(kSlotsMin);  // open addressing; 1 + position in words_, 0 for free
};

}  // namespace esaas::store
