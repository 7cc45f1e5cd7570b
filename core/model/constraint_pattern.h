#pragma once
// The regular expressions of placement constraints. Tenants write them, and each pass that places a node compiles them.

#include <re2/re2.h>

#include "core/model/model.pb.h"

namespace esaas::model {

/// Instructions of the compiled patterns of one node group together. A host name's pattern has a few dozen.
inline constexpr int kConstraintInstructionsMax = 5'000;

inline bool is_pattern(ConstraintOperator which) {
  return which == CONSTRAINT_OPERATOR_LIKE || which == CONSTRAINT_OPERATOR_UNLIKE;
}

/// RE2 gives up on a program of about twice that size. By default it would compile 700,000 instructions.
inline re2::RE2::Options constraint_pattern_options() {
  re2::RE2::Options options(re2::RE2::Quiet);
  options.set_max_mem(128 << 10);
  return options;
}

}  // namespace esaas::model
