#include "core/base/saved_text.h"

#include <unicode/unistr.h>

#include <algorithm>
#include <cstdint>

#include "core/base/encoding.h"
#include "core/base/text.h"

namespace esaas {
namespace {

/// Null: UTF-8, or nothing that its first bytes tell.
const char* wide_encoding_of(std::string_view bytes) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("\xff\xfe\0\0"sv)) return "UTF-32LE";
  if (bytes.starts_with("\0\0\xfe\xff"sv)) return "UTF-32BE";
  if (!is_utf16(bytes)) return nullptr;
  return bytes.starts_with("\xfe\xff") || bytes.front() == '\0' ? "UTF-16BE" : "UTF-16LE";
}

}  // namespace

std::string saved_text(std::string_view bytes) {
  std::string text;
  if (const char* encoding = wide_encoding_of(bytes)) {
    icu::UnicodeString(bytes.data(), static_cast<std::int32_t>(bytes.size()), encoding).toUTF8String(text);
  } else {
    text = bytes;
  }
  if (text.starts_with(kByteOrderMark)) text.erase(0, kByteOrderMark.size());
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\r' && text[at + 1] != '\n') text[at] = '\n';
  }
  return text;
}

std::size_t line_that_is_not_utf8(std::string_view text) {
  for (std::size_t line = 1;; ++line) {
    const auto end = std::min(text.find('\n'), text.size());
    if (!is_valid_utf8(text.substr(0, end))) return line;
    if (end == text.size()) return 0;
    text.remove_prefix(end + 1);
  }
}

}  // namespace esaas
