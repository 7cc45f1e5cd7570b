#pragma once
// The text of a message: from its character set into UTF-8, and without the flaws that would cost an object its
// fields. Pure.

#include <optional>
#include <string>
#include <string_view>

namespace esaas::indexer {

/// Bytes that the character set lacks become U+FFFD. Nothing: it is not known.
std::optional<std::string> decoded(std::string_view bytes, const std::string& charset);

/// Without NULs at its end, and with U+FFFD for invalid bytes and for escapes of half a character.
std::string mended_json(std::string_view text);

}  // namespace esaas::indexer
