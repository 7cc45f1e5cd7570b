#include "api/http/client_address.h"

#include <boost/asio/ip/address.hpp>

#include <algorithm>

namespace esaas::api::http {
namespace {

/// Some proxies add the port: "10.0.0.1:4711", "[::1]:4711".
std::string_view address_in(std::string_view entry) {
  entry.remove_prefix(std::min(entry.find_first_not_of(" \t"), entry.size()));
  entry = entry.substr(0, entry.find_last_not_of(" \t") + 1);
  if (entry.starts_with('[')) return entry.substr(1, entry.find(']') - 1);
  return std::ranges::count(entry, ':') == 1 ? entry.substr(0, entry.find(':')) : entry;
}

/// The lock-out and the audit tell clients apart by this text.
std::string usual_spelling(std::string_view address) {
  namespace ip = boost::asio::ip;
  boost::system::error_code is_v4;
  const ip::address_v6 v6 = ip::make_address_v6(std::string(address), is_v4);
  if (is_v4) return std::string(address);
  return v6.is_v4_mapped() ? ip::make_address_v4(ip::v4_mapped, v6).to_string() : v6.to_string();
}

}  // namespace

std::string client_address(std::string peer, std::string_view forwarded_for, const std::vector<Network>& trusted) {
  while (std::ranges::any_of(trusted, [&](const Network& one) { return one.contains(peer); })) {
    const std::size_t comma = forwarded_for.rfind(',');
    const bool is_first = comma == std::string_view::npos;
    const std::string_view before = address_in(is_first ? forwarded_for : forwarded_for.substr(comma + 1));
    if (before.contains('/') || !Network::parse(before)) break;
    peer = usual_spelling(before);
    forwarded_for = forwarded_for.substr(0, is_first ? 0 : comma);
  }
  return peer;
}

}  // namespace esaas::api::http
