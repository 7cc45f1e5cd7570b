#include "api/ha/peer_link.h"

#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "api/auth/token.h"
#include "core/model/web_url.h"

namespace esaas::api::ha {

namespace asio = boost::asio;

Result<std::unique_ptr<PeerLink>> PeerLink::open(const config::HaConfig& config, const Keys& keys) {
  auto link = std::make_unique<PeerLink>(keys);
  boost::system::error_code failed;
  if (config.ca_file.empty()) {
    link->tls_.set_default_verify_paths(failed);
  } else {
    link->tls_.load_verify_file(config.ca_file, failed);
  }
  if (!failed) link->tls_.set_verify_mode(asio::ssl::verify_peer, failed);
  if (!failed) return link;
  return fail(ErrorCode::kInvalidArgument, config.ca_file.string() + ": " + failed.message(), "ha.ca_file");
}

asio::awaitable<PeerLink::Opened> PeerLink::connect(std::string url, std::chrono::steady_clock::time_point deadline) {
  const auto where = model::parse_web_url(url);
  if (!where) co_return std::unexpected(http_client::Failure{.why = where.error().detail});
  const auto executor = co_await asio::this_coro::executor;
  auto& io = static_cast<asio::io_context&>(asio::query(executor, asio::execution::context));
  auto connection = std::make_shared<http_client::Connection>(io, where->tls ? &tls_ : nullptr);
  connection->set_deadline(deadline);
  http_client::Peer peer{where->host, where->port};
  const auto opened = co_await connection->open(std::move(peer));
  if (!opened) co_return std::unexpected(opened.error());
  co_return connection;
}

std::string PeerLink::vouch(const http::Request& request, std::string_view address) const {
  return std::string(address) + " " + keys_.sign({address, request.target, request.authorization, request.cookie});
}

Result<std::string> PeerLink::vouched_address(const http::Request& request) const {
  std::string address = request.peer.substr(0, request.peer.find(' '));
  if (auth::is_same_secret(request.peer, vouch(request, address))) return address;
  return fail(ErrorCode::kPermissionDenied, "the header ESaaS-Peer is not signed with this log's key", kPeerHeader,
              "peer_key");
}

}  // namespace esaas::api::ha
