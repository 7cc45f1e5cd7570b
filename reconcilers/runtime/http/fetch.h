#pragma once
// What the clients of HTTP share: whom TLS trusts, one request on a connection of its own, and waiting for a coroutine.

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/ssl/context.hpp>
#include <filesystem>
#include <memory>
#include <optional>

#include "core/base/time.h"
#include "reconcilers/runtime/http/connection.h"

namespace esaas::http_client {

using Tls = std::shared_ptr<boost::asio::ssl::context>;

/// Verifies peers by the authorities in `ca_file`, or by the system's when that is empty. kInvalidArgument, naming the
/// file and `field`: it cannot be used.
Result<Tls> trusting(const std::filesystem::path& ca_file, std::string field = {});

/// Connects, asks and reads the whole answer, all within `timeout`. `tls` null speaks plain HTTP.
boost::asio::awaitable<Outcome<Answer>> fetch(boost::asio::io_context& io, Tls tls, Peer peer, Request request,
                                              Duration timeout, std::uint64_t bytes_max);

/// Runs `io` on this thread until `work` has ended. Not to the end of `io`: a connection's timer may be left.
template <typename T>
T wait_for(boost::asio::io_context& io, boost::asio::awaitable<T> work) {
  std::optional<T> outcome;
  boost::asio::co_spawn(io, std::move(work), [&outcome](const std::exception_ptr& thrown, T result) {
    if (thrown) std::rethrow_exception(thrown);
    outcome = std::move(result);
  });
  io.restart();
  while (!outcome) io.run_one();
  return std::move(*outcome);
}

}  // namespace esaas::http_client
