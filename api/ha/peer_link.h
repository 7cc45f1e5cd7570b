#pragma once
// PeerLink: how one controller reaches another's API, and proves that it is one. Thread-safe.

#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "api/config/config.h"
#include "api/ha/keys.h"
#include "api/http/request.h"
#include "reconcilers/effects/http/connection.h"

namespace esaas::api::ha {

inline constexpr char kPeerHeader[] = "ESaaS-Peer";
/// In that header, in place of a client's address: the controller asks for itself. No forwarded request has it.
inline constexpr std::string_view kOwnRequest = "controller";

class PeerLink {
 public:
  /// kInvalidArgument: `ha.ca_file` cannot be used.
  static Result<std::unique_ptr<PeerLink>> open(const config::HaConfig& config, const Keys& keys);
  explicit PeerLink(const Keys& keys) : keys_(keys) {}

  /// An open connection to the controller at `url`, with `deadline` set.
  using Opened = http_client::Outcome<std::shared_ptr<http_client::Connection>>;
  boost::asio::awaitable<Opened> connect(std::string url, std::chrono::steady_clock::time_point deadline);

  /// The value of kPeerHeader for a request that is made for the client at `address`.
  [[nodiscard]] std::string vouch(const http::Request& request, std::string_view address) const;
  /// The address that the request's header vouches for. kPermissionDenied: no holder of the key has made it.
  [[nodiscard]] Result<std::string> vouched_address(const http::Request& request) const;

 private:
  const Keys keys_;
  boost::asio::ssl::context tls_{boost::asio::ssl::context::tls_client};
};

}  // namespace esaas::api::ha
