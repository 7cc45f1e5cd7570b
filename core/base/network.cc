#include "core/base/network.h"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>
#include <string>

#include "core/base/text.h"

namespace esaas {
namespace {

constexpr unsigned kAddressBits = 128;
constexpr unsigned kMappedPrefixBits = 96;

bool bit_of(const std::array<unsigned char, 16>& bytes, unsigned bit) {
  return (bytes[bit / 8] >> (7 - bit % 8) & 1) != 0;
}

}  // namespace

std::optional<Network> Network::parse(std::string_view text) {
  // inet_pton reads only up to a zero byte.
  if (text.find_first_not_of("0123456789abcdefABCDEF.:/") != std::string_view::npos) return std::nullopt;
  const std::size_t slash = text.find('/');
  const std::string_view address = text.substr(0, slash);
  const bool is_v4 = !address.contains(':');
  const std::string as_v6 = (is_v4 ? "::ffff:" : "") + std::string(address);
  Network network;
  if (is_v4 && !address.contains('.')) return std::nullopt;
  if (inet_pton(AF_INET6, as_v6.c_str(), network.bytes_.data()) != 1) return std::nullopt;
  network.prefix_ = kAddressBits;
  if (slash == std::string_view::npos) return network;
  const unsigned before = is_v4 ? kMappedPrefixBits : 0;
  unsigned prefix = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + slash + 1, end, prefix);
  if (read.ec != std::errc() || read.ptr != end || prefix > kAddressBits - before) return std::nullopt;
  network.prefix_ = before + prefix;
  for (unsigned bit = network.prefix_; bit < kAddressBits; ++bit) {
    if (bit_of(network.bytes_, bit)) return std::nullopt;
  }
  return network;
}

bool Network::contains(std::string_view address) const {
  const auto one = address.contains('/') ? std::nullopt : parse(address);
  if (!one) return false;
  for (unsigned bit = 0; bit < prefix_; ++bit) {
    if (bit_of(bytes_, bit) != bit_of(one->bytes_, bit)) return false;
  }
  return true;
}

bool is_ip_address(std::string_view text) { return !text.contains('/') && Network::parse(text).has_value(); }

bool is_dns_name(std::string_view text) {
  constexpr std::size_t kNameMax = 253;
  constexpr std::size_t kLabelMax = 63;
  if (text.empty() || text.size() > kNameMax) return false;
  return std::ranges::all_of(split(text, '.'), [](std::string_view label) {
    return !label.empty() && label.size() <= kLabelMax && !label.starts_with('-') && !label.ends_with('-') &&
           label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
  });
}

std::string host_and_port(std::string_view host, unsigned port) {
  return (host.contains(':') ? "[" + std::string(host) + "]" : std::string(host)) + ":" + std::to_string(port);
}

}  // namespace esaas
