#include "api/cli/terminal_filter.h"

#include <algorithm>
#include <array>
#include <optional>

namespace esaas::api::cli {
namespace {

constexpr std::array<std::string_view, 5> kHarmless{"\r\n", "\x1b[0m", "\x1b[31m", "\x1b[32m", "\x1b[33m"};

struct Piece {
  std::size_t bytes = 1;
  bool is_shown = true;
};

/// What the text begins with; nothing when it is too short to tell.
std::optional<Piece> first_piece(std::string_view text) {
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
  if (byte(0) == 0xc2) {  // U+0080 to U+009F are controls too
    if (text.size() < 2) return std::nullopt;
    return byte(1) >= 0x80 && byte(1) <= 0x9f ? Piece{2, false} : Piece{};
  }
  if (byte(0) == 0xe2) {  // U+202A to U+202E, and U+2066 to U+2069
    if (text.size() < 3) return std::nullopt;
    const bool reorders = (byte(1) == 0x80 && byte(2) >= 0xaa && byte(2) <= 0xae) ||
                          (byte(1) == 0x81 && byte(2) >= 0xa6 && byte(2) <= 0xa9);
    return reorders ? Piece{3, false} : Piece{};
  }
  if ((byte(0) >= 0x20 && byte(0) != 0x7f) || byte(0) == '\n' || byte(0) == '\t') return Piece{};
  for (const std::string_view sequence : kHarmless) {
    if (text.starts_with(sequence)) return Piece{sequence.size()};
    if (sequence.starts_with(text)) return std::nullopt;
  }
  return Piece{1, false};
}

}  // namespace

TerminalFilter::~TerminalFilter() {
  pass_on(true);
  stream_.rdbuf(target_);
}

void TerminalFilter::write_raw(std::ostream& stream, std::string_view sequence) {
  const auto* filter = dynamic_cast<TerminalFilter*>(stream.rdbuf());
  (filter == nullptr ? stream.rdbuf() : filter->target_)->sputn(sequence.data(), std::ssize(sequence));
}

bool TerminalFilter::pass_on(bool is_last) {
  std::string clean;
  std::string_view rest = pending_;
  while (!rest.empty()) {
    const std::optional<Piece> known = first_piece(rest);
    if (!known && !is_last) break;
    const Piece piece = known.value_or(Piece{1, false});
    clean += piece.is_shown ? rest.substr(0, piece.bytes) : " ";
    rest.remove_prefix(piece.bytes);
  }
  pending_.erase(0, pending_.size() - rest.size());
  return target_->sputn(clean.data(), std::ssize(clean)) == std::ssize(clean);
}

TerminalFilter::int_type TerminalFilter::overflow(int_type c) {
  if (traits_type::eq_int_type(c, traits_type::eof())) return traits_type::not_eof(c);
  pending_ += traits_type::to_char_type(c);
  return pass_on(false) ? c : traits_type::eof();
}

std::streamsize TerminalFilter::xsputn(const char* text, std::streamsize count) {
  pending_.append(text, static_cast<std::size_t>(count));
  return pass_on(false) ? count : 0;
}

}  // namespace esaas::api::cli
