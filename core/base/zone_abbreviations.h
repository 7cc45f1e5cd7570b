#pragma once
// Abbreviations of time zones, such as CST, which people in different places read differently. Pure.

#include <string>
#include <string_view>
#include <vector>

namespace esaas {

/// The zones that `name` may stand for, beginning with the one that TimeZone::find takes it for. Empty for a name
/// that is not ambiguous.
std::vector<std::string> zones_abbreviated(std::string_view name);

}  // namespace esaas
