#include "core/base/suggestion.h"

#include <algorithm>

namespace esaas {
namespace {

/// Letters to add, drop or change.
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) row[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t above = row[j];
      row[j] = std::min({above + 1, row[j - 1] + 1, diagonal + (a[i - 1] == b[j - 1] ? 0 : 1)});
      diagonal = above;
    }
  }
  return row[b.size()];
}

}  // namespace

std::string suggestion(std::string_view wrong, const std::vector<std::string>& names) {
  if (wrong.size() > 64) return {};
  const std::string* nearest = nullptr;
  // Two changes turn a word of three letters into any other, as --all into --full.
  std::size_t least = wrong.size() - std::min(wrong.find_first_not_of('-'), wrong.size()) <= 3 ? 2 : 3;
  for (const auto& name : names) {
    const auto steps = distance(wrong, name);
    if (steps < least) {
      least = steps;
      nearest = &name;
    }
  }
  return nearest == nullptr ? "" : " (did you mean \"" + *nearest + "\"?)";
}

}  // namespace esaas
