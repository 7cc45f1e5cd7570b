#pragma once
// The end of a sentence that may have a reason.

#include <string>

namespace esaas::store {

inline std::string because(const std::string& why) { return why.empty() ? "." : ": " + why; }

}  // namespace esaas::store
