#pragma once
// The files of a gateway's HAProxy, from the controller's table (decision 0060). Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <map>
#include <string>
#include <vector>

namespace esaas::api::cli {

struct GatewayOptions {
  std::vector<std::string> addresses = {"0.0.0.0"};  ///< to listen on
  std::vector<std::string> balancers = {};           ///< networks whose connections begin with the PROXY protocol
};

inline constexpr char kGatewayConfiguration[] = "haproxy.cfg";
inline constexpr char kGatewaySocket[] = "haproxy.sock";
/// How the names of the other files begin. The rest is a hash of their text, so a file never changes.
inline constexpr char kGatewayPartPrefix[] = "part-";

/// Texts by file name. `head` and `routes` are the answers of /v1/gateway and /v1/gateway/addresses.
std::map<std::string, std::string> gateway_files(const boost::json::object& head, const boost::json::array& routes,
                                                 const GatewayOptions& options);

}  // namespace esaas::api::cli
