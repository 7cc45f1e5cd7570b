#pragma once
// PeerLink: how one controller reaches another's API, and proves that it is one. Thread-safe.

#include <boost/asio/io_context.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "reconcilers/runtime/ha/config.h"
#include "reconcilers/runtime/ha/keys.h"
#include "reconcilers/runtime/http/fetch.h"

namespace esaas::ha {

inline constexpr char kPeerHeader[] = "ESaaS-Peer";
/// In that header, in place of a client's address: the controller asks for itself. No forwarded request has it.
inline constexpr std::string_view kOwnRequest = "controller";

class PeerLink {
 public:
  /// kInvalidArgument: `ha.ca_file` cannot be used.
  static Result<std::unique_ptr<PeerLink>> open(const HaConfig& config, const Keys& keys);
  explicit PeerLink(const Keys& keys) : keys_(keys) {}

  /// An open connection to the controller at `url`, with `deadline` set.
  using Opened = http_client::Outcome<std::shared_ptr<http_client::Connection>>;
  boost::asio::awaitable<Opened> connect(std::string url, std::chrono::steady_clock::time_point deadline);

  /// The value of kPeerHeader for a request that is made for the client at `address`.
  [[nodiscard]] std::string vouch(std::string_view address, std::string_view target, std::string_view authorization,
                                  std::string_view cookie) const;

 private:
  const Keys keys_;
  http_client::Tls tls_;
};

}  // namespace esaas::ha
