#pragma once
// The files of kinds/, which the build puts into the program.

#include <string_view>

namespace esaas::api::config {

/// Empty if there is no file of that name.
std::string_view shipped_text(std::string_view name);

}  // namespace esaas::api::config
