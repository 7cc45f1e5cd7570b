#pragma once
// Version numbers. Pure.

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

namespace esaas::model {

struct Version {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  std::uint32_t patch = 0;

  friend auto operator<=>(const Version&, const Version&) = default;
};

/// "2.3.3"; nothing for anything else (a suffix, a missing part).
std::optional<Version> parse_version(std::string_view text);

}  // namespace esaas::model
