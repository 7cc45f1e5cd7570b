#pragma once
// The nftables rules of one agent. Pure.
//
// Going out, a confined task reaches the ports of Mesos's range only where they are listed for its cluster: what the
// agent does not know yet is closed. Coming in, a node without security is reached only from the agents of its own
// cluster and from the admitted networks. Other programs on the agent itself are not restricted.

#include <boost/json/array.hpp>

#include <functional>
#include <string>
#include <vector>

namespace esaas::api::cli {

struct FirewallOptions {
  std::vector<std::string> admitted = {};  ///< networks
  std::vector<std::string> ports = {"5050-5051", "31000-32000"};
  /// The numeric addresses of a host name or address.
  std::function<std::vector<std::string>(const std::string&)> resolve = {};
};

/// For `nft -f`, which replaces the table in one transaction. `clusters` are the items of GET /v1/firewall.
std::string firewall_rules(const boost::json::array& clusters, const FirewallOptions& options);

}  // namespace esaas::api::cli
