#pragma once
// A hash for tables of words and names in memory; never stored. For texts so short, std::hash costs more than the rest
// of a look-up. Pure, thread-safe.

#include <cstdint>
#include <cstring>
#include <string_view>

namespace esaas::store {

inline std::uint32_t text_hash(std::string_view text, std::uint64_t seed = 0) {
  std::uint64_t hash = seed << 32U | text.size();
  const auto mix = [&](std::uint64_t bits) { hash = (hash ^ hash >> 32U ^ bits) * 0x9E3779B97F4A7C15U; };
  const auto one = [&](std::size_t at) -> std::uint64_t { return static_cast<unsigned char>(text[at]); };
  const auto four = [&](std::size_t at) -> std::uint64_t {
    std::uint32_t bits = 0;
    std::memcpy(&bits, text.data() + at, sizeof bits);
    return bits;
  };
  mix(0);
  for (; text.size() > 8; text.remove_prefix(8)) mix(four(0) << 32U | four(4));
  // The rest by reads that may overlap, which spares a loop.
  if (text.size() >= 4) {
    mix(four(0) << 32U | four(text.size() - 4));
  } else if (!text.empty()) {
    mix(one(0) << 16U | one(text.size() / 2) << 8U | one(text.size() - 1));
  }
  mix(0);
  return static_cast<std::uint32_t>(hash >> 32U);
}

}  // namespace esaas::store
