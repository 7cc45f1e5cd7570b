#pragma once
// A cluster outside ESaaS that the configuration allows to be copied, or taken over. A plain value without secrets.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/url.h"

namespace esaas::model {

struct RemoteCluster {
  std::string url = {};
  std::vector<std::string> tenants = {};  ///< that may copy it; "*": all
  std::string ca_file = {};               ///< on the controller's machine; empty: the system's authorities
  std::string username = {};
  std::string password_file = {};          ///< on the controller's machine
  bool take_over = false;                  ///< the tenants may also adopt it
  std::string ca_key_file = {};            ///< of the first certificate in `ca_file`, for a take-over
  std::vector<std::string> nodes_dn = {};  ///< by which the nodes of a secured OpenSearch know each other

  [[nodiscard]] bool admits(std::string_view tenant) const;
};

struct RemoteAddress {
  bool is_tls = false;
  HostPort peer = {};     ///< the host in lower case, and never port 0
  std::string path = {};  ///< before each request's own; it does not end in a slash

  friend bool operator==(const RemoteAddress&, const RemoteAddress&) = default;
};

/// Whether the source of a copy is not the name of a cluster.
inline bool is_url(std::string_view source) { return source.contains("://"); }
/// Nothing unless it is http(s)://HOST[:PORT][/PATH]. So it has no password.
std::optional<RemoteAddress> parse_remote_url(std::string_view url);
/// The entry that lets the tenant read this address, or null.
const RemoteCluster* find_remote(std::span<const RemoteCluster> remotes, std::string_view url, std::string_view tenant);

}  // namespace esaas::model
