#include "reconcilers/plan/requests/restored_names.h"

#include "reconcilers/plan/requests/index_patterns.h"

namespace esaas::reconcile {

std::string restored_name(const model::RestoreSnapshot& wanted, const std::string& index) {
  constexpr std::string_view kBackingMark = ".ds-";
  if (!wanted.has_prefix()) return index;
  const bool comes_with_stream = index.starts_with(kBackingMark) && !IndexPatterns(wanted.indices()).match(index);
  return std::string(index).insert(comes_with_stream ? kBackingMark.size() : 0, wanted.prefix());
}

NamesOrPatterns restored_patterns(const model::RestoreSnapshot& wanted) {
  NamesOrPatterns patterns;
  for (const std::string& name : wanted.indices()) *patterns.Add() = wanted.prefix() + name;
  return patterns;
}

}  // namespace esaas::reconcile
