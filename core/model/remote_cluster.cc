#include "core/model/remote_cluster.h"

#include <re2/re2.h>

#include <algorithm>

#include "core/base/text.h"

namespace esaas::model {

bool RemoteCluster::admits(std::string_view tenant) const {
  return std::ranges::any_of(tenants, [&](const std::string& one) { return one == "*" || one == tenant; });
}

std::optional<RemoteAddress> parse_remote_url(std::string_view url) {
  static const re2::RE2 pattern(R"((?i)http(s?)://([\w.:\[\]-]{1,260})((?:/[\w~-][\w.~-]{0,99}){0,8})/?)");
  std::string secure;
  std::string authority;
  RemoteAddress address;
  if (!re2::RE2::FullMatch({url.data(), url.size()}, pattern, &secure, &authority, &address.path)) return std::nullopt;
  auto peer = parse_host_port(lower_case(authority));
  if (!peer) return std::nullopt;
  address.is_tls = !secure.empty();
  address.peer = std::move(*peer);
  if (address.peer.port == 0) address.peer.port = address.is_tls ? 443 : 80;
  return address;
}

const RemoteCluster* find_remote(std::span<const RemoteCluster> remotes, std::string_view url,
                                 std::string_view tenant) {
  const auto address = parse_remote_url(url);
  const auto found = std::ranges::find_if(
      remotes, [&](const RemoteCluster& one) { return one.admits(tenant) && parse_remote_url(one.url) == address; });
  return !address || found == remotes.end() ? nullptr : &*found;
}

}  // namespace esaas::model
