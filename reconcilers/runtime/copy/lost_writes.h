#pragma once
// Keeps writes that a switch or a pass would lose.

#include <string>
#include <string_view>

#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {

/// Where lost writes go, and what their records name as `switch`.
struct Vault {
  const Side& side;
  std::string occasion;
  std::string index = kLostWrites;
};

/// One record for each document of the index. `operation` is "index" or "delete".
Result<void> keep_lost(const Vault& vault, const Index& index, const Documents& lost, std::string_view operation);

}  // namespace esaas::copy
