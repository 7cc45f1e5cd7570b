#include "api/routes/name_match.h"

#include <unicode/unistr.h>

#include <algorithm>

namespace esaas::api {
namespace {

std::string case_folded(std::string_view text) {
  std::string folded;
  icu::UnicodeString::fromUTF8(text).foldCase().toUTF8String(folded);
  return folded;
}

}  // namespace

NameMatch::NameMatch(std::string_view typed) {
  while (typed.starts_with(' ')) typed.remove_prefix(1);
  while (typed.ends_with(' ')) typed.remove_suffix(1);
  text_ = case_folded(typed);
}

NameMatch::Rank NameMatch::rank(std::string_view name) const {
  std::string folded;
  if (std::ranges::any_of(name, [](unsigned char c) { return c >= 0x80 || (c >= 'A' && c <= 'Z'); }))
    name = folded = case_folded(name);
  if (name == text_) return Rank::kWhole;
  if (name.starts_with(text_)) return Rank::kPrefix;
  return name.contains(text_) ? Rank::kPart : Rank::kNone;
}

}  // namespace esaas::api
