#include "reconcilers/mesos/endpoint.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "core/base/text.h"

namespace esaas::mesos {
namespace {

std::unexpected<Error> wrong(std::string_view text, std::string_view what) {
  return fail(ErrorCode::kInvalidArgument, fmt::format("master address \"{}\": {}", text, what));
}

/// A URL allows more in a host than any name has.
bool is_host_byte(unsigned char byte) {
  return std::isalnum(byte) != 0 || std::string_view(".-_:%").contains(static_cast<char>(byte));
}

}  // namespace

Result<Endpoint> parse_endpoint(std::string_view text) {
  auto endpoint = parse_host_port(text);
  if (!endpoint) return wrong(text, endpoint.error().detail);
  if (!std::ranges::all_of(endpoint->host, is_host_byte)) return wrong(text, "the host contains an invalid character");
  if (endpoint->port == 0) return wrong(text, "no port (host:port)");
  return endpoint;
}

Result<std::vector<Endpoint>> parse_endpoints(std::string_view text) {
  std::vector<Endpoint> endpoints;
  for (const std::string_view entry : split(text, ',')) {
    ESAAS_TRY(Endpoint endpoint, parse_endpoint(trimmed(entry)));
    if (std::ranges::find(endpoints, endpoint) != endpoints.end()) {
      return wrong(endpoint.to_string(), "named twice");
    }
    endpoints.push_back(std::move(endpoint));
  }
  return endpoints;
}

Result<Endpoint> parse_redirect(std::string_view location, bool tls) {
  const std::string_view scheme = tls ? "https:" : "http:";
  std::string_view rest = location;
  if (rest.starts_with(scheme)) rest.remove_prefix(scheme.size());
  if (!rest.starts_with("//")) {
    return fail(ErrorCode::kInvalidArgument,
                fmt::format("redirect to \"{}\": expected {}//host:port or //host:port", location, scheme));
  }
  rest.remove_prefix(2);
  return parse_endpoint(rest.substr(0, rest.find_first_of("/?#")));
}

}  // namespace esaas::mesos
