#include "reconcilers/mesos/embedded/front/http_front.h"

#include <list>
#include <map>
#include <utility>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "reconcilers/mesos/embedded/front/routes.h"
#include "reconcilers/mesos/embedded/front/session.h"

namespace esaas::embedded {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

class HttpFront::Impl : public std::enable_shared_from_this<HttpFront::Impl> {
 public:
  Impl(asio::io_context& io, Engine& engine, FrontOptions options)
      : io_(io), engine_(engine), options_(std::move(options)), routes_(engine, options_.credentials) {}

  Result<std::uint16_t> listen() {
    ESAAS_TRY(const std::uint16_t port, listen_on(options_.address, options_.port));
    for (const std::string& each : options_.agent_addresses) {
      // A front that listens everywhere has them already.
      [[maybe_unused]] const auto bound = listen_on(each, port);
    }
    return port;
  }

  void stop() {
    error_code ignored;
    for (Door& door : doors_) {
      door.acceptor.close(ignored);
      door.pause.cancel();
    }
    for (auto& [number, session] : sessions_) session->close();
  }

 private:
  /// One address that is listened on.
  struct Door {
    explicit Door(asio::io_context& io) : acceptor(io), pause(io) {}
    tcp::acceptor acceptor;
    asio::steady_timer pause;
  };

  Result<std::uint16_t> listen_on(const std::string& text, std::uint16_t port) {
    error_code error;
    const auto address = asio::ip::make_address(text, error);
    if (error) return fail(ErrorCode::kInvalidArgument, "'" + text + "' is not an address", "listen");
    const tcp::endpoint endpoint(address, port);
    const auto failed = [&](const char* what) {
      return fail(ErrorCode::kUnavailable,
                  std::string("cannot ") + what + " " + text + ":" + std::to_string(port) + ": " + error.message());
    };
    Door door(io_);
    if (door.acceptor.open(endpoint.protocol(), error); error) return failed("open");
    if (door.acceptor.set_option(tcp::acceptor::reuse_address(true), error); error) return failed("open");
    if (door.acceptor.bind(endpoint, error); error) return failed("bind");
    if (door.acceptor.listen(asio::socket_base::max_listen_connections, error); error) return failed("listen on");
    const std::uint16_t bound = door.acceptor.local_endpoint(error).port();
    auto keep = [self = shared_from_this()](const std::exception_ptr&) {};
    doors_.push_back(std::move(door));
    asio::co_spawn(io_, accept(doors_.back()), std::move(keep));
    return bound;
  }

  asio::awaitable<void> accept(Door& door) {
    while (door.acceptor.is_open()) {
      error_code error;
      tcp::socket socket = co_await door.acceptor.async_accept(asio::redirect_error(asio::use_awaitable, error));
      if (error == asio::error::operation_aborted) co_return;
      if (error) {
        // No file descriptors, for example: others have to end first.
        door.pause.expires_after(std::chrono::milliseconds(100));
        co_await door.pause.async_wait(asio::redirect_error(asio::use_awaitable, error));
        continue;
      }
      if (sessions_.size() >= options_.connections_max) continue;  // closed unanswered
      socket.set_option(tcp::no_delay(true), error);
      begin(std::move(socket));
    }
  }

  void begin(tcp::socket socket) {
    const std::uint64_t number = ++sessions_made_;
    auto session = std::make_shared<HttpSession>(std::move(socket), engine_, routes_, options_);
    sessions_.emplace(number, session);
    session->start([weak = weak_from_this(), number] {
      if (auto self = weak.lock()) self->sessions_.erase(number);
    });
  }

  asio::io_context& io_;
  std::list<Door> doors_;  // a list: those who wait at one refer to it
  Engine& engine_;
  FrontOptions options_;
  Routes routes_;
  std::uint64_t sessions_made_ = 0;
  std::map<std::uint64_t, std::shared_ptr<HttpSession>> sessions_;
};

HttpFront::HttpFront(asio::io_context& io, Engine& engine, FrontOptions options)
    : impl_(std::make_shared<Impl>(io, engine, std::move(options))) {}
HttpFront::~HttpFront() { impl_->stop(); }
Result<std::uint16_t> HttpFront::listen() { return impl_->listen(); }
void HttpFront::stop() { impl_->stop(); }

}  // namespace esaas::embedded
