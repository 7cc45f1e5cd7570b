#include "core/base/network.h"

#include <arpa/inet.h>

#include <charconv>
#include <string>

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

}  // namespace esaas
