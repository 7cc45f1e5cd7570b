#pragma once
// Patterns in which '*' stands for any text, as in index names and allocation filters. Pure, thread-safe.

#include <string_view>

namespace esaas::model {

/// Never backtracks: both arguments come from tenants, and it runs on the controller's thread.
bool matches_wildcard(std::string_view pattern, std::string_view text);

}  // namespace esaas::model
