#include "reconcilers/runtime/clients/probe.h"

#include <chrono>
#include <exception>
#include <utility>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>

#include "core/base/assert.h"
#include "reconcilers/runtime/http/connection.h"

namespace esaas::companion {
namespace {

namespace asio = boost::asio;

constexpr std::uint64_t kBodyBytesMax = std::uint64_t{1} << 20;

asio::awaitable<Result<void>> ask(asio::io_context& context, http_client::Peer peer, model::HealthCheck check,
                                  Duration timeout) {
  if (check.type == model::HealthCheck::Type::kProcess) co_return Result<void>{};
  http_client::Connection connection(context);
  connection.set_deadline(std::chrono::steady_clock::now() + timeout);
  const auto opened = co_await connection.open(std::move(peer));
  if (!opened) co_return fail(opened.error().code(), "Its port accepts no connection.");
  if (check.type == model::HealthCheck::Type::kTcp) co_return Result<void>{};
  http_client::Request request{"GET", check.path, {}, {}};
  const auto answer = co_await connection.exchange(std::move(request), kBodyBytesMax);
  if (!answer) co_return fail(answer.error().code(), "GET " + check.path + " gets no answer.");
  if (answer->head.status / 100 != 2) {
    co_return fail(ErrorCode::kUnavailable,
                   "GET " + check.path + " answers " + std::to_string(answer->head.status) + ".");
  }
  if (check.judge_body == nullptr) co_return Result<void>{};
  co_return check.judge_body(answer->body);
}

}  // namespace

void probe(asio::io_context& context, std::string host, std::uint32_t port, model::HealthCheck check, Duration timeout,
           std::function<void(Result<void>)> callback) {
  http_client::Peer peer{std::move(host), static_cast<std::uint16_t>(port)};
  asio::co_spawn(context, ask(context, std::move(peer), std::move(check), timeout),
                 [callback = std::move(callback)](const std::exception_ptr& failure, Result<void> outcome) {
                   ESAAS_ASSERT(failure == nullptr, "a health check threw");
                   callback(std::move(outcome));
                 });
}

}  // namespace esaas::companion
