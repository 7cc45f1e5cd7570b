#include "core/base/text.h"

#include <algorithm>
#include <cstddef>

namespace esaas {
namespace {

bool is_between(char c, unsigned least, unsigned most) {
  const auto value = static_cast<unsigned char>(c);
  return value >= least && value <= most;
}

/// The range of the second byte is what keeps overlong forms, surrogates and too large values out (Unicode, table 3-7).
struct Form {
  unsigned first_least, first_most;
  std::size_t size;
  unsigned second_least, second_most;
};
constexpr Form kForms[] = {
    {0x00, 0x7F, 1, 0, 0},       {0xC2, 0xDF, 2, 0x80, 0xBF}, {0xE0, 0xE0, 3, 0xA0, 0xBF},
    {0xE1, 0xEC, 3, 0x80, 0xBF}, {0xED, 0xED, 3, 0x80, 0x9F}, {0xEE, 0xEF, 3, 0x80, 0xBF},
    {0xF0, 0xF0, 4, 0x90, 0xBF}, {0xF1, 0xF3, 4, 0x80, 0xBF}, {0xF4, 0xF4, 4, 0x80, 0x8F},
};

/// Bytes of the well-formed character at the front of `text`, which is not empty; 0 when there is none.
std::size_t character_size(std::string_view text) {
  const auto* form = std::ranges::find_if(
      kForms, [&](const Form& one) { return is_between(text.front(), one.first_least, one.first_most); });
  if (form == std::end(kForms) || text.size() < form->size) return 0;
  if (form->size > 1 && !is_between(text[1], form->second_least, form->second_most)) return 0;
  for (std::size_t i = 2; i < form->size; ++i) {
    if (!is_between(text[i], 0x80, 0xBF)) return 0;
  }
  return form->size;
}

}  // namespace

bool is_valid_utf8(std::string_view text) {
  if (std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; })) return true;
  while (!text.empty()) {
    const std::size_t size = character_size(text);
    if (size == 0) return false;
    text.remove_prefix(size);
  }
  return true;
}

std::string to_valid_utf8(std::string_view text) {
  std::string valid;
  valid.reserve(text.size());
  while (!text.empty()) {
    const std::size_t size = character_size(text);
    valid.append(size == 0 ? "\xEF\xBF\xBD" : text.substr(0, size));
    text.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return valid;
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kSpaces = " \t";
  const std::size_t begin = text.find_first_not_of(kSpaces);
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(kSpaces) - begin + 1);
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (true) {
    const auto at = text.find(separator);
    parts.push_back(text.substr(0, at));
    if (at == std::string_view::npos) return parts;
    text.remove_prefix(at + 1);
  }
}

std::string lower_case(std::string_view text) {
  std::string made(text);
  std::ranges::transform(made, made.begin(),
                         [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
  return made;
}

std::string abridged(std::string text, std::size_t bytes_max) {
  constexpr std::string_view kMore = "...";
  if (text.size() <= bytes_max) return text;
  std::size_t end = bytes_max - kMore.size();
  while (end > 0 && is_between(text[end], 0x80, 0xBF)) --end;
  return text.substr(0, end).append(kMore);
}

}  // namespace esaas
