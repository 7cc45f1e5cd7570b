#pragma once
// The kinds of companions that come with the program, in the form of a [[companion]] of the configuration. Pure.

#include <vector>

#include "core/model/companion_kind.h"

namespace esaas::companion {

/// Before the name of an indexer's index: where it keeps what the engine has rejected.
inline constexpr char kRejectedPrefix[] = "rejected-";

/// One without a `source.program` is offered only when the configuration says where its program is.
std::vector<model::CompanionKind> built_in_kinds();

}  // namespace esaas::companion
