#pragma once
// WebService: Prometheus or Alertmanager at a configured URL. For one thread, that of its io_context.

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>

#include "core/model/web_url.h"
#include "reconcilers/runtime/http/connection.h"
#include "reconcilers/runtime/monitor/config.h"

namespace esaas::monitor {

class WebService {
 public:
  /// `settings` outlive it.
  WebService(boost::asio::io_context& io, std::string url, const MonitoringConfig& settings)
      : io_(io), url_(std::move(url)), settings_(settings) {}

  /// The target is relative to the URL. Gives the body of a 200; anything else is an error that names the URL.
  boost::asio::awaitable<Result<std::string>> ask(http_client::Request request);

 private:
  Result<http_client::Peer> prepare(http_client::Request& request);

  boost::asio::io_context& io_;
  std::string url_;
  const MonitoringConfig& settings_;
  std::shared_ptr<boost::asio::ssl::context> tls_;
};

}  // namespace esaas::monitor
