#include "api/config/toml_text.h"

#include <re2/re2.h>

#include <algorithm>
#include <charconv>

#include "core/base/saved_text.h"

namespace esaas::api::config {
namespace {

/// What stands before the two hexadecimal digits of a masked byte. Letters that are as good in a bare key as in a
/// string.
constexpr std::string_view kMark = "-u8-";

std::string mask(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string masked;
  masked.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte < 0x80 && !text.substr(i).starts_with(kMark)) {
      masked += text[i];
    } else {
      masked += kMark;
      masked += kDigits[byte / 16];
      masked += kDigits[byte % 16];
    }
  }
  return masked;
}

/// The parser bounds how deep values nest, and overflows the stack on a key of many parts. 0: there is none.
std::uint32_t line_of_deep_key(const std::string& masked) {
  static const re2::RE2 kDeepKey(R"re(((?:(?:[\w-]+|"(?:[^"\\\n]|\\.)*"|'[^'\n]*')[ \t]*\.[ \t]*){32}))re");
  re2::StringPiece key;
  if (!re2::RE2::PartialMatch(masked, kDeepKey, &key)) return 0;
  return static_cast<std::uint32_t>(1 + std::count(masked.data(), key.data(), '\n'));
}

}  // namespace

std::string unmask(std::string_view masked) {
  std::string text;
  text.reserve(masked.size());
  while (!masked.empty()) {
    unsigned char byte = 0;
    if (masked.starts_with(kMark) && masked.size() >= kMark.size() + 2) {
      const char* digits = masked.data() + kMark.size();
      if (std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2) {
        text += static_cast<char>(byte);
        masked.remove_prefix(kMark.size() + 2);
        continue;
      }
    }
    text += masked.front();
    masked.remove_prefix(1);
  }
  return text;
}

std::expected<toml::table, Mistake> parse_masked(std::string_view bytes) {
  const std::string text = saved_text(bytes);
  if (const std::size_t line = line_that_is_not_utf8(text); line != 0) {
    return std::unexpected(Mistake{static_cast<std::uint32_t>(line), "", "is not UTF-8"});
  }
  const std::string masked = mask(text);
  if (const std::uint32_t line = line_of_deep_key(masked); line != 0) {
    return std::unexpected(Mistake{line, "", "has a key of more than 32 parts"});
  }
  auto parsed = toml::parse(masked);
  if (parsed) return std::move(parsed).table();
  const auto& error = parsed.error();
  return std::unexpected(Mistake{static_cast<std::uint32_t>(error.source().begin.line), "",
                                 "is not TOML: " + unmask(error.description())});
}

}  // namespace esaas::api::config
