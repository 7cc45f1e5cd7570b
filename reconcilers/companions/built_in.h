#pragma once
// The kinds of companions that come with the program, in the form of a [[companion]] of the configuration. Pure.

#include <vector>

#include "core/model/companion_kind.h"

namespace esaas::companion {

/// One without a `source.program` is offered only when the configuration says where its program is.
std::vector<model::CompanionKind> built_in_kinds();

}  // namespace esaas::companion
