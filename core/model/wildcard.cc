#include "core/model/wildcard.h"

#include <cstring>

namespace esaas::model {

bool matches_wildcard(std::string_view pattern, std::string_view text) {
  std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == text;
  if (!text.starts_with(pattern.substr(0, star))) return false;
  // The leftmost match of a part leaves the most text for the parts after it, so no other needs to be tried.
  for (; star != std::string_view::npos; star = pattern.find('*')) {
    if (star > 0) {
      // Unlike string_view::find, it does not compare the whole part again at every position.
      const auto* found =
          static_cast<const char*>(text.empty() ? nullptr : ::memmem(text.data(), text.size(), pattern.data(), star));
      if (found == nullptr) return false;
      text.remove_prefix(static_cast<std::size_t>(found - text.data()) + star);
    }
    pattern.remove_prefix(star + 1);
  }
  return text.ends_with(pattern);
}

}  // namespace esaas::model
