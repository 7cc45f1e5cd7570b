#include "reconcilers/mesos/embedded/runner/loopback_download.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <exception>
#include <fstream>
#include <utility>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address_v4.hpp>

#include "core/model/web_url.h"
#include "reconcilers/runtime/http/fetch.h"

namespace esaas::embedded {
namespace {

namespace asio = boost::asio;
using Clock = std::chrono::steady_clock;

constexpr std::uint64_t kBytesMax = std::uint64_t{4} << 30U;
constexpr std::chrono::seconds kConnectTimeout{5};
constexpr std::chrono::minutes kTransferTimeout{10};

Result<model::WebUrl> parse(const std::string& text) {
  auto url = model::parse_web_url(text);
  if (!url) return fail(ErrorCode::kInvalidArgument, "the URL " + url.error().detail);
  if (url->host == "localhost") url->host = "127.0.0.1";
  boost::system::error_code error;
  const auto address = asio::ip::make_address_v4(url->host, error);
  if (!error && address.is_loopback()) return url;
  return fail(ErrorCode::kInvalidArgument, "the embedded Mesos fetches over http from loopback only");
}

std::unexpected<Error> failed(const http_client::Failure& failure) {
  return fail(ErrorCode::kUnavailable, failure.why);
}

asio::awaitable<Result<void>> download(http_client::Connection& connection, model::WebUrl url,
                                       std::filesystem::path path) {
  const HostPort peer{url.host, url.port};
  connection.set_deadline(Clock::now() + kConnectTimeout);
  const auto opened = co_await connection.open(peer);
  if (!opened) co_return failed(opened.error());
  connection.set_deadline(Clock::now() + kTransferTimeout);
  http_client::Request request;
  request.target = url.target;
  request.headers.emplace_back("Connection", "close");
  const auto head = co_await connection.ask(std::move(request), kBytesMax);
  if (!head) co_return failed(head.error());
  if (head->status != 200) co_return fail(ErrorCode::kUnavailable, "the answer was " + std::to_string(head->status));
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  while (file) {
    const auto piece = co_await connection.next_piece();
    if (!piece) co_return failed(piece.error());
    if (piece->empty()) break;
    file.write(piece->data(), static_cast<std::streamsize>(piece->size()));
  }
  file.close();
  if (!file) co_return fail(ErrorCode::kInternal, "cannot write " + path.string() + ": " + std::strerror(errno));
  co_return Result<void>{};
}

}  // namespace

Result<void> download_from_loopback(const std::string& url, const std::filesystem::path& path) {
  ESAAS_TRY(model::WebUrl target, parse(url));
  asio::io_context io;
  http_client::Connection connection(io);
  return http_client::wait_for(io, download(connection, std::move(target), path));
}

}  // namespace esaas::embedded
