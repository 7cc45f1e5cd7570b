#include "reconcilers/runtime/http/fetch.h"

namespace esaas::http_client {

namespace asio = boost::asio;

Result<Tls> trusting(const std::filesystem::path& ca_file, std::string field) {
  auto tls = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_client);
  tls->set_verify_mode(asio::ssl::verify_peer);
  boost::system::error_code failed;
  if (ca_file.empty()) {
    tls->set_default_verify_paths(failed);
  } else {
    tls->load_verify_file(ca_file, failed);
  }
  if (!failed) return tls;
  return fail(ErrorCode::kInvalidArgument,
              "cannot use the certificates of " + ca_file.string() + ": " + failed.message(), std::move(field));
}

asio::awaitable<Outcome<Answer>> fetch(asio::io_context& io, Tls tls, Peer peer, Request request, Duration timeout,
                                       std::uint64_t bytes_max) {
  Connection connection(io, tls.get());
  connection.set_deadline(std::chrono::steady_clock::now() + timeout);
  const auto opened = co_await connection.open(std::move(peer));
  if (!opened) co_return std::unexpected(opened.error());
  co_return co_await connection.exchange(std::move(request), bytes_max);
}

}  // namespace esaas::http_client
