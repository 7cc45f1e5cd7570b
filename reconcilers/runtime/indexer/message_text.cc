#include "reconcilers/runtime/indexer/message_text.h"

#include <unicode/ucnv.h>

#include <charconv>

#include "core/base/text.h"

namespace esaas::indexer {
namespace {

constexpr std::size_t kEscapeBytes = 6;

/// Whether an escape of a surrogate stands there: from 0xD800 for the first of a pair, from 0xDC00 for the second.
bool is_surrogate_at(std::string_view text, std::size_t at, unsigned first) {
  if (at + kEscapeBytes > text.size() || text.substr(at, 2) != "\\u") return false;
  unsigned unit = 0;
  std::from_chars(text.data() + at + 2, text.data() + at + kEscapeBytes, unit, 16);
  return unit >= first && unit < first + 0x400;
}

}  // namespace

std::optional<std::string> decoded(std::string_view bytes, const std::string& charset) {
  // No character set needs more than three bytes of UTF-8 for one of its own.
  std::string text(3 * bytes.size() + 1, '\0');
  UErrorCode status = U_ZERO_ERROR;
  const std::int32_t size = ucnv_convert("UTF-8", charset.c_str(), text.data(), static_cast<std::int32_t>(text.size()),
                                         bytes.data(), static_cast<std::int32_t>(bytes.size()), &status);
  if (U_FAILURE(status) != 0) return std::nullopt;
  text.resize(static_cast<std::size_t>(size));
  return text;
}

std::string mended_json(std::string_view text) {
  while (text.ends_with('\0')) text.remove_suffix(1);
  std::string mended = to_valid_utf8(text);
  for (std::size_t at = mended.find('\\'); at != std::string::npos; at = mended.find('\\', at + 2)) {
    const bool is_first = is_surrogate_at(mended, at, 0xD800);
    if (is_first && is_surrogate_at(mended, at + kEscapeBytes, 0xDC00)) {
      at += kEscapeBytes;
    } else if (is_first || is_surrogate_at(mended, at, 0xDC00)) {
      mended.replace(at + 2, 4, "fffd");
    }
  }
  return mended;
}

}  // namespace esaas::indexer
