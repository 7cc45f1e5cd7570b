#pragma once
// Network: a range of IP addresses. Pure.

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace esaas {

class Network {
 public:
  /// "10.0.0.0/8", "::1/128"; an address alone is itself. Bits beyond the prefix would be ignored in silence: refused.
  static std::optional<Network> parse(std::string_view text);

  /// False for what is no address. An IPv4 address counts in its IPv6 form too ("::ffff:10.0.0.1").
  [[nodiscard]] bool contains(std::string_view address) const;

 private:
  std::array<unsigned char, 16> bytes_{};  // as IPv6
  unsigned prefix_ = 0;
};

bool is_ip_address(std::string_view text);
/// Labels of small letters, digits and dashes, as DNS limits them.
bool is_dns_name(std::string_view text);
/// "HOST:PORT", with an IPv6 address in brackets.
std::string host_and_port(std::string_view host, unsigned port);

}  // namespace esaas
