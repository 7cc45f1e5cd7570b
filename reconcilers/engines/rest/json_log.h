#pragma once
// The vendors' container images make the engines log in JSON. Pure, thread-safe.

#include <string>
#include <string_view>

namespace esaas::es {

/// The text with each such entry as an archive's node would have written it, its stack trace included. Other lines
/// stay.
std::string in_plain_layout(std::string_view text);

}  // namespace esaas::es
