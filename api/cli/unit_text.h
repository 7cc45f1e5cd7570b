#pragma once
// Options of the command line that take an amount as people write it: --mem-mib 2GiB, --cpus-milli 0.4, --every 1d.

#include <CLI/CLI.hpp>

#include <string>

#include "core/base/units.h"

namespace esaas::api::cli {

/// What --help shows as the type of such an option.
inline constexpr const char* kDurationType = "DURATION";
inline constexpr const char* kSizeType = "SIZE";

/// For CLI::Option::transform: the text becomes a number of the unit.
inline CLI::Validator in_unit(Unit unit) {
  return {[unit](std::string& text) {
            const auto amount = parse_in(unit, text);
            if (!amount) return amount.error().detail;
            text = std::to_string(*amount);
            return std::string();
          },
          unit == Unit::kSeconds ? kDurationType
          : unit == Unit::kMib   ? kSizeType
                                 : "CPU"};
}

}  // namespace esaas::api::cli
