#pragma once
// The parts of URLs, by Boost.URL. Pure, thread-safe.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas {

/// Where something listens. No name is resolved.
struct HostPort {
  std::string host;  ///< a name or an address; an IPv6 address without its brackets
  std::uint16_t port = 0;

  /// `host:port`, with brackets around an IPv6 address.
  [[nodiscard]] std::string to_string() const;
  friend bool operator==(const HostPort&, const HostPort&) = default;
};

/// "host", "host:port" or "[address]:port"; the port is 0 where none is given. kInvalidArgument, with a predicate that
/// the caller gives a subject: "has no host".
Result<HostPort> parse_host_port(std::string_view text);

/// With padding, on one line.
std::string to_base64(std::string_view bytes);
/// The value of the header Authorization (RFC 7617).
std::string basic_authorization(std::string_view user, std::string_view password);

/// The text with %XX for all but unreserved characters and those in `plain`.
std::string percent_encode(std::string_view text, const char* plain = "");

/// The text with %XX decoded; nothing when an escape is malformed. In a query '+' is a space.
std::optional<std::string> percent_decode(std::string_view text, bool plus_is_space);

}  // namespace esaas
