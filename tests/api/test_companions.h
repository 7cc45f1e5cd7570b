#pragma once
// The kinds of companion that the API has in tests: the exporter alone.

#include "reconcilers/companions/built_in.h"

namespace esaas::api {

inline const model::CompanionCatalogue* test_companions() {
  static const model::CompanionCatalogue kCatalogue = [] {
    auto kinds = companion::built_in_kinds();
    std::erase_if(kinds, [](const model::CompanionKind& kind) { return kind.name != "exporter"; });
    return model::CompanionCatalogue{kinds};
  }();
  return &kCatalogue;
}

}  // namespace esaas::api
