#include "core/model/version.h"

#include <charconv>

namespace esaas::model {

std::optional<Version> parse_version(std::string_view text) {
  Version version;
  const char* at = text.data();
  const char* const end = at + text.size();
  std::uint32_t* const parts[] = {&version.major, &version.minor, &version.patch};
  for (std::uint32_t* part : parts) {
    if (part != parts[0] && (at == end || *at++ != '.')) return std::nullopt;
    const auto read = std::from_chars(at, end, *part);
    if (read.ec != std::errc()) return std::nullopt;
    at = read.ptr;
  }
  if (at != end) return std::nullopt;
  return version;
}

}  // namespace esaas::model
