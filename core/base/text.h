#pragma once
// Text from outside, made safe to keep. Pure, thread-safe.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace esaas {

/// True for well-formed UTF-8 (no overlong forms, no surrogates, nothing beyond U+10FFFF).
bool is_valid_utf8(std::string_view text);

/// `text` with every byte that is not part of well-formed UTF-8 replaced by U+FFFD.
std::string to_valid_utf8(std::string_view text);

/// Without spaces and tabs around it.
std::string_view trimmed(std::string_view text);

/// What lies between the separators, also where that is empty: so at least one part.
std::vector<std::string_view> split(std::string_view text, char separator);

/// Of ASCII letters.
std::string lower_case(std::string_view text);

/// `text` if it has at most `bytes_max` bytes, else as many whole characters as fit there before "...".
/// Precondition: `bytes_max` is at least 3.
std::string abridged(std::string text, std::size_t bytes_max);

}  // namespace esaas
