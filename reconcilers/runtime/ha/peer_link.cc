#include "reconcilers/runtime/ha/peer_link.h"

#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "core/model/web_url.h"

namespace esaas::ha {

namespace asio = boost::asio;

Result<std::unique_ptr<PeerLink>> PeerLink::open(const HaConfig& config, const Keys& keys) {
  auto link = std::make_unique<PeerLink>(keys);
  ESAAS_TRY(link->tls_, http_client::trusting(config.ca_file, "ha.ca_file"));
  return link;
}

asio::awaitable<PeerLink::Opened> PeerLink::connect(std::string url, std::chrono::steady_clock::time_point deadline) {
  const auto where = model::parse_web_url(url);
  if (!where) co_return std::unexpected(http_client::Failure{.why = where.error().detail});
  const auto executor = co_await asio::this_coro::executor;
  auto& io = static_cast<asio::io_context&>(asio::query(executor, asio::execution::context));
  auto connection = std::make_shared<http_client::Connection>(io, where->tls ? tls_.get() : nullptr);
  connection->set_deadline(deadline);
  http_client::Peer peer{where->host, where->port};
  const auto opened = co_await connection->open(std::move(peer));
  if (!opened) co_return std::unexpected(opened.error());
  co_return connection;
}

std::string PeerLink::vouch(std::string_view address, std::string_view target, std::string_view authorization,
                            std::string_view cookie) const {
  return std::string(address) + " " + keys_.sign({address, target, authorization, cookie});
}

}  // namespace esaas::ha
