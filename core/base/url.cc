#include "core/base/url.h"

#include <sodium.h>

#include <boost/url/authority_view.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>
#include <charconv>

namespace esaas {

namespace urls = boost::urls;

std::string HostPort::to_string() const {
  return (host.contains(':') ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

Result<HostPort> parse_host_port(std::string_view text) {
  const auto wrong = [](const char* why) { return fail(ErrorCode::kInvalidArgument, why); };
  const bool has_brackets = text.starts_with('[');
  if (has_brackets && !text.contains(']')) return wrong("a bracket is not closed");
  std::string host(text.substr(0, has_brackets ? text.find(']') + 1 : text.find(':')));
  const std::string_view port = text.substr(host.size());
  if (host.empty()) return wrong("has no host");
  HostPort where{.host = has_brackets ? host.substr(1, host.size() - 2) : host};
  // Boost.URL knows no zone of an address, as in [fe80::1%eth0].
  if (has_brackets && host.contains('%')) host = host.substr(0, host.find('%')) + "]";
  const auto parsed = urls::parse_authority(host);
  if (!parsed || parsed->has_userinfo() || parsed->host_type() == urls::host_type::ipvfuture) {
    return wrong(has_brackets ? "has no IPv6 address in its brackets" : "has an invalid character in its host");
  }
  if (port.empty()) return where;
  if (!port.starts_with(':')) return wrong("may only have a port after the host");
  const auto read = std::from_chars(port.data() + 1, port.data() + port.size(), where.port);
  if (read.ptr != port.data() + port.size() || where.port == 0) return wrong("must have a port between 1 and 65535");
  return where;
}

std::string to_base64(std::string_view bytes) {
  std::string text(sodium_base64_encoded_len(bytes.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  return sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
                           sodium_base64_VARIANT_ORIGINAL);
}

std::string basic_authorization(std::string_view user, std::string_view password) {
  return "Basic " + to_base64(std::string(user).append(":").append(password));
}

std::string percent_encode(std::string_view text, const char* plain) {
  return urls::encode(text, urls::unreserved_chars + urls::grammar::lut_chars(plain));
}

std::optional<std::string> percent_decode(std::string_view text, bool plus_is_space) {
  const auto encoded = urls::make_pct_string_view(text);
  if (!encoded) return std::nullopt;
  urls::encoding_opts options;
  options.space_as_plus = plus_is_space;
  return encoded->decode(options);
}

}  // namespace esaas
