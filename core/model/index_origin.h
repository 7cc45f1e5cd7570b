#pragma once
// How the copy of an index that rolls over keeps its age. Pure.

#include <string_view>

namespace esaas::model {

/// Engines let nobody set a creation date, and take no unknown settings. So the original's date, in milliseconds, is
/// the value of index.routing.allocation.exclude.ATTRIBUTE, for an attribute that no node has.
inline constexpr std::string_view kOriginAttribute = "esaas_origin";

}  // namespace esaas::model
