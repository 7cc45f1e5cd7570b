#include "api/http/server.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <optional>
#include <thread>
#include <vector>

#include "api/http/certificate.h"
#include "api/http/listening.h"
#include "api/http/problem.h"
#include "api/http/session.h"
#include "api/http/shard.h"
#include "store/os/worker.h"

namespace esaas::api::http {
namespace asio = boost::asio;
using Tcp = asio::ip::tcp;

class Server::Impl {
 public:
  Impl(ServerSettings settings, Service& service)
      : seats_(settings.limits.connections_max),
        streams_(settings.limits.streams_max),
        settings_(std::move(settings)),
        context_{service, settings_.limits, settings_.trusted_proxies, streams_, nullptr, settings_.on_exception} {}

  Result<void> start();
  void stop();

  std::uint16_t port_ = 0;
  Seats seats_;
  loop::FairShares streams_;

 private:
  Result<void> load_tls();
  void follow_certificate(const std::stop_token& stop);
  asio::awaitable<void> accept_connections();
  void take(Tcp::socket socket, Shard& shard);
  void turn_away(Tcp::socket& socket);

  ServerSettings settings_;
  SessionContext context_;
  std::vector<std::unique_ptr<Shard>> shards_;
  std::optional<Tcp::acceptor> acceptor_;
  std::size_t next_shard_ = 0;
  std::vector<std::jthread> threads_;
  std::jthread renewer_;
};

Result<void> Server::Impl::load_tls() {
  if (settings_.certificate_file.empty() && settings_.key_file.empty()) return {};
  if (settings_.certificate_file.empty() || settings_.key_file.empty()) {
    return fail(ErrorCode::kInvalidArgument, "TLS needs a certificate and a key", "tls", "tls_pair");
  }
  if (settings_.certificate == nullptr) settings_.certificate = std::make_shared<Certificate>();
  ESAAS_CHECK(settings_.certificate->look_at(settings_.certificate_file, settings_.key_file));
  context_.tls = settings_.certificate.get();
  return {};
}

/// By their contents, since links may be swapped anywhere on the way to them.
void Server::Impl::follow_certificate(const std::stop_token& stop) {
  while (store::rest(stop, settings_.certificate_period))
    static_cast<void>(settings_.certificate->look_at(settings_.certificate_file, settings_.key_file));
}

Result<void> Server::Impl::start() {
  ESAAS_TRY(const auto address, parse_listen_address(settings_.address));
  ESAAS_CHECK(load_tls());
  if (shows_tokens(address, context_.tls != nullptr, settings_.allow_plain_remote)) {
    return fail(ErrorCode::kInvalidArgument, settings_.address + " " + std::string(kShowsTokens), "http.listen",
                "tls_beyond_loopback");
  }
  const auto count = std::max<std::size_t>(settings_.threads, 1);
  for (std::size_t i = 0; i < count; ++i) shards_.push_back(std::make_unique<Shard>());
  asio::io_context& first = shards_.front()->context();
  ESAAS_TRY(acceptor_,
            settings_.listener ? settings_.listener->acceptor(first) : listen_on(first, address, settings_.port));
  port_ = acceptor_->local_endpoint().port();
  auto on_end = [this](const std::exception_ptr& error) {
    if (error && settings_.on_exception) settings_.on_exception("stopped accepting connections");
  };
  asio::co_spawn(shards_.front()->context(), accept_connections(), std::move(on_end));
  for (auto& shard : shards_)
    threads_.push_back(store::start_thread("http", [&shard](const std::stop_token&) { shard->run(); }));
  if (context_.tls != nullptr)
    renewer_ = store::start_thread("http-tls", [this](const std::stop_token& stop) { follow_certificate(stop); });
  return {};
}

asio::awaitable<void> Server::Impl::accept_connections() {
  while (acceptor_->is_open()) {
    Shard& shard = *shards_[next_shard_++ % shards_.size()];
    boost::system::error_code ec;
    Tcp::socket socket =
        co_await acceptor_->async_accept(shard.context(), asio::redirect_error(asio::use_awaitable, ec));
    if (!acceptor_->is_open()) co_return;
    if (!ec) {
      take(std::move(socket), shard);
      continue;
    }
    // Out of file descriptors, or a client that has gone: neither ends the server.
    asio::steady_timer pause(shards_.front()->context(), std::chrono::milliseconds(50));
    co_await pause.async_wait(asio::redirect_error(asio::use_awaitable, ec));
  }
}

void Server::Impl::take(Tcp::socket socket, Shard& shard) {
  boost::system::error_code ec;
  const auto endpoint = socket.remote_endpoint(ec);
  std::string address = ec ? std::string() : endpoint.address().to_string();
  auto seat = seats_.take("at " + address);
  if (seat == nullptr) return turn_away(socket);
  Arrival arrival{std::move(socket), std::move(address), std::move(seat)};
  if (&shard == shards_.front().get()) return start_session(shard, context_, std::move(arrival));
  asio::post(shard.context(), [this, &shard, arrival = std::move(arrival)]() mutable {
    start_session(shard, context_, std::move(arrival));
  });
}

/// One connection too many: told so if the socket takes it at once, never waited for.
void Server::Impl::turn_away(Tcp::socket& socket) {
  boost::system::error_code ec;
  if (context_.tls == nullptr) {
    std::string bytes;
    serialize(problem_response({ErrorCode::kUnavailable, "too many connections", "", "connections_max"}, ""), false,
              false, bytes);
    socket.non_blocking(true, ec);
    if (!ec) socket.write_some(asio::buffer(bytes), ec);
    socket.shutdown(Tcp::socket::shutdown_send, ec);
  }
  socket.close(ec);
}

void Server::Impl::stop() {
  if (threads_.empty()) return;
  asio::post(shards_.front()->context(), [this] {
    boost::system::error_code ignored;
    acceptor_->close(ignored);
  });
  for (auto& shard : shards_) shard->finish(settings_.limits.shutdown_grace);
  for (auto& thread : threads_) thread.join();
  threads_.clear();
  renewer_ = {};
}

Server::Server(ServerSettings settings, Service& service)
    : impl_(std::make_unique<Impl>(std::move(settings), service)) {}
Server::~Server() { impl_->stop(); }
Result<void> Server::start() { return impl_->start(); }
void Server::stop() { impl_->stop(); }
std::uint16_t Server::port() const { return impl_->port_; }
std::size_t Server::connections() const { return impl_->seats_.count(); }
std::size_t Server::streams() const { return impl_->streams_.held(); }

}  // namespace esaas::api::http
