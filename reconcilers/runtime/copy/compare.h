#pragma once
// Runs recorded queries on both clusters.

#include "reconcilers/runtime/copy/copier.h"

namespace esaas::copy {

/// See Copier::compare.
Result<std::vector<std::string>> compare_answers(const Side& from, const Side& to, const Pairs& pairs,
                                                 const std::vector<Query>& queries);

}  // namespace esaas::copy
